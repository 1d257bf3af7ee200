package dev.holdfast.core.model.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last good copy is never given up; without any clause of the rules it is. */
class CopyModelTest {

    private static final int MOST_STATES = 20_000;

    private static final BiPredicate<CopyRule.WriteLog, GuestState> AS_IT_IS =
            (log, guest) -> CopyRule.mayDelete(log, "c", guest);

    @ParameterizedTest
    @ValueSource(longs = {MirroredCluster.SMALL, MirroredCluster.LARGE})
    void withTheRulesAsTheyAreTheWriteIsKept(long diskBytes) {
        Outcome outcome = explore(new CopyModel(diskBytes, UnaryOperator.identity(), AS_IT_IS));

        assertThat(outcome.trace()).as(outcome.toString()).isEmpty();
        assertThat(outcome.states()).isGreaterThan(1_000);
        assertThat(outcome.taken())
                .containsKeys("a write log is deleted", "a person accepts the loss", "a disk returns", "a node dies");
    }

    @Test
    void aLogThatIsDeletedAtTheRestartLeavesOneCopy() {
        Outcome outcome = explore(new CopyModel(
                MirroredCluster.SMALL,
                UnaryOperator.identity(),
                (log, guest) -> guest.lastWriter().epoch() > log.epoch()));

        assertThat(outcome.violation()).isEqualTo("the last second copy of the write is deleted");
    }

    @ParameterizedTest
    @ValueSource(longs = {MirroredCluster.SMALL, MirroredCluster.LARGE})
    void withoutThePreviousCopyTheWriteIsLost(long diskBytes) {
        UnaryOperator<ClusterState> forgets =
                state -> state.guests().get("db").volumes().previous() == null
                        ? state
                        : Fold.apply(state, new VolumeEvent.PreviousCopyDropped("db", "c", "forgotten"));

        Outcome outcome = explore(new CopyModel(diskBytes, forgets, AS_IT_IS));

        assertThat(outcome.violation()).isEqualTo("the machine starts without the write");
    }

    @Test
    void underRules3TheWriteIsLost() {
        Outcome outcome =
                explore(new CopyModel(MirroredCluster.SMALL, state -> state.withRules(RulesVersion.V3), AS_IT_IS));

        assertThat(outcome.violation()).isEqualTo("the machine starts without the write");
    }

    private static Outcome explore(CopyModel model) {
        return Checker.explore(model, MOST_STATES);
    }
}
