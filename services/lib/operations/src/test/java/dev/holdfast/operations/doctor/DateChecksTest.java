package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DateChecksTest {

    private static final Instant NOW = Instant.parse("2026-12-23T03:00:00Z");

    @Test
    void theMachineWhoseCalendarIsWrongIsNamedWithItsDate() {
        assertThat(DateChecks.judged(Map.of("a", NOW, "b", NOW.plus(Duration.ofDays(800)), "c", NOW.minusSeconds(2)), Set.of(), NOW))
                .filteredOn(check -> check.verdict() != Verdict.OK)
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
                    assertThat(check.where()).isEqualTo("b");
                    assertThat(check.measured()).isEqualTo("its clock shows 2029-03-02T03:00:00Z, 800 d ahead of the others");
                });
    }

    @Test
    void ofTwoThatDifferTheOneUnlikeThisMachineIsWrong() {
        assertThat(DateChecks.judged(Map.of("a", Instant.EPOCH, "b", NOW), Set.of(), NOW.plusSeconds(3)))
                .extracting(Check::where, Check::verdict)
                .containsExactlyInAnyOrder(tuple("a", Verdict.FAIL),
                        tuple("b", Verdict.OK));
    }

    @Test
    void aMinuteApartIsWell() {
        assertThat(DateChecks.judged(Map.of("a", NOW, "b", NOW.plusSeconds(59), "c", NOW), Set.of(), NOW))
                .allMatch(check -> check.verdict() == Verdict.OK);
    }

    @Test
    void twoFlatBatteriesDoNotOutvoteTheRightClock() {
        assertThat(DateChecks.judged(Map.of("a", Instant.EPOCH, "b", Instant.EPOCH, "c", NOW), Set.of("a", "b"), Instant.EPOCH))
                .filteredOn(check -> check.verdict() == Verdict.FAIL)
                .extracting(Check::where)
                .containsExactlyInAnyOrder("a", "b");
    }
}
