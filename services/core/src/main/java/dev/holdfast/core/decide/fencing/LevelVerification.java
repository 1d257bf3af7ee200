package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.BmcId;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.FenceObservation;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** F10: which levels are known to cut the power of their node, and what ends that. */
final class LevelVerification {

    /** A node that beats for so long after its power was read as off did not lose it. */
    static final Duration STILL_BEATS = Duration.ofSeconds(5);

    /** A reading that is filed so soon after a boot may have been made before it. */
    static final Duration AFTER_BOOT = Duration.ofSeconds(30);

    private LevelVerification() {}

    static void run(Turn turn, String name) {
        NodeState node = turn.state().node(name);
        boolean beats = PowerRules.beatsNow(turn, node);
        for (FenceLevel level : turn.state().settings().levelsOf(name)) {
            LevelState known = node.fencing().levels().get(level.name());
            if (turn.input().body() instanceof ClusterSettings
                    && !known.digest().equals(level.digest())) {
                judge(
                        turn,
                        name,
                        level,
                        LevelProof.NONE,
                        Reason.of("level-changed", "its settings have changed"),
                        false);
            } else if (known.fresh()
                    && PowerRules.passed(turn.state(), known.lastOn().loggedAt(), LevelState.FRESH_FOR)) {
                turn.decide(Rule.POWER_FENCING, new FenceEvent.FenceLevelStale(name, level.name()));
            } else if (beats && known.offAt() != null && node.fencing().test() == null) {
                offWhileBeating(turn, node, level, known);
            }
        }
        if (beats
                && hasJoined(turn)
                && node.fencing().levels().values().stream().anyMatch(level -> !level.fresh())) {
            orderCheck(turn, name);
        }
    }

    /** A reading for other settings than those in force is dropped without a word: its node takes the new ones on. */
    static void filed(Turn turn, FenceCheck check) {
        ClusterState state = turn.state();
        if (!state.isNode(check.by())) {
            PowerRules.refuse(turn, Answer.noNode(state, check.by()));
            return;
        }
        LevelState before = state.node(check.node()).fencingOrNone().levels().get(check.level());
        if (before == null || !before.digest().equals(check.digest())) {
            return;
        }
        turn.observe(next -> FenceObservation.filed(next, check));
        if (!BmcId.isId(check.machine())) {
            return;
        }
        FenceLevel level =
                state.settings().fencing().level(check.node(), check.level()).orElseThrow();
        if (before.proof() == LevelProof.TEST || hasLostItsWitness(before, check)) {
            String earlier = earlierMachine(before, check);
            if (earlier != null && !BmcId.same(earlier, check.machine())) {
                judge(
                        turn,
                        check.node(),
                        level,
                        LevelProof.NONE,
                        anotherMachine(turn.state(), check.node(), level, check.machine()),
                        before.proof() == LevelProof.TEST);
            }
        } else {
            judgeBmc(turn, check.node(), level);
        }
        if (check.by().equals(check.node())) {
            judgeOtherBmcs(turn, check.node());
        }
    }

    static void judge(Turn turn, String node, FenceLevel level, LevelProof proof, Reason reason, boolean needsTest) {
        turn.decide(
                Rule.POWER_FENCING,
                reason,
                text -> new FenceEvent.FenceLevelJudged(
                        node, level.name(), level.digest(), proof, text, needsTest, turn.keyOf(reason)));
    }

    /** A machine that named this BMC as its own names none now, so only earlier readings tell that the address went to another. */
    private static boolean hasLostItsWitness(LevelState level, FenceCheck check) {
        return level.proof() == LevelProof.OWN_BMC
                && !check.by().equals(check.node())
                && machine(level.readings().get(check.node())) == null;
    }

    /** An address that goes to another BMC answers nothing for a while, and such a reading names no machine. */
    private static String earlierMachine(LevelState level, FenceCheck check) {
        String last = machine(level.readings().get(check.by()));
        return last != null || check.by().equals(check.node()) ? last : machine(level.lastOn());
    }

    private static boolean hasJoined(Turn turn) {
        return turn.decisions().stream().anyMatch(decision -> decision.event() instanceof NodeEvent.NodeJoined);
    }

