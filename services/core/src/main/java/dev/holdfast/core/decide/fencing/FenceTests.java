package dev.holdfast.core.decide.fencing;

import static dev.holdfast.core.state.Liveness.FENCED;
import static dev.holdfast.core.state.Liveness.SUSPECT;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.decide.membership.VoterSync;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FenceTest;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The test of a level (F10). It goes on by the log alone, and each stage ends within {@link #STAGE_LIMIT}.
 *
 * <pre>
 * MOVING --no guest left--> CUTTING --read off--> WATCHING --only this node silent--> SWITCHING_ON --on--> REJOINING --new boot--> passed
 * MOVING --obstacle--> failed;   CUTTING, WATCHING --anything else--> SWITCHING_ON --> failed
 * </pre>
 */
final class FenceTests {

    static final Duration STAGE_LIMIT = Duration.ofMinutes(20);

    /** A board may run on what its power supply has stored. */
    private static final Duration LEAST_OFF = Duration.ofSeconds(3);

    private final Turn turn;
    private final ClusterState state;
    private final NodeState node;
    private final String name;
    private final FenceTest test;
    private final FenceLevel level;

    private FenceTests(Turn turn, NodeState node) {
        this.turn = turn;
        this.state = turn.state();
        this.node = node;
        this.name = node.name();
        this.test = node.fencing().test();
        this.level = state.settings().fencing().level(name, test.level()).orElseThrow();
    }

    static void run(Turn turn, String name) {
        NodeState node = turn.state().node(name);
        if (node.fencing().test() != null) {
            new FenceTests(turn, node).step();
        }
    }

    /** Why an outlet that may be another node's must not be switched now; null if it may. */
    static Reason obstacle(ClusterState state, NodeState node) {
        if (!node.isLive()) {
            return Reason.of("test-needs-live-node", "%s is not live: the test must see it fall silent", node.name());
        }
        for (NodeState each : state.nodes().values()) {
            if (each.watchdog() != null && each.watchdog().trial() != null) {
                return Reason.of(
                        "watchdog-test-interferes",
                        "the watchdog of %s is being tested: its reset would look like a loss of power",
                        each.name());
            }
        }
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(other -> !other.isLive() && (state.isVoter(other.name()) || other.mayRunWhatItNames()))
                .findFirst()
                .map(other -> Reason.of(
                        "test-needs-all-nodes",
                        "%s is not live: an outlet that was never tested may belong to another node",
                        other.name()))
                .orElseGet(state::whyHalted);
    }

    private void step() {
        switch (test.stage()) {
            case MOVING -> moving();
            case CUTTING -> cutting();
            case WATCHING -> watching();
            case SWITCHING_ON -> switchingOn();
            case REJOINING -> rejoining();
        }
    }

    private void moving() {
        Reason obstacle = test.incarnation().equals(node.incarnation())
                ? obstacle(state, node)
                : Reason.of("node-restarted", "%s has restarted", name);
        List<String> staying = state.guests().values().stream()
                .filter(guest -> guest.mayRunOn(name) || guest.isWanted() && guest.move() != null)
                .map(GuestState::name)
                .toList();
        Reason behind = VoterSync.whyNeeded(state, name);
        if (obstacle != null) {
            end(false, Reason.of("test-obstacle", "%s. Nothing was switched", obstacle));
        } else if (staying.isEmpty()
                && behind == null
                && Departure.holding(state, name).isEmpty()
                && PowerCuts.order(
                        turn,
                        node,
                        CutPurpose.TEST,
                        List.of(level),
                        Reason.of("test-cut", "test of %s", level.name()))) {
            advance(
                    FenceTestStage.CUTTING,
                    Reason.of("test-cutting", "no guest runs on %s; %s is switched off", name, level.device()));
        } else if (isOverdue()) {
            end(
                    false,
                    Reason.of(
                            "test-not-ready",
                            "%s was not ready to lose its power %s%s%s. Nothing was switched",
                            name,
                            withinLimit(),
                            staying.isEmpty()
                                    ? ""
                                    : Reason.of("guests-stayed", ": %s did not move", String.join(", ", staying)),
                            behind == null ? "" : Reason.of("detail", ": %s", behind)));
        }
    }

    /** The order has its own time limit. */
    private void cutting() {
        if (node.fencing().cut() != null || anotherFellSilent()) {
            return;
        }
        PowerCut off = node.fencing().off();
        if (off.proof() != null) {
            advance(FenceTestStage.WATCHING, Reason.of("power-read-off", "%s", off.proof()));
        } else {
            fail(Reason.of("not-read-off", "the power of %s was not read as off: %s", name, whyWithdrawn()));
        }
    }

    /** An order that closes moves the test on in the same turn, unless the verdict waits for another node. */
    private String whyWithdrawn() {
        return turn.decisions().stream()
                .map(Decision::event)
                .flatMap(event -> event instanceof FenceEvent.FencingWithdrawn withdrawn
                                && withdrawn.node().equals(name)
                        ? Stream.of(withdrawn.reason())
                        : Stream.empty())
                .findFirst()
                .orElse("the order was withdrawn");
    }

    /** There is no verdict until each other node has either beaten since the proof or is suspect. */
    private void watching() {
        if (anotherFellSilent()) {
            return;
        }
        long provenAt = node.fencing().off().provenAtOffset();
        boolean othersBeat = others().filter(NodeState::isLive).allMatch(other -> other.lastOffset() > provenAt);
        if (!test.incarnation().equals(node.incarnation()) || !node.isLive() && !isSilent()) {
            fail(Reason.of(
                    "test-interrupted",
                    "%s stopped or restarted during the test, so its silence proves nothing",
                    name));
        } else if (othersBeat && isSilent() && PowerRules.passed(state, test.since(), LEAST_OFF)) {
            advance(
                    FenceTestStage.SWITCHING_ON,
                    Reason.of("fell-silent-alone", "%s fell silent, and no other node did", name));
            PowerOnRules.want(turn, node, Reason.of("test-goes-on", "its test goes on"));
        } else if (othersBeat
                && PowerRules.beatsNow(turn, node)
                && PowerRules.passed(state, test.since(), LevelVerification.STILL_BEATS)) {
            refute(Reason.of(
                    "still-sends-heartbeats",
                    "%s still beats %s s after its outlets went off: has it another power supply, or is "
                            + "this another machine's outlet?",
                    name,
                    LevelVerification.STILL_BEATS.toSeconds()));
        }
    }

    private void switchingOn() {
        PowerCut off = node.fencing().off();
        if (off == null && test.failure() != null) {
            end(
                    false,
                    failureAsks()
                            ? Reason.of(
                                    "refuted-and-restored",
                                    "%s Switched on again. The level is not used",
                                    test.failure())
                            : Reason.of("failed-and-restored", "%s. Switched on again", test.failure()));
        } else if (off == null) {
            advance(FenceTestStage.REJOINING, Reason.of("switched-on-again", "%s is switched on again", name));
        } else if (off.leftOff() != null || isOverdue()) {
            Object seen = test.failure() == null ? Reason.of("fell-silent", "%s fell silent", name) : test.failure();
            end(
                    false,
                    Reason.of(
                            "power-may-be-off",
                            "%s%s The power may still be off: check %s, then run 'holdfast fence on %s'",
                            seen,
                            failureAsks() ? "" : ".",
                            level.device(),
                            name));
        }
    }

    private boolean failureAsks() {
        return test.failure() != null && test.failure().endsWith("?");
    }

    /** A node that has lost only its network falls silent too, but comes back from the same boot. */
    private void rejoining() {
        if (node.isOfMachineBefore(test.incarnation())) {
            end(false, Reason.of("replaced-during-test", "the machine of %s was replaced during the test", name));
        } else if (node.incarnation().boot() > test.incarnation().boot()) {
            LevelVerification.judge(
                    turn,
                    name,
                    level,
                    LevelProof.TEST,
                    Reason.of("cut-by-test", "a test cut the power of %s by it", name),
                    false);
            end(true, Reason.of("test-passed", "%s of %s is tested and used from now on", level.name(), name));
        } else if (node.isLive()) {
            Reason reason = Reason.of(
                    "no-new-boot",
                    "%s fell silent but did not boot again: does %s feed its network?",
                    name,
                    level.device());
            LevelVerification.judge(turn, name, level, LevelProof.NONE, reason, true);
            end(false, Reason.of("level-refuted", "%s The level is not used", reason));
        } else if (isOverdue()) {
            end(
                    false,
                    Reason.of(
                            "not-rejoined",
                            "%s has not joined %s after it was switched on: does it boot when its power returns, "
                                    + "and start Holdfast?",
                            name,
                            withinLimit()));
        }
    }

    /** No node was suspect when the power was cut. The verdict waits for one whose guard is heard: it may only restart. */
    private boolean anotherFellSilent() {
        List<NodeState> suspects =
                others().filter(each -> each.liveness() == SUSPECT).toList();
        Optional<String> other = suspects.stream()
                .filter(each -> !PowerCuts.isHeard(state, each))
                .map(NodeState::name)
                .findFirst();
        other.ifPresent(silent -> refute(
                isSilent()
                        ? Reason.of(
                                "outlet-shared",
                                "%s fell silent with %s: %s may feed both",
                                silent,
                                name,
                                level.device())
                        : Reason.of(
                                "wrong-outlet",
                                "%s fell silent, not %s: %s belongs to %1$s",
                                silent,
                                name,
                                level.device())));
        return !suspects.isEmpty();
    }

    private Stream<NodeState> others() {
        return state.settings().nodes().stream()
                .filter(other -> !other.equals(name))
                .map(state::node);
    }

    private boolean isSilent() {
        return node.liveness() == SUSPECT || node.liveness() == FENCED;
    }

    private boolean isOverdue() {
        return PowerRules.passed(state, test.since(), STAGE_LIMIT);
    }

    private static Reason withinLimit() {
        return Reason.of("within-minutes", "within %s min", STAGE_LIMIT.toMinutes());
    }

    /** The level was seen to be wrong. */
    private void refute(Reason reason) {
        LevelVerification.judge(turn, name, level, LevelProof.NONE, reason, true);
        fail(reason);
    }

    private void fail(Reason reason) {
        turn.decide(
                Rule.POWER_FENCING,
                reason,
                text -> new FenceEvent.FenceTestAdvanced(
                        name, test.commandId(), FenceTestStage.SWITCHING_ON, text, true));
        PowerOnRules.want(turn, node, Reason.of("test-failed", "its test has failed"));
    }

    private void advance(FenceTestStage stage, Reason news) {
        turn.decide(
                Rule.POWER_FENCING,
                news,
                text -> new FenceEvent.FenceTestAdvanced(name, test.commandId(), stage, text, false));
    }

    private void end(boolean passed, Reason result) {
        turn.decide(
                Rule.POWER_FENCING,
                result,
                text -> new FenceEvent.FenceTestEnded(name, test.commandId(), level.name(), passed, text));
    }
}
