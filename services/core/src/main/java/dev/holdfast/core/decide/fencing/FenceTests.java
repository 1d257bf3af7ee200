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
    static String obstacle(ClusterState state, NodeState node) {
        if (!node.isLive()) {
            return node.name() + " is not live: the test must see it fall silent";
        }
        for (NodeState each : state.nodes().values()) {
            if (each.watchdog() != null && each.watchdog().trial() != null) {
                return "the watchdog of " + each.name() + " is being tested: its reset would look like a loss of power";
            }
        }
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(other -> !other.isLive() && (state.isVoter(other.name()) || other.mayRunWhatItNames()))
                .findFirst()
                .map(other -> other.name() + " is not live: an outlet that was never tested may belong to another node")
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
        String obstacle =
                test.incarnation().equals(node.incarnation()) ? obstacle(state, node) : name + " has restarted";
        List<String> staying = state.guests().values().stream()
                .filter(guest -> guest.mayRunOn(name) || guest.isWanted() && guest.move() != null)
                .map(GuestState::name)
                .toList();
        String behind = VoterSync.whyNeeded(state, name);
        if (obstacle != null) {
            end(false, obstacle + ". Nothing was switched");
        } else if (staying.isEmpty()
                && behind == null
                && Departure.holding(state, name).isEmpty()
                && PowerCuts.order(turn, node, CutPurpose.TEST, List.of(level), "test of " + level.name())) {
            advance(FenceTestStage.CUTTING, "no guest runs on " + name + "; " + level.device() + " is switched off");
        } else if (isOverdue()) {
            end(
                    false,
                    name + " was not ready to lose its power " + withinLimit()
                            + (staying.isEmpty() ? "" : ": " + String.join(", ", staying) + " did not move")
                            + (behind == null ? "" : ": " + behind) + ". Nothing was switched");
        }
    }

    /** The order has its own time limit. */
    private void cutting() {
        if (node.fencing().cut() != null || anotherFellSilent()) {
            return;
        }
        PowerCut off = node.fencing().off();
        if (off.proof() != null) {
            advance(FenceTestStage.WATCHING, off.proof());
        } else {
            fail("the power of " + name + " was not read as off: " + whyWithdrawn());
        }
    }

    /** An order that closes moves the test on in the same turn. */
    private String whyWithdrawn() {
        return turn.decisions().stream()
                .map(Decision::event)
                .flatMap(event -> event instanceof FenceEvent.FencingWithdrawn withdrawn
                                && withdrawn.node().equals(name)
                        ? Stream.of(withdrawn.reason())
                        : Stream.empty())
                .findFirst()
                .orElseThrow();
    }

    /** There is no verdict until each other node has either beaten since the proof or is suspect. */
    private void watching() {
        if (anotherFellSilent()) {
            return;
        }
        long provenAt = node.fencing().off().provenAtOffset();
        boolean othersBeat = others().filter(NodeState::isLive).allMatch(other -> other.lastOffset() > provenAt);
        if (!test.incarnation().equals(node.incarnation()) || !node.isLive() && !isSilent()) {
            fail(name + " stopped or restarted during the test, so its silence proves nothing");
        } else if (othersBeat && isSilent() && PowerRules.passed(state, test.since(), LEAST_OFF)) {
            advance(FenceTestStage.SWITCHING_ON, name + " fell silent, and no other node did");
            PowerOnRules.want(turn, node, "its test goes on");
        } else if (othersBeat
                && PowerRules.beatsNow(turn, node)
                && PowerRules.passed(state, test.since(), LevelVerification.STILL_BEATS)) {
            refute(
                    name + " still beats " + LevelVerification.STILL_BEATS.toSeconds()
                            + " s after its outlets went off: has it another power supply, or is this another machine's outlet?");
        }
    }

    private void switchingOn() {
        PowerCut off = node.fencing().off();
        if (off == null && test.failure() != null) {
            boolean asks = test.failure().endsWith("?");
            end(false, test.failure() + (asks ? " Switched on again. The level is not used" : ". Switched on again"));
        } else if (off == null) {
            advance(FenceTestStage.REJOINING, name + " is switched on again");
        } else if (off.leftOff() != null || isOverdue()) {
            String seen = test.failure() == null ? name + " fell silent" : test.failure();
            end(
                    false,
                    seen + (seen.endsWith("?") ? " " : ". ") + "The power may still be off: check " + level.device()
                            + ", then run 'holdfast fence on " + name + "'");
        }
    }

    /** A node that has lost only its network falls silent too, but comes back from the same boot. */
    private void rejoining() {
        if (node.isOfMachineBefore(test.incarnation())) {
            end(false, "the machine of " + name + " was replaced during the test");
        } else if (node.incarnation().boot() > test.incarnation().boot()) {
            LevelVerification.judge(
                    turn, name, level, LevelProof.TEST, "a test cut the power of " + name + " by it", false);
            end(true, level.name() + " of " + name + " is tested and used from now on");
        } else if (node.isLive()) {
            String reason = name + " fell silent but did not boot again: does " + level.device() + " feed its network?";
            LevelVerification.judge(turn, name, level, LevelProof.NONE, reason, true);
            end(false, reason + " The level is not used");
        } else if (isOverdue()) {
            end(
                    false,
                    name + " has not joined " + withinLimit() + " after it was switched on: "
                            + "does it boot when its power returns, and start Holdfast?");
        }
    }

    /** No node was suspect when the power was cut. */
    private boolean anotherFellSilent() {
        Optional<String> other = others().filter(each -> each.liveness() == SUSPECT)
                .map(NodeState::name)
                .findFirst();
        other.ifPresent(silent -> refute(
                isSilent()
                        ? silent + " fell silent with " + name + ": " + level.device() + " may feed both"
                        : silent + " fell silent, not " + name + ": " + level.device() + " belongs to " + silent));
        return other.isPresent();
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

    private static String withinLimit() {
        return "within " + STAGE_LIMIT.toMinutes() + " min";
    }

    /** The level was seen to be wrong. */
    private void refute(String reason) {
        LevelVerification.judge(turn, name, level, LevelProof.NONE, reason, true);
        fail(reason);
    }

    private void fail(String reason) {
        turn.decide(
                Rule.POWER_FENCING,
                new FenceEvent.FenceTestAdvanced(name, test.commandId(), FenceTestStage.SWITCHING_ON, reason, true));
        PowerOnRules.want(turn, node, "its test has failed");
    }

    private void advance(FenceTestStage stage, String news) {
        turn.decide(Rule.POWER_FENCING, new FenceEvent.FenceTestAdvanced(name, test.commandId(), stage, news, false));
    }

    private void end(boolean passed, String result) {
        turn.decide(
                Rule.POWER_FENCING,
                new FenceEvent.FenceTestEnded(name, test.commandId(), level.name(), passed, result));
    }
}
