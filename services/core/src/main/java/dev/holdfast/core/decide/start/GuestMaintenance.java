package dev.holdfast.core.decide.start;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Supervision;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;

/** While a person works on a guest, its probe only reports. All else goes on, the failover from a lost node too. */
public final class GuestMaintenance {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(7);

    private GuestMaintenance() {}

    public static Answer answer(Turn turn, GuestState guest, OperatorCommand command) {
        return command.request() instanceof OperatorCommand.BeginGuestMaintenance begin
                ? begin(turn, guest, command, begin.duration())
                : end(turn, guest, command);
    }

    private static Answer begin(Turn turn, GuestState guest, OperatorCommand command, Duration duration) {
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            return Answer.no(Reason.of(
                    "maintenance-duration",
                    "maintenance must last from 1 s to 7 days, not %s ms",
                    duration.toMillis()));
        }
        if (!turn.state().hasNodeTimers()) {
            return Answer.no(
                    Reason.of("nodes-just-started", "the nodes have only just started; ask again in a moment"));
        }
        turn.decide(Rule.OPERATOR, begun(guest, command, duration));
        return Answer.yes(Reason.of(
                "guest-maintenance-begun",
                "%s is in maintenance for %s: its probe only reports, and the loss of its node is still failed over",
                guest.name(),
                DurationText.of(duration)));
    }

    private static SupervisionEvent begun(GuestState guest, OperatorCommand command, Duration duration) {
        return new SupervisionEvent.GuestMaintenanceBegun(
                guest.name(), StoredText.of(command.who()), StoredText.masked(command.why()), duration);
    }

    /** The person has perhaps only just started its service again, so a silent guest gets the time of a start. */
    private static Answer end(Turn turn, GuestState guest, OperatorCommand command) {
        Supervision.Maintenance maintenance = guest.supervised().maintenance();
        if (maintenance == null) {
            return Answer.yes(Reason.of("guest-not-in-maintenance", "%s is not in maintenance", guest.name()));
        }
        if (maintenance.silent()) {
            Duration within = guest.spec().probe().timing().startWithin();
            turn.decide(Rule.OPERATOR, begun(guest, command, within));
            return Answer.yes(Reason.of(
                    "guest-maintenance-extended",
                    "%s does not answer yet: its maintenance ends in %s (probe.startWithin), and it is "
                            + "restarted unless it answers by then",
                    guest.name(),
                    DurationText.of(within)));
        }
        turn.decide(
                Rule.OPERATOR,
                Reason.of("ended-by", "%s ended it", StoredText.of(command.who())),
                text -> new SupervisionEvent.GuestMaintenanceEnded(guest.name(), text));
        return Answer.yes(Reason.of("guest-maintenance-ended", "the maintenance of %s is over", guest.name()));
    }

    /** Ends a maintenance whose time is over, and restarts a guest that hangs. False if there is none such. */
    static boolean expire(Turn turn, GuestState guest) {
        Supervision.Maintenance maintenance = guest.supervised().maintenance();
        if (maintenance == null || turn.state().clock().now().compareTo(maintenance.until()) < 0) {
            return false;
        }
        turn.decide(
                Rule.OPERATOR,
                Reason.of("time-over", "its time is over"),
                text -> new SupervisionEvent.GuestMaintenanceEnded(guest.name(), text));
        if (maintenance.silent() && guest.isWanted() && guest.phase() instanceof GuestPhase.Running running) {
            turn.decide(
                    Rule.RESTART_POLICY,
                    Reason.of("silent-after-maintenance", "it does not answer at the end of its maintenance"),
                    text -> GuestEvent.StopGuest.of(guest.name(), running.runner(), true, text));
        }
        return true;
    }
}
