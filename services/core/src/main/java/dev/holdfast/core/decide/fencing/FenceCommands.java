package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Majority;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.FencingChangeRule;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What people ask about the power of a node. */
public final class FenceCommands {

    private FenceCommands() {}

    public static Answer answer(Turn turn, NodeState node, OperatorCommand command) {
        List<FenceLevel> levels = turn.state().settings().levelsOf(node.name());
        if (levels.isEmpty()) {
            return Answer.no(node.name() + " has no fence level: give it one with 'holdfast fence set FILE'");
        }
        return switch ((OperatorCommand.FenceRequest) command.request()) {
            case OperatorCommand.CheckFencing _ -> {
                turn.decide(Rule.OPERATOR, new FenceEvent.FenceCheckOrdered(node.name(), command.id()));
                yield Answer.yes("every live node reads the levels of " + node.name());
            }
            case OperatorCommand.TestFencing test ->
                test(
                        turn,
                        node,
                        command,
                        test.level() == null ? levels.getFirst().name() : test.level());
            case OperatorCommand.CutPower cut -> cut(turn, node, command.who(), cut.withGuests());
            case OperatorCommand.RestorePower _ -> restore(turn, node, command.who());
        };
    }

    private static Answer test(Turn turn, NodeState node, OperatorCommand command, String level) {
        ClusterState state = turn.state();
        if (!node.fencing().levels().containsKey(level)) {
            return Answer.no(node.name() + " has no level '" + level + "'; its levels are "
                    + String.join(", ", PowerRules.names(state.settings().levelsOf(node.name()))));
        }
        Optional<String> refusal = anyBusy(state)
                .or(() -> Optional.ofNullable(FenceTests.obstacle(state, node)))
                .or(() -> Optional.ofNullable(node.fencing().off())
                        .map(off -> "an earlier order may have left an outlet of " + node.name()
                                + " off: ask again in a minute"))
                .or(() -> state.guestsOn(node.name()).stream()
                        .map(guest -> whyStays(state, guest, node))
                        .filter(Objects::nonNull)
                        .findFirst());
        if (refusal.isPresent()) {
            return Answer.no(refusal.get());
        }
        turn.decide(Rule.OPERATOR, new FenceEvent.FenceTestBegun(node.name(), command.id(), level, command.at()));
        return Answer.yes(node.name() + " gives its guests away, then loses its power by " + level);
    }

    private static Optional<String> anyBusy(ClusterState state) {
        return state.nodes().values().stream()
                .map(FencingChangeRule::busy)
                .filter(Objects::nonNull)
                .findFirst()
                .map(busy -> busy + ": ask again when that is over");
    }

    private static String whyStays(ClusterState state, GuestState guest, NodeState node) {
        if (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored) {
            return guest.name() + " is ignored or in error, and would not leave " + node.name()
                    + ": stop it or clear it first";
        }
        Candidates candidates = Candidates.of(state, guest, node.name());
        return guest.isWanted() && candidates.best() == null
                ? "no other node can take " + guest.name() + ": " + String.join("; ", candidates.refused())
                : null;
    }

    private static Answer cut(Turn turn, NodeState node, String who, boolean withGuests) {
        ClusterState state = turn.state();
        List<FenceLevel> levels = PowerCuts.usable(state, node);
        String refusal = levels.isEmpty()
                ? noneUsable(state, node)
                : anyBusy(state).orElseGet(() -> refusalToCut(state, node, withGuests));
        if (refusal != null) {
            return Answer.no(refusal);
        }
        return PowerCuts.order(turn, node, CutPurpose.BY_HAND, levels, who + " asked for it")
                ? Answer.yes(
                        node.name() + " is switched off, and stays off until 'holdfast fence on " + node.name() + "'")
                : Answer.no("no other live node runs settings v"
                        + state.settings().version() + " yet: ask again in a moment");
    }

    private static String refusalToCut(ClusterState state, NodeState node, boolean withGuests) {
        if (node.incarnation() == null) {
            return node.name() + " has never sent a heartbeat";
        }
        List<String> guests =
                state.guestsOn(node.name()).stream().map(GuestState::name).toList();
        if (!guests.isEmpty() && !withGuests) {
            return node.name() + " may run " + String.join(", ", guests)
                    + ": move the guests with 'holdfast node maintenance on " + node.name() + "', or add --with-guests";
        }
        long staying = state.settings().voters().stream()
                .map(state::node)
                .filter(voter -> voter.isLive()
                        && !voter.name().equals(node.name())
                        && !NodeFencing.of(voter).isReadOff())
                .count();
        return state.isHalted()
                        || Majority.reached(
                                (int) staying, state.settings().voters().size())
                ? state.whyHalted()
                : "without " + node.name()
                        + " less than a majority of the voters is live, and no node could switch it on again";
    }

    /** What was switched off is switched on, trusted or not. An untested level may be another machine's, and is left alone. */
    private static Answer restore(Turn turn, NodeState node, String who) {
        if (FencingChangeRule.busy(node) != null) {
            return Answer.no(FencingChangeRule.busy(node) + ": ask again when that is over");
        }
        PowerCut off = node.fencing().off();
        List<String> levels = PowerRules.names(turn.state().settings().levelsOf(node.name())).stream()
                .filter(level -> node.fencing().levels().get(level).isTested()
                        || off != null && off.levels().contains(level))
                .toList();
        if (levels.isEmpty()) {
            return Answer.no(noneUsable(turn.state(), node));
        }
        turn.decide(Rule.OPERATOR, new FenceEvent.PowerOnWanted(node.name(), levels, who + " asked for it"));
        PowerOnRules.run(turn, node.name());
        return Answer.yes(node.name() + " is switched on as soon as no agent can cut it any more");
    }

    private static String noneUsable(ClusterState state, NodeState node) {
        List<String> reasons = state.settings().levelsOf(node.name()).stream()
                .map(level -> level.name() + ": " + node.fencing().level(level).whyNotUsed())
                .toList();
        return "no level of " + node.name() + " is used (" + String.join("; ", reasons)
                + "): see 'holdfast fence check " + node.name() + "'";
    }
}
