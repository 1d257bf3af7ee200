package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import org.junit.jupiter.api.Test;

class PriorityChecksTest {
    private static final String NONE =
            "libc\t\t\t2.36\npriority\toff\tcpu\tnice 0\npriority\toff\tmemory\tnone\npriority\toff\tdisk\tsda\n";

    @Test
    void aNodeThatWaitsForTheProcessorIsAWarningAndTheOtherResourcesAreNotes() {
        assertThat(PriorityChecks.of("a", NONE, false))
                .extracting(Check::name, Check::verdict, Check::isNote)
                .containsExactly(
                        tuple("priority-cpu", Verdict.WARN, false),
                        tuple("priority-memory", Verdict.OK, true),
                        tuple("priority-disk", Verdict.OK, true));
    }

    @Test
    void nothingIsAdvisedWhereItIsInForceOrOnOneHost() {
        assertThat(PriorityChecks.of("a", NONE.replace("off", "on"), false))
                .extracting(Check::advice)
                .containsExactly("", "", "");
        assertThat(PriorityChecks.of("a", NONE, true)).extracting(Check::advice).containsExactly("", "", "");
    }

    @Test
    void aNodeOfAnotherReleaseGetsNoCheckForWhatIsUnknown() {
        assertThat(PriorityChecks.of("a", "libc\t\t\t2.36\npriority\toff\tnetwork\tnone\n", false))
                .isEmpty();
    }
}
