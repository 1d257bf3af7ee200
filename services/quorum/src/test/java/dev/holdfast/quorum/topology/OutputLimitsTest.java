package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.Tombstone;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.StorageState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How far one input may make a part of the state grow. */
class OutputLimitsTest {

    private final Codecs codecs = Codecs.derivingIds();
    private final OutputLimits limits =
            new OutputLimits(codecs.of(TopicCatalogue.AUDIT_JOURNAL), new EntityCodec(codecs));

    @Test
    void itMayNotLeapPastHalfOfWhatATopicTakes() {
        assertThatCode(() -> grow(0, 500_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> grow(500_000, 560_000)).hasMessageStartingWith("the state after it would take 560");
    }

    @Test
    void whatAnOlderReleaseLeftLargerMayGrowALittleButNeverToTheTopicsLimit() {
        assertThatCode(() -> grow(1_000_000, 1_000_036)).doesNotThrowAnyException();
        assertThatCode(() -> grow(1_047_000, 1_046_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> grow(1_044_000, 1_047_000)).isInstanceOf(OutputLimits.Exceeded.class);
    }

    private void grow(int from, int to) {
        Input input = new Input(new Position("guest.specs", 0), false, "db", new Tombstone("db"));
        limits.check(new Step(null, null, stateOf(from), new Turn(stateOf(to), input), null, null));
    }

    private static ClusterState stateOf(int bytes) {
        return StateEntities.assemble(List.of(new ClusterView(
                null,
                false,
                null,
                null,
                0,
                List.of("x".repeat(bytes)),
                Attention.NONE,
                StorageState.NONE,
                null,
                null)));
    }
}
