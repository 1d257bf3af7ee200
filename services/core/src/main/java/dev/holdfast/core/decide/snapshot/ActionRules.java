package dev.holdfast.core.decide.snapshot;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What people have a node do to a running guest. Such a command is answered when that node has reported. */
public final class ActionRules {

    public static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");
    public static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private ActionRules() {}

    /** Gives the order, or returns the refusal. */
    public static Optional<Answer> order(Turn turn, OperatorCommand command, OperatorCommand.RequestAction request) {
        GuestState guest = turn.state().guests().get(request.guest());
        Reason refusal = guest == null
                ? Reason.of("unknown-guest", "no guest '%s'", StoredText.of(request.guest()))
                : refusal(turn.state(), guest, request);
        if (refusal != null || !ID.matcher(command.id()).matches()) {
            return Optional.of(
                    Answer.no(refusal == null ? Reason.of("id-not-uuid", "the command's id must be a UUID") : refusal));
        }
        Runner runner = runner(turn.state(), guest, request.action());
        turn.decide(
                Rule.OPERATOR,
                new GuestEvent.PerformAction(
                        guest.name(),
                        runner.epoch(),
                        runner.node(),
                        runner.incarnation(),
                        command.id(),
                        StoredText.of(command.who()),
                        request.action(),
                        request.action().hasViewer() ? request.viewer() : null,
                        disksOf(guest, request),
                        request.action() == GuestAction.CHECK_ROLLBACK
                                ? snapshot(guest, request).orElseThrow()
                                : null));
        return Optional.empty();
    }

    private static List<MachineDisk> disksOf(GuestState guest, OperatorCommand.RequestAction request) {
        if (request.action() == GuestAction.DELETE_DISK) {
            return List.of(
                    MachineDisk.builder().set(MachineDisk::file, request.disk()).build());
        }
        return request.action() == GuestAction.DRIVES ? guest.spec().machine().disks() : List.of();
    }

    private static Reason refusal(ClusterState state, GuestState guest, OperatorCommand.RequestAction request) {
        if (request.action() == GuestAction.DELETE_DISK
                && (request.disk() == null || !guest.unusedDisks().containsKey(request.disk()))) {
            return Reason.of(
                    "no-unused-disk",
                    "%s has no unused disk '%s'",
                    guest.name(),
                    StoredText.of(String.valueOf(request.disk())));
        }
        if (request.action() == GuestAction.DELETE_DISK && guest.move() != null) {
            return Reason.of("starting-or-moving", "%s is starting or moving; ask again in a moment", guest.name());
        }
        return refusalOfAny(state, guest, request);
    }

    private static Reason refusalOfAny(ClusterState state, GuestState guest, OperatorCommand.RequestAction request) {
        if (request.action() == GuestAction.CHECK_ROLLBACK
                && snapshot(guest, request).isEmpty()) {
            return SnapshotRules.unknown(guest, String.valueOf(request.snapshot()));
        }
        if (guest.spec().machine() == null && needsMachine(request.action())) {
            return Reason.of("not-a-machine", "%s is not a virtual machine", guest.name());
        }
        if (request.action().hasViewer()
                && (request.viewer() == null || !KEY.matcher(request.viewer()).matches())) {
            return Reason.of("invalid-viewer", "viewer must be the SHA-256 of a public key, in hexadecimal");
        }
        Runner runner = runner(state, guest, request.action());
        if (runner == null) {
            return Reason.of("not-running", "%s is not running", guest.name());
        }
        return state.node(runner.node()).isLive()
                ? null
                : Reason.of(
                        "runner-not-live",
                        "%s is on %s, which is %s",
                        guest.name(),
                        runner.node(),
                        state.node(runner.node()).liveness().word());
    }

    private static boolean needsMachine(GuestAction action) {
        return action != GuestAction.LOG && action != GuestAction.CHECK_ROLLBACK;
    }

    private static Optional<String> snapshot(GuestState guest, OperatorCommand.RequestAction request) {
        return guest.snapshot(request.snapshot()).map(NamedSnapshot::snapshot).map(Snapshot::id);
    }

    /** The log and the volume of a guest that does not run are where it was started last. */
    private static Runner runner(ClusterState state, GuestState guest, GuestAction action) {
        if (!guest.runners().isEmpty()) {
            return guest.isPassiveOn(guest.runners().getLast().node())
                    ? guest.runners().getFirst()
                    : guest.runners().getLast();
        }
        if (needsMachine(action) || guest.discharged().isEmpty()) {
            return null;
        }
        Runner last = guest.discharged().getLast().runner();
        return new Runner(last.node(), state.node(last.node()).incarnation(), last.epoch());
    }

    public static void answer(Turn turn, GuestState guest, GuestReport.ActionPerformed report) {
        Runner asked = runner(turn.state(), guest, GuestAction.LOG);
        if (asked != null
                && asked.node().equals(report.node())
                && ID.matcher(report.command()).matches()
                && !turn.state().answered().contains(report.command())) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("action-reported", "%s", StoredText.of(report.detail())),
                    text -> new ClusterEvent.CommandAnswered(report.command(), guest.name(), report.done(), text));
        }
    }
}
