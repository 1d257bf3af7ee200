package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StallTest {

    @Test
    void aMachineThatMayStandStillForLongIsGivenAsLongInATransfer() {
        assertThat(Stall.limit(Timing.CAREFUL)).isEqualTo(Duration.ofSeconds(20));
        assertThat(Stall.limit(Timing.FAST)).isEqualTo(Duration.ofSeconds(7));
        assertThat(Stall.limit(Timing.RAPID)).as("a short lease is about the guards alone").isEqualTo(Duration.ofSeconds(5));
    }
}
