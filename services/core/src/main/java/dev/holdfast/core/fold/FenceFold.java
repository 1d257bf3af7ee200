package dev.holdfast.core.fold;

import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.CutOrder;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FenceTest;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.fence.PowerOnOrder;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Applies a {@link FenceEvent}, and what other events mean for the power of a node. */
final class FenceFold {

    private FenceFold() {}

    static ClusterState apply(ClusterState state, FenceEvent event) {
        NodeState node = state.node(event.node());
        NodeFencing fencing = node.fencingOrNone();
        Duration now = state.clock().now();
        NodeFencing next = switch (event) {
            case FenceEvent.FenceNode order -> ordered(fencing, order, now);
            case FenceEvent.FencingWithdrawn withdrawn -> closed(fencing, quietAt(state, node, withdrawn.answered()));
            case FenceEvent.PowerReadOff read -> readOff(state, node, read);
            case FenceEvent.PowerOnWanted wanted -> {
                PowerCut off = fencing.off() == null
                        ? PowerCut.begun(CutPurpose.BY_HAND, List.of(), Duration.ZERO)
                        : fencing.off();
                yield fencing.withOff(off.withWanted(wanted.levels(), wanted.reason()));
            }
            case FenceEvent.PowerOnNode order ->
                fencing.withOff(fencing.off()
                        .withOns(plus(
                                fencing.off().ons(),
                                new PowerOnOrder(order.order(), order.by(), order.byIncarnation(), now, true))));
            case FenceEvent.PowerRestored restored -> fencing.withOff(restored.on() ? null : onFailed(fencing.off()));
            case FenceEvent.PowerLeftOff left -> fencing.withOff(fencing.off().withLeftOff(left.reason()));
            case FenceEvent.FenceCheckOrdered _ -> fencing;
            case FenceEvent.FenceLevelJudged judged ->
                fencing.withLevel(judged.level(), level -> judged(level, judged));
            case FenceEvent.FenceLevelStale stale ->
                fencing.withLevel(stale.level(), level -> level.withLastOn(level.lastOn(), false));
            case FenceEvent.FenceTestBegun begun ->
                fencing.withTest(new FenceTest(
                                begun.commandId(),
                                begun.level(),
                                begun.at(),
                                node.incarnation(),
                                FenceTestStage.MOVING,
                                now,
                                null))
                        .withLevel(begun.level(), level -> level.withTests(level.testedAt(), begun.at()));
            case FenceEvent.FenceTestAdvanced advanced ->
                fencing.withTest(
                        fencing.test().advanced(advanced.stage(), now, advanced.failed() ? advanced.news() : null));
            case FenceEvent.FenceTestEnded ended -> (ended.passed() ? passed(fencing, now) : fencing).withTest(null);
        };
        return state.withNode(node.withFencing(next));
    }

    /** Each node has the levels that the settings in force name. One whose digest changed is judged in the same turn. */
    static ClusterState afterSettings(ClusterState state) {
        FencingSettings settings = state.settings().fencing();
        TreeSet<String> names = new TreeSet<>(state.nodes().keySet());
        if (settings != null) {
            names.addAll(settings.nodes().keySet());
        }
        ClusterState next = state;
        for (String name : names) {
            NodeState node = state.node(name);
            NodeFencing fencing = node.fencingOrNone();
            Map<String, LevelState> levels = new TreeMap<>();
            for (FenceLevel level : state.settings().levelsOf(name)) {
                levels.put(
                        level.name(), fencing.levels().getOrDefault(level.name(), LevelState.untested(level.digest())));
            }
            if (!levels.equals(fencing.levels())) {
                next = next.withNode(node.withFencing(fencing.withLevels(levels)));
            }
        }
        return next;
    }

    /** The state, to which that event of a node was just applied, with what follows for the node's power. */
    static ClusterState after(ClusterState state, NodeEvent event) {
        NodeState node = state.node(event.node());
        NodeFencing fencing = node.fencing();
        if (fencing == null) {
            return state;
        }
        Duration now = state.clock().now();
        NodeFencing next = switch (event) {
            case NodeEvent.NodeJoined joined
            when joined.previous() == null
                    || joined.previous().boot() != joined.incarnation().boot() ->
                fencing.withEachLevel(level -> level.withOffAt(null)).withBootedAt(now);
            case NodeEvent.NodeFenced _
            when fencing.off() != null -> fencing.withOff(fencing.off().withFencedAt(now));
            case NodeEvent.NodeReplaced _ ->
                fencing.withEachLevel(level -> LevelState.untested(level.digest())
                                .withProof(LevelProof.NONE, "its machine was replaced", false))
                        .withOff(fencing.off() == null ? null : fencing.off().withLeftOff("its machine was replaced"));
            default -> fencing;
        };
        return next == fencing ? state : state.withNode(node.withFencing(next));
    }