    /** Whose BMC an address is, and whether a GUID is unique, depends on what the other nodes say of themselves. */
    private static void judgeOtherBmcs(Turn turn, String name) {
        for (String other : turn.state().settings().nodes()) {
            if (!other.equals(name)) {
                turn.state().settings().levelsOf(other).forEach(level -> judgeBmc(turn, other, level));
            }
        }
    }

    /** All that the others read at the level's address must be what the machine names as its own, and no other machine does. */
    private static void judgeBmc(Turn turn, String name, FenceLevel level) {
        ClusterState state = turn.state();
        LevelState known = state.node(name).fencing().levels().get(level.name());
        String own = machine(known.readings().get(name));
        List<String> read = known.readings().entrySet().stream()
                .filter(reading -> !reading.getKey().equals(name))
                .map(reading -> machine(reading.getValue()))
                .filter(Objects::nonNull)
                .toList();
        if (known.proof() == LevelProof.TEST || known.needsTest() || own == null || read.isEmpty()) {
            return;
        }
        Reason doubt = read.stream()
                .filter(machine -> !BmcId.same(own, machine))
                .findFirst()
                .map(machine -> anotherMachine(state, name, level, machine))
                .or(() -> owner(state, name, own)
                        .map(twin -> Reason.of(
                                "same-bmc-guid",
                                "the BMCs of %s and %s have the same GUID: only a test tells them apart",
                                name,
                                twin)))
                .orElse(null);
        Reason reason = doubt != null ? doubt : Reason.of("own-bmc", "it is %s's own BMC", name);
        if (!turn.isSame(reason, known.reason(), known.reasonKey())) {
            judge(turn, name, level, doubt == null ? LevelProof.OWN_BMC : LevelProof.NONE, reason, false);
        }
    }

    private static Reason anotherMachine(ClusterState state, String name, FenceLevel level, String machine) {
        return Reason.of(
                "other-machine",
                "%s of %s answers as another machine: is %s the address of %s?",
                level.name(),
                name,
                level.address(),
                owner(state, name, machine).orElse(name));
    }

    /** The other node that names that BMC as its own. */
    private static Optional<String> owner(ClusterState state, String except, String machine) {
        return state.settings().nodes().stream()
                .filter(node -> !node.equals(except))
                .filter(node -> state.node(node).fencingOrNone().levels().values().stream()
                        .anyMatch(level -> BmcId.same(machine(level.readings().get(node)), machine)))
                .findFirst();
    }

    private static String machine(LevelReading reading) {
        return reading != null && BmcId.isId(reading.machine()) ? reading.machine() : null;
    }

    /** A real loss of power is followed by silence, or by another boot. A reading that may be older than the boot is made again. */
    private static void offWhileBeating(Turn turn, NodeState node, FenceLevel level, LevelState known) {
        ClusterState state = turn.state();
        Duration bootedAt = node.fencing().bootedAt();
        PowerCut off = node.fencing().off();
        boolean isProof = off != null
                && level.name().equals(off.provenBy())
                && off.orders().getLast().incarnation().boot()
                        == node.incarnation().boot();
        if (!isProof && bootedAt != null && known.offAt().minus(bootedAt).compareTo(AFTER_BOOT) <= 0) {
            if (PowerRules.passed(state, bootedAt, AFTER_BOOT)) {
                turn.observe(next -> FenceObservation.offExcused(next, node.name(), level.name()));
                orderCheck(turn, node.name());
            }
        } else if (PowerRules.passed(state, known.offAt(), STILL_BEATS)) {
            Reason reason =
                    Reason.of("off-while-running", "its power was read as off while %s was running", node.name());
            judge(turn, node.name(), level, LevelProof.NONE, reason, true);
            if (off != null && off.wanted() == null && node.fencing().cut() == null) {
                PowerOnRules.want(
                        turn,
                        node,
                        Reason.of("may-have-cut-another", "%s may have switched off another machine", level.name()));
            }
        }
    }

    private static void orderCheck(Turn turn, String name) {
        turn.decide(
                Rule.POWER_FENCING,
                new FenceEvent.FenceCheckOrdered(name, "check-" + (turn.state().decisions() + 1)));
    }
}
