package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.snapshot.ActionRules;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.util.List;
import java.util.Optional;

/** Orders about the ISO images of a node. Such a command is answered when that node has reported. */
public final class IsoRules {

    private IsoRules() {}

    /** Gives the order, or returns the refusal. */
    public static Optional<Answer> order(Turn turn, OperatorCommand command, OperatorCommand.RequestIso request) {
        Optional<Reason> refusal = IsoImage.mistake(request.name(), request.bytes())
                .or(() -> mistake(command, request))
                .or(() -> obstacle(turn.state(), request));
        if (refusal.isEmpty()) {
            turn.decide(
                    Rule.OPERATOR,
                    new ClusterEvent.IsoOrdered(
                            request.node(),
                            turn.state().node(request.node()).incarnation(),
                            command.id(),
                            StoredText.of(command.who()),
                            request.action(),
                            request.name(),
                            request.bytes(),
                            request.viewer()));
        }
        return refusal.map(Answer::no);
    }

    public static void answer(Turn turn, IsoReport report) {
        if (turn.state().node(report.node()).isActing(report.incarnation())
                && ActionRules.ID.matcher(report.command()).matches()
                && !turn.state().answered().contains(report.command())) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("action-reported", "%s", StoredText.of(report.detail())),
                    text -> new ClusterEvent.CommandAnswered(report.command(), report.node(), report.open(), text));
        }
    }

    private static Optional<Reason> mistake(OperatorCommand command, OperatorCommand.RequestIso request) {
        if (!ActionRules.ID.matcher(command.id()).matches()) {
            return Optional.of(Reason.of("id-not-uuid", "the command's id must be a UUID"));
        }
        return ActionRules.KEY.matcher(request.viewer()).matches()
                ? Optional.empty()
                : Optional.of(
                        Reason.of("invalid-viewer", "viewer must be the SHA-256 of a public key, in hexadecimal"));
    }

    private static Optional<Reason> obstacle(ClusterState state, OperatorCommand.RequestIso request) {
        if (!state.isNode(request.node())) {
            return Optional.of(Answer.noNode(state, request.node()));
        }
        NodeState node = state.node(request.node());
        if (!node.isLive()) {
            return Optional.of(Reason.of(
                    "node-state", "%s is %s", node.name(), node.liveness().word()));
        }
        return request.action() == IsoAction.DELETE
                ? usersOf(state, request.name()).stream()
                        .findFirst()
                        .map(guest -> Reason.of(
                                "iso-in-use", "%s is in the drive of %s; eject it first", request.name(), guest))
                : Optional.empty();
    }

    /** The machines that have the image of that name in a drive, whether they run or not. */
    public static List<String> usersOf(ClusterState state, String name) {
        String end = "/" + IsoImage.FOLDER + "/" + name;
        return state.guests().values().stream()
                .filter(guest -> guest.spec().machine() != null
                        && guest.spec().machine().disks().stream()
                                .anyMatch(disk -> disk.file().endsWith(end)))
                .map(GuestState::name)
                .toList();
    }
}
