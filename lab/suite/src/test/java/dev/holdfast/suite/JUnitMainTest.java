package dev.holdfast.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JUnitMainTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /** Only {@link JUnitMain} runs it. */
    @Tag("long")
    static class Sample {

        @Test
        void passes() {
            assertThat(List.of()).isEmpty();
        }

        @Test
        void lacksATool() {
            Assumptions.abort("no QEMU");
        }

        @Test
        @Tag("release")
        void fails() {
            throw new AssertionError("a row was lost");
        }
    }

    @Test
    void aClassThatPassesReportsItsSeconds() {
        assertThat(run("long", "#passes")).isZero();
        assertThat(output.toString()).containsPattern("seconds: \\d+ .*Sample").contains("1 passed, 0 failed");
    }

    @Test
    void theLongTestsLeaveOutThoseOfAReleaseAndASkipHasItsOwnExitCode() {
        assertThat(run("long", "")).isEqualTo(CommandRun.EXIT_SKIPPED);
        assertThat(output.toString()).containsPattern("skipped: .*lacksATool.*no QEMU");
    }

    @Test
    void aFailureIsNamedAndItsClassReportsNoSeconds() {
        assertThat(run("release", "")).isEqualTo(1);
        assertThat(output.toString())
                .containsPattern("failed: .*fails.*a row was lost")
                .doesNotContain("seconds:");
    }

    @Test
    void aMethodThatIsNotThereFails() {
        assertThat(run("long", "#passes+renamed")).isEqualTo(1);
    }

    private int run(String kind, String methods) {
        return JUnitMain.run(kind, List.of(Sample.class.getName() + methods), new PrintStream(output, true));
    }
}
