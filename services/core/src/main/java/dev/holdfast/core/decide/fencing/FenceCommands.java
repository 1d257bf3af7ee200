package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.FencingChangeRule;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.reason.Reason;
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
            return Answer.no(Reason.of(
                    "no-fence-level",
                    "%s has no fence level: give it one with 'holdfast fence set FILE'",
                    node.name()));
        }
        return switch ((OperatorCommand.FenceRequest) command.request()) {
            case OperatorCommand.CheckFencing _ -> {
                turn.decide(Rule.OPERATOR, new FenceEvent.FenceCheckOrdered(node.name(), command.id()));
                yield Answer.yes(
                        Reason.of("fence-check-ordered", "every live node reads the levels of %s", node.name()));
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
            return Answer.no(Reason.of(
                    "no-such-level",
                    "%s has no level '%s'; its levels are %s",
                    node.name(),
                    level,
                    String.join(", ", PowerRules.names(state.settings().levelsOf(node.name())))));
        }
        Optional<Reason> refusal = anyBusy(state)
                .or(() -> Optional.ofNullable(FenceTests.obstacle(state, node)))
                .or(() -> Optional.ofNullable(node.fencing().off())
                        .map(off -> Reason.of(
                                "outlet-may-be-off",
                                "an earlier order may have left an outlet of %s off: ask again in a minute",
                                node.name())))
                .or(() -> state.guestsOn(node.name()).stream()
                        .map(guest -> whyStays(state, guest, node))
                        .filter(Objects::nonNull)
                        .findFirst());
        if (refusal.isPresent()) {
            return Answer.no(refusal.get());
        }
        turn.decide(Rule.OPERATOR, new FenceEvent.FenceTestBegun(node.name(), command.id(), level, command.at()));
        return Answer.yes(Reason.of(
                "fence-test-begun", "%s gives its guests away, then loses its power by %s", node.name(), level));
    }

    private static Optional<Reason> anyBusy(ClusterState state) {
        return state.nodes().values().stream()
                .map(FencingChangeRule::busy)
                .filter(Objects::nonNull)
                .findFirst()
                .map(busy -> Reason.of("power-busy", "%s: ask again when that is over", busy));
    }

    private static Reason whyStays(ClusterState state, GuestState guest, NodeState node) {
        if (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored) {
            return Reason.of(
                    "guest-would-stay",
                    "%s is ignored or in error, and would not leave %s: stop it or clear it first",
                    guest.name(),
                    node.name());
        }
        Candidates candidates = Candidates.of(state, guest, node.name());
        return guest.isWanted() && candidates.best() == null
                ? Reason.of(
                        "no-other-node-for-guest",
                        "no other node can take %s: %s",
                        guest.name(),
                        Reason.join("; ", candidates.refused()))
                : null;
    }

    private static Answer cut(Turn turn, NodeState node, String who, boolean withGuests) {
        ClusterState state = turn.state();
        List<FenceLevel> levels = PowerCuts.usable(state, node);
        Reason refusal = levels.isEmpty()
                ? noneUsable(state, node)
                : anyBusy(state).orElseGet(() -> refusalToCut(state, node, withGuests));
        if (refusal != null) {
            return Answer.no(refusal);
        }
        return PowerCuts.order(turn, node, CutPurpose.BY_HAND, levels, Reason.of("asked-by", "%s asked for it", who))
                ? Answer.yes(Reason.of(
                        "cut-ordered", "%s is switched off, and stays off until 'holdfast fence on %1$s'", node.name()))
                : Answer.no(Reason.of(
                        "no-fencer",
                        "no other live node runs settings v%s yet: ask again in a moment",
                        state.settings().version()));
    }

    private static Reason refusalToCut(ClusterState state, NodeState node, boolean withGuests) {
        if (node.incarnation() == null) {
            return Reason.of("no-heartbeat-yet", "%s has never sent a heartbeat", node.name());
        }
        List<String> guests =
                state.guestsOn(node.name()).stream().map(GuestState::name).toList();
        if (!guests.isEmpty() && !withGuests) {
            return Reason.of(
                    "cut-would-stop-guests",
                    "%s may run %s: move the guests with 'holdfast node maintenance on %1$s', or add --with-guests",
                    node.name(),
                    String.join(", ", guests));
        }
        long staying = state.settings().voters().stream()
                .map(state::node)
                .filter(voter -> voter.isLive()
                        && !voter.name().equals(node.name())
                        && !voter.fencingOrNone().isReadOff())
                .count();
        return state.isHalted()
                        || Majority.reached(
                                (int) staying, state.settings().voters().size())
                ? state.whyHalted()
                : Reason.of(
                        "cut-would-lose-quorum",
                        "without %s less than a majority of the voters is live, and no node could switch it on again",
                        node.name());
    }

    /** What was switched off is switched on, trusted or not. An untested level may be another machine's, and is left alone. */
    private static Answer restore(Turn turn, NodeState node, String who) {
        if (FencingChangeRule.busy(node) != null) {
            return Answer.no(Reason.of("power-busy", "%s: ask again when that is over", FencingChangeRule.busy(node)));
        }
        PowerCut off = node.fencing().off();
        List<String> levels = PowerRules.names(turn.state().settings().levelsOf(node.name())).stream()
                .filter(level -> node.fencing().levels().get(level).isTested()
                        || off != null && off.levels().contains(level))
                .toList();
        if (levels.isEmpty()) {
            return Answer.no(noneUsable(turn.state(), node));
        }
        turn.decide(
                Rule.OPERATOR,
                Reason.of("asked-by", "%s asked for it", who),
                text -> new FenceEvent.PowerOnWanted(node.name(), levels, text));
        PowerOnRules.run(turn, node.name());
        return Answer.yes(Reason.of(
                "power-on-accepted", "%s is switched on as soon as no agent can cut it any more", node.name()));
    }

    private static Reason noneUsable(ClusterState state, NodeState node) {
        List<Reason> reasons = state.settings().levelsOf(node.name()).stream()
                .map(level -> Reason.of(
                        "level-not-used",
                        "%s: %s",
                        level.name(),
                        node.fencing().level(level).whyNotUsed()))
                .toList();
        return Reason.of(
                "no-usable-level",
                "no level of %s is used (%s): see 'holdfast fence check %1$s'",
                node.name(),
                Reason.join("; ", reasons));
    }
}
