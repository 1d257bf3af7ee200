package dev.holdfast.qemu.monitor;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Asks qemu-guest-agent in a virtual machine. Each question has a connection of its own: QEMU serves one client at a time, and
 * several services of this node ask.
 */
public final class GuestAgent {

    /** An agent that is there says that at once. */
    private static final Duration STATUS_WITHIN = Duration.ofSeconds(5);

    static final int LONGEST_ANSWER = 256 << 10;
    /** Each earlier question that was given up may have left two. */
    static final int MOST_SKIPPED = 1000;
    private static final int LONGEST_REASON = 200;

    private final Path socket;

    /** The agent has answered with an error. */
    public static final class Refused extends IOException {
        private Refused(String reason) {
            super("guest agent: " + reason.substring(0, Math.min(reason.length(), LONGEST_REASON)));
        }
    }

    public GuestAgent(MachineSockets sockets) {
        this.socket = sockets.agent();
    }

    /**
     * Returns once it has answered. An agent that is not there is silent, so this may wait until the thread is interrupted.
     *
     * @throws IOException if it is certain that it does not answer
     */
    public void ping() throws IOException {
        ask("guest-ping");
    }

    /** Has the machine's file systems written and held, within that time; nothing is held if this fails. */
    public void freeze(Duration within) throws IOException {
        freeze(within, () -> { });
    }

    /** @param begins is run when the agent has shown that it is there, right before it is told to freeze */
    public void freeze(Duration within, Runnable begins) throws IOException {
        freeze(within, STATUS_WITHIN, begins);
    }

    /** @param showsWithin how long it may take to show that it is there */
    public void freeze(Duration within, Duration showsWithin, Runnable begins) throws IOException {
        // An agent that does not answer is told nothing more: it would do that whenever it wakes, and nobody would release them.
        thawIfFrozen(within.compareTo(showsWithin) < 0 ? within : showsWithin);
        begins.run();
        try {
            within(within, () -> ask("guest-fsfreeze-freeze"));
        } catch (IOException failed) {
            // It may have got as far as that.
            thaw(within);
            throw failed;
        }
    }

    /** Thaws file systems that were left frozen. */
    public void thawIfFrozen(Duration within) throws IOException {
        within(within, () -> {
            if (ask("guest-fsfreeze-status").line().contains("frozen")) {
                ask("guest-fsfreeze-thaw");
            }
        });
    }

    /** Lets them be written again. */
    public void thaw(Duration within) throws IOException {
        within(within, () -> ask("guest-fsfreeze-thaw"));
    }

    /**
     * Sets the machine's clock by this host's, if it is behind by no more than a pause explains. A larger difference is meant, or
     * is this host's mistake.
     */
    public void catchUp(Duration paused) throws IOException {
        within(STATUS_WITHIN, () -> {
            Instant shown = Instant.EPOCH.plusNanos(ask("guest-get-time").number("return").orElse(0));
            Duration behind = Duration.between(shown, Instant.now());
            if (behind.toSeconds() >= 1 && behind.compareTo(paused.plusMinutes(1)) <= 0) {
                ask("guest-set-time", "{\"time\":" + Duration.between(Instant.EPOCH, Instant.now()).toNanos() + "}");
            }
        });
    }

    /** The IP addresses of all its interfaces, as the machine writes them. */
    public List<String> addresses(Duration within) throws IOException {
        List<String> found = new ArrayList<>();
        within(within, () -> ask("guest-network-get-interfaces").innermost()
                .forEach(each -> each.textAt("/ip-address").ifPresent(found::add)));
        return found;
    }

    private QemuMessage ask(String command) throws IOException {
        return ask(command, "{}");
    }

    private QemuMessage ask(String command, String arguments) throws IOException {
        try (LineSocket agent = new LineSocket(socket)) {
            // Answers to whoever asked before may still be on their way: the number tells which is the first of ours.
            int number = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
            agent.write("{\"execute\":\"guest-sync\",\"arguments\":{\"id\":%d}}\n{\"execute\":\"%s\",\"arguments\":%s}"
                    .formatted(number, command, arguments));
            for (int skipped = 0; !next(agent).contains(Integer.toString(number)); skipped++) {
                if (skipped == MOST_SKIPPED) {
                    throw new IOException("the guest agent has sent " + MOST_SKIPPED + " lines that answer no question");
                }
            }
            QemuMessage answer = QemuMessage.ofAgent(next(agent));
            if (answer.error().isPresent()) {
                throw new Refused(answer.error().get());
            }
            return answer;
        } catch (ClosedByInterruptException late) {
            throw new IOException("the guest agent does not answer: is qemu-guest-agent installed and running in it?", late);
        }
    }

    private static String next(LineSocket agent) throws IOException {
        String message = agent.readLine(LONGEST_ANSWER);
        if (message == null) {
            throw new IOException("the machine has ended");
        }
        return message;
    }

    private interface Questions {
        void ask() throws IOException;
    }

    /** On a thread of its own: interrupting that closes its socket. */
    private static void within(Duration limit, Questions questions) throws IOException {
        IOException[] failure = new IOException[1];
        // Stays if the thread ends by anything unexpected, so that a freeze never counts as done by mistake.
        failure[0] = new IOException("the guest agent's answer could not be handled; see the node's log");
        Thread asking = Thread.ofVirtual().name("guest-agent").start(() -> {
            try {
                questions.ask();
                failure[0] = null;
            } catch (IOException failed) {
                failure[0] = failed;
            }
        });
        try {
            if (!asking.join(limit)) {
                asking.interrupt();
                asking.join();
            }
        } catch (InterruptedException ending) {
            asking.interrupt();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the guest agent was asked", ending);
        }
        if (failure[0] != null) {
            throw failure[0];
        }
    }
}