    /** A node that a person switched off stays so, also if it is cut once more for its silence. */
    private static NodeFencing ordered(NodeFencing fencing, FenceEvent.FenceNode order, Duration now) {
        CutOrder cut = new CutOrder(
                order.order(),
                order.purpose(),
                order.incarnation(),
                order.by(),
                order.byIncarnation(),
                order.levels(),
                now,
                order.lastOffset());
        PowerCut before = fencing.off();
        if (before == null) {
            return fencing.withCut(cut).withOff(PowerCut.begun(order.purpose(), order.levels(), now));
        }
        boolean byHand = before.purpose() == CutPurpose.BY_HAND
                && before.wanted() == null
                && order.purpose() == CutPurpose.FAILURE;
        List<String> levels = Stream.concat(before.levels().stream(), order.levels().stream())
                .distinct()
                .filter(fencing.levels()::containsKey)
                .toList();
        return fencing.withCut(cut)
                .withOff(PowerCut.begun(byHand ? CutPurpose.BY_HAND : order.purpose(), levels, before.quietAt())
                        .withOrders(before.triesFor(order.purpose(), order.incarnation(), order.lastOffset()), now));
    }

    private static NodeFencing closed(NodeFencing fencing, Duration quietAt) {
        return fencing.withCut(null)
                .withOff(fencing.off().withOrders(plus(fencing.off().orders(), fencing.cut()), quietAt));
    }

    /** F11. Before rules 4, an order with an answer counted as begun when it was given. */
    private static Duration quietAt(ClusterState state, NodeState node, boolean answered) {
        CutOrder cut = node.fencing().cut();
        Duration longest = LevelSteps.longest(state.settings().fencing().levels(node.name(), cut.levels()));
        Duration patience = answered && !state.hasRules(RulesVersion.V4)
                ? Duration.ZERO
                : state.settings().timing().logPatience();
        return CutRule.quietAt(cut.orderedAt(), state.clock().now(), answered, patience, longest);
    }

    /** The proof is also a reading of "off": the level is void if this boot goes on. A test judges that itself. */
    private static NodeFencing readOff(ClusterState state, NodeState node, FenceEvent.PowerReadOff read) {
        Duration now = state.clock().now();
        CutOrder cut = node.fencing().cut();
        NodeFencing fencing = closed(node.fencing(), cut.levels().size() == 1 ? now : quietAt(state, node, true));
        String proof = String.format(
                Locale.ROOT,
                "power read off by %s over %s, order %d, %.1f s",
                read.by(),
                read.level(),
                read.order(),
                read.took().toMillis() / 1000.0);
        return fencing.withOff(fencing.off().withProof(proof, read.level(), state.logOffset()))
                .withLevel(read.level(), level -> cut.purpose() == CutPurpose.TEST ? level : level.withOffAt(now));
    }

    private static PowerCut onFailed(PowerCut off) {
        return off.withOns(off.ons().stream()
                .map(on -> new PowerOnOrder(on.number(), on.by(), on.byIncarnation(), on.orderedAt(), false))
                .toList());
    }

    private static LevelState judged(LevelState level, FenceEvent.FenceLevelJudged judged) {
        LevelState same = level.digest().equals(judged.digest()) ? level : LevelState.untested(judged.digest());
        LevelState next = same.withProof(judged.proof(), judged.reason(), judged.reasonKey(), judged.needsTest());
        return judged.needsTest() ? next.withOffAt(null) : next;
    }

    /** The level was read as on when it was switched on, and the node beats again. */
    private static NodeFencing passed(NodeFencing fencing, Duration now) {
        FenceTest test = fencing.test();
        LevelReading before = fencing.levels().get(test.level()).lastOn();
        LevelReading on =
                new LevelReading(Power.ON, before == null ? null : before.machine(), Duration.ZERO, "", test.at(), now);
        return fencing.withLevel(
                test.level(), level -> level.withTests(test.at(), test.at()).withLastOn(on, true));
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
