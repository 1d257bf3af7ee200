package dev.holdfast.heartbeat.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replaced;
import dev.holdfast.heartbeat.disk.NodePast.Verdict;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodePastTest {

    private static final Incarnation MONDAY = new Incarnation(4, 1);
    private static final NodePast PAST = new NodePast("machine", "machine", MONDAY, new KnownBeat(MONDAY, 3_000, 6_000));

    @Test
    void aDiskThatTheLogContradictsWentBack() {
        assertThat(PAST.against(known(MONDAY, 3_100, null), false)).isInstanceOf(Verdict.Sound.class);
        assertThat(PAST.against(NodeState.absent("a"), false)).isInstanceOf(Verdict.Sound.class);
        assertThat(PAST.against(known(MONDAY, 7_000, null), false)).isEqualTo(new Verdict.DiskWentBack(
                "the log knows heartbeat 7000 of incarnation 4.1 of this node, but its disk has only heartbeat 3000 "
                        + "of incarnation 4.1"));
        assertThat(PAST.against(known(new Incarnation(5, 1), 1, null), false)).isInstanceOf(Verdict.DiskWentBack.class);
    }

    @Test
    void aDiskFromBeforeTheMachineJoinedAnewWentBackAgain() {
        Replaced again = new Replaced("machine+1f2e", 1_000);

        assertThat(PAST.against(known(MONDAY, 1_000, again), false)).isInstanceOf(Verdict.DiskWentBack.class);
        assertThat(new NodePast("machine", "machine+1f2e", new Incarnation(1_000, 1), null)
                .against(known(MONDAY, 1_000, again), false)).isInstanceOf(Verdict.Sound.class);
    }

    @Test
    void aMachineThatAnotherOneReplacedNeverJoinsAnew() {
        Replaced other = new Replaced("other", 1_000);

        assertThat(PAST.against(known(new Incarnation(1_000, 1), 50, other), false)).isInstanceOfSatisfying(
                Verdict.Wait.class, wait -> assertThat(wait.why()).contains("was replaced by other"));
    }

    @Test
    void whereTheLogIsTheOlderOneNothingIsBegun() {
        assertThat(PAST.against(known(MONDAY, 10, null), true)).isInstanceOfSatisfying(
                Verdict.Wait.class, wait -> assertThat(wait.why()).contains("the log went back", "the longer one"));
    }

    @Test
    void othersWhoKnowMuchLessThanTheDiskHaveForgotten() {
        assertThat(PAST.contradicts(new KnownBeat(MONDAY, 2_900, -1))).isFalse();
        assertThat(PAST.contradicts(new KnownBeat(MONDAY, 1_700, -1))).isTrue();
        assertThat(PAST.contradicts(new KnownBeat(new Incarnation(3, 1), 9_000, -1))).isTrue();
    }

    private static NodeState known(Incarnation incarnation, long seq, Replaced replaced) {
        return new NodeState(
                "a", incarnation, "boot", Liveness.FENCED, false, false, null, null, 6 * seq, seq, 1, Duration.ofSeconds(seq),
                Duration.ZERO, "process", 1, Map.of(), null, Map.of(), null, replaced);
    }
}
