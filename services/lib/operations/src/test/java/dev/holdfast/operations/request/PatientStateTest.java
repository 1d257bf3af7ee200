package dev.holdfast.operations.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PatientStateTest {
    private final Failure silence = Failure.noAnswer("the log does not answer");
    private final AtomicInteger waits = new AtomicInteger();

    @Test
    void aLookThatFailsIsToldAndRepeated() {
        PatientState states = new PatientState(this::answerAfterOneWait, Duration.ofHours(1), waits::incrementAndGet);

        assertThat(states.get()).isSameAs(ClusterState.EMPTY);
        assertThat(waits).hasValue(1);
    }

    @Test
    void pastItsLimitTheFailureEndsTheCommand() {
        PatientState states = new PatientState(this::answerAfterOneWait, Duration.ZERO, waits::incrementAndGet);

        assertThatThrownBy(states::get).isSameAs(silence);
    }

    private ClusterState answerAfterOneWait() {
        if (waits.get() == 0) {
            throw silence;
        }
        return ClusterState.EMPTY;
    }
}
