package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A voter goes by the journal, which grows in an idle cluster too. */
class QuorumObservationTest {

    private static final Optional<AlertSwitch> ON = Optional.of(new AlertSwitch(true, Instant.EPOCH));
    private static final Supplier<Duration> NOT_ASKED = () -> {
        throw new AssertionError("a broker was asked");
    };

    @Test
    void thereIsAQuorumWhileTheJournalGrows() {
        assertThat(QuorumObservation.of(true, ON, () -> Duration.ZERO).hasQuorum())
                .isTrue();
        assertThat(QuorumObservation.of(true, ON, () -> Duration.ofSeconds(15)).hasQuorum())
                .isTrue();
        assertThat(QuorumObservation.of(true, ON, () -> Duration.ofSeconds(16)).hasQuorum())
                .isFalse();
    }

    @Test
    void noBrokerIsAskedWithoutAlertsOrWithoutALease() {
        assertThat(QuorumObservation.of(false, ON, NOT_ASKED).hasQuorum()).isFalse();
        assertThat(QuorumObservation.of(true, Optional.empty(), NOT_ASKED).hasQuorum())
                .isFalse();
        assertThat(QuorumObservation.of(true, Optional.of(AlertSwitch.OFF), NOT_ASKED).alerts)
                .contains(AlertSwitch.OFF);
    }
}
