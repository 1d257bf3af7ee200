package dev.holdfast.operations.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Received;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** What becomes of one request for a backup or a proof. Only a decision ends it, never a node's own report. */
public final class FollowedRequest {

    /** Nodes report every 2 s. Within one step every so many reports are shown. */
    private static final int SHOWN_EVERY = 3;

    private static final Duration POLL = Duration.ofMillis(200);

    /** The state shows what no event says again, and reading it notices a log that does not answer. */
    private static final Duration STATE_EVERY = Duration.ofSeconds(15);

    private final String guest;
    private final String command;
    private final Consumer<String> progress;
    private BackupEvent end;
    private long order = -1;
    private String step;
    private int unshown;
    private boolean wasMissing;
    private String said;
    private Secrets secrets = Secrets.NONE;

    public FollowedRequest(String guest, String command, Consumer<String> progress) {
        this.guest = guest;
        this.command = command;
        this.progress = progress;
    }

    /**
     * Asks, and follows the request to its end.
     *
     * @param limit how long to wait; null for no limit. The work goes on after that
     * @throws RequestRefused if the cluster refuses it
     */
    public static FollowedRequest ask(OperationContext context, OperatorCommand.Request request, Duration limit) {
        try (TopicTail tail = context.access().follow(TopicCatalogue.CLUSTER_EVENTS, TopicCatalogue.REPLICA_REPORTS)) {
            tail.fromEnd();
            Operator.Answer answer = context.operator().ask(request).orRefused();
            context.say("Requested. Ctrl-C ends the waiting, not the work.");
            FollowedRequest followed = new FollowedRequest(request.target(), answer.id(), context.progress());
            followed.await(tail, new StateReader(context.access()), limit);
            return followed;
        }
    }

    private void await(TopicTail tail, StateReader states, Duration limit) {
        long begun = System.nanoTime();
        long stateDue = begun;
        while (!isOver()
                && (limit == null || Duration.ofNanos(System.nanoTime() - begun).compareTo(limit) < 0)) {
            if (System.nanoTime() - stateDue >= 0) {
                Optional<PresentState> present = states.read();
                // The event that ended the request must be read before a state that lacks the request.
                tail.readToEnd(this::receive);
                present.ifPresent(read -> see(read.state().guests().get(guest)));
                stateDue = System.nanoTime() + STATE_EVERY.toNanos();
            } else {
                tail.poll(POLL).forEach(this::receive);
            }
        }
    }

    private void receive(Received received) {
        if (received instanceof Received.Message message) {
            if (message.body() instanceof Decision decision && decision.event() instanceof BackupEvent event) {
                take(event);
            } else if (message.body() instanceof BackupReport.BackupUnderWay report) {
                take(report);
            }
        }
    }

    /** The event that ended the request; null while it stands. */
    public BackupEvent end() {
        return end;
    }

    /** The guest's secrets, which must be masked in that event's texts. */
    public Secrets secrets() {
        return secrets;
    }

    public boolean isOver() {
        return end != null;
    }

    public void take(BackupEvent event) {
        if (isOver() || !event.guest().equals(guest)) {
            return;
        }
        switch (event) {
            case BackupEvent.MakeBackup make -> ordered(make.order());
            case BackupEvent.ProveBackup prove -> ordered(prove.order());
            case BackupEvent.BackupWaiting waiting -> sayWaiting(waiting.reason());
            case BackupEvent.BackupOrderWithdrawn withdrawn ->
                say("Interrupted, and ordered again: " + withdrawn.reason());
            case BackupEvent.BackupFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.BackupFailureFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.ProofFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.BackupRequestGivenUp givenUp -> endIf(givenUp.commandId(), event);
            case BackupEvent.BackupRulesFailed failed -> say(failed.summary());
            case BackupEvent.BackupRequested _, BackupEvent.BackupLate _, BackupEvent.BackupTimeNoted _ -> {}
        }
    }

    public void take(BackupReport.BackupUnderWay report) {
        if (isOver() || !report.guest().equals(guest) || report.order() < order) {
            return;
        }
        unshown++;
        if (!report.progress().step().equals(step) || unshown >= SHOWN_EVERY) {
            step = report.progress().step();
            unshown = 0;
            say("Node " + report.node() + ": " + BackupText.progress(report.progress()));
        }
    }

    /** The guest as it stands after all events taken so far, or a little before; null if it is gone. */
    public void see(GuestState state) {
        secrets = state == null ? secrets : Secrets.of(state.spec());
        if (isOver()) {
            return;
        }
        Backups backups = state == null ? Backups.NONE : state.backupsOrNone();
        boolean isOrdered =
                backups.order() != null && command.equals(backups.order().commandId());
        if (!isOrdered
                && (backups.request() == null
                        || !command.equals(backups.request().commandId()))) {
            // One transaction becomes readable on two topics at slightly different moments, so one look is not enough.
            if (wasMissing) {
                String reason = state == null ? "the guest was removed" : "the log no longer has it";
                end = new BackupEvent.BackupRequestGivenUp(guest, command, reason);
            }
            wasMissing = true;
            return;
        }
        wasMissing = false;
        if (backups.order() != null) {
            ordered(backups.order());
        } else if (backups.waiting() != null && order < 0) {
            sayWaiting(backups.waiting());
        }
    }

    private void ordered(BackupOrder next) {
        if (next.number() <= order) {
            return;
        }
        order = next.number();
        String work = next.kind() == BackupOrder.Kind.MAKE
                ? "backs up " + guest + " to " + next.target()
                : "proves a backup of " + guest + " from " + next.target();
        String who =
                command.equals(next.commandId()) ? "Node " + next.node() : "Waiting: node " + next.node() + " first";
        say(who + " " + work + ".");
    }

    private void endIf(String ended, BackupEvent event) {
        if (command.equals(ended)) {
            end = event;
        }
    }

    private void sayWaiting(String reason) {
        say(BackupText.waiting(reason).replaceFirst("^w", "W"));
    }

    private void say(String text) {
        if (!text.equals(said)) {
            said = text;
            progress.accept(secrets.masked(text));
        }
    }
}
