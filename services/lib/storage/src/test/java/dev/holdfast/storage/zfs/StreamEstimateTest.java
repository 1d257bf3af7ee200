package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code zfs send -nP} says of a stream that it does not send. */
class StreamEstimateTest {

    @Test
    void theLengthIsInTheLineOfItsOwn() {
        assertThat(ZfsIncrement.estimate(List.of("incremental\thf-1-1\ttank/db/live@hf-1-2\t4211", "size\t4211")))
                .hasValue(4211);
    }

    @Test
    void whoeverSaysNothingOfItIsBelievedToKnowNothing() {
        assertThat(ZfsIncrement.estimate(List.of())).isEmpty();
        assertThat(ZfsIncrement.estimate(List.of("size\tunknown", "a size of 5"))).isEmpty();
    }
}
