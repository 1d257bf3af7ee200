package dev.holdfast.probe;

import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.AccountLookup;
import dev.holdfast.host.process.ShortCommand;
import dev.holdfast.host.process.ShortCommand.Failure;
import dev.holdfast.host.process.WaitMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Answered when a program of this node, run as the guest's user, ends with status 0. */
final class CommandQuestion implements Callable<Void> {

    /** The deadline of the probe ends it before: this is for one that nobody waits for any more. */
    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** EX_NOPERM of sysexits.h: with it a script says that the guest is alive and refuses. */
    private static final int REFUSED = 77;

    /** @param at by {@link System#nanoTime} */
    private record Started(Process process, long at) {}

    private final List<String> command;
    private final Map<String, String> environment;
    private final RunAs runAs;
    private Account account;
    private Map<String, String> ofAccount = Map.of();
    /** The newest program; null before the first. */
    private volatile Started started;

    /** @param runAs null for the node's own account */
    CommandQuestion(List<String> command, Map<String, String> environment, RunAs runAs) {
        this.command = command;
        this.environment = environment;
        this.runAs = runAs;
    }

    @Override
    public Void call() throws IOException {
        try {
            lookUpAccount();
        } catch (IOException | InvalidGuestSpec unknown) {
            throw Refused.notAsked(unknown.getMessage());
        }
        Map<String, String> all = new HashMap<>(ofAccount);
        all.putAll(environment);
        Failure failure = ShortCommand.failure(command.getFirst(), account, command, all, LONGEST,
                process -> started = new Started(process, System.nanoTime())).orElse(null);
        if (failure != null) {
            throw switch (failure.status()) {
                case REFUSED -> new Refused(failure.reason());
                case Failure.NOT_EXECUTABLE, Failure.NOT_FOUND -> Refused.notAsked(failure.reason());
                default -> new IOException(failure.reason());
            };
        }
        return null;
    }

    /**
     * The part of an unfinished call that was not the guest's. While no program runs, the node is still starting it or cleaning up
     * after it, and nobody waits for the guest.
     *
     * @param begun by {@link System#nanoTime}
     */
    double waitedPart(long begun) {
        Started program = started;
        if (program == null || !program.process().isAlive()) {
            return 1;
        }
        long now = System.nanoTime();
        long beforeStart = Math.max(0, program.at() - begun);
        Duration sinceStart = new WaitMeter().sinceStart(program.process().pid(), Duration.ofNanos(now - program.at()));
        return Math.min(1, (beforeStart + sinceStart.toNanos()) / (double) Math.max(1, now - begun));
    }

    /** Once for each start of the guest: the answers may come from a slow directory service. */
    private void lookUpAccount() throws IOException {
        if (runAs != null && ofAccount.isEmpty()) {
            ofAccount = AccountLookup.environment(runAs);
        }
        if (runAs != null && account == null) {
            account = AccountLookup.of(runAs);
        }
    }
}
