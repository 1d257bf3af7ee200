package dev.holdfast.replication.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of the tables in {@link SnapshotSchedule}. */
@NullMarked
class SnapshotScheduleTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final SnapshotPlan plan = new SnapshotPlan("db", HOUR, Duration.ZERO);
    private final Duration first = plan.due();

    /** Each line has the inputs that lead from Incoming to a state, and then the next state for each further input. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # inputs             | resume    | begin     | suspend   | close   | end
            ''                   | Starting  | Incoming  | Incoming  | Closed  | Ended
            resume               | Starting  | Active    | Starting  | Closed  | Ended
            resume begin         | Active    | Active    | Suspended | Closing | Ended
            resume begin suspend | Active    | Suspended | Suspended | Closing | Ended
            resume begin close   | Closing   | Closing   | Closing   | Closing | Closed
            end                  | Ended     | Ended     | Ended     | Closed  | Ended
            close                | Closed    | Closed    | Closed    | Closed  | Closed
            """)
    void eachInputLeadsToTheStateInTheTable(
            String inputs, String resume, String begin, String suspend, String close, String end) {
        assertThat(Stream.of("resume", "begin", "suspend", "close", "end"))
                .map(input -> after(inputs + " " + input).state().getClass().getSimpleName())
                .containsExactly(resume, begin, suspend, close, end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "resume", "resume begin suspend", "resume begin close", "resume begin end", "close"})
    void noSnapshotBeginsOutsideActive(String inputs) {
        assertThat(after(inputs).poll(HOUR, Duration.ZERO)).isFalse();
    }

    @Test
    void aPlannedSnapshotIsTakenOnceWhenItIsDueAndTheGuestHasRested() {
        SnapshotSchedule schedule = after("resume begin");

        assertThat(schedule.poll(first.minusMillis(1), Duration.ZERO)).isFalse();
        assertThat(schedule.poll(first, Duration.ofMillis(1))).isFalse();
        assertThat(schedule.poll(first, Duration.ZERO)).isTrue();
        assertThat(schedule.poll(first, Duration.ZERO)).isFalse();
        assertThat(schedule.due()).contains(first.plus(HOUR));
    }

    @Test
    void aHoldStopsThePlanAndItsReleaseTakesOneSnapshotAndMissesNone() {
        SnapshotSchedule schedule = after("resume begin");
        Duration later = HOUR.multipliedBy(5);

        schedule.hold();
        assertThat(schedule.poll(later, Duration.ZERO)).isFalse();
        assertThat(schedule.due()).isEmpty();

        schedule.release(later);
        assertThat(schedule.poll(later, HOUR)).isTrue();
        assertThat(schedule.poll(later, Duration.ZERO)).isFalse();
        assertThat(schedule.missed()).isZero();
    }

    @Test
    void aSecondReleaseLeavesOnlyThePlan() {
        SnapshotSchedule schedule = after("resume begin");
        schedule.hold();

        schedule.release(Duration.ZERO);
        schedule.release(Duration.ZERO);

        assertThat(schedule.poll(Duration.ZERO, Duration.ZERO)).isFalse();
        assertThat(schedule.poll(first, Duration.ZERO)).isTrue();
    }

    private SnapshotSchedule after(String inputs) {
        SnapshotSchedule schedule = new SnapshotSchedule(true);
        Map<String, Runnable> actions = Map.of(
                "resume",
                schedule::resume,
                "begin",
                () -> schedule.begin(plan),
                "suspend",
                schedule::suspend,
                "close",
                schedule::close,
                "end",
                schedule::end);
        Stream.of(inputs.split(" "))
                .filter(input -> !input.isEmpty())
                .map(actions::get)
                .forEach(Runnable::run);
        return schedule;
    }
}
