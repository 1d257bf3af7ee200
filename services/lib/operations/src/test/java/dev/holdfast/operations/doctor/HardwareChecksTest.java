package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HardwareChecksTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    @Test
    void aHostThatIsSetUpAsAdvisedGetsNoNote() {
        assertThat(HardwareChecks.of(
                        "a",
                        "libc\t\t\t2.36\nredundant\t\ttank\ttrue\nscrubbed\t\ttank\t2026-11-08T01:00:00Z\n",
                        false,
                        NOW))
                .isEmpty();
    }

    @Test
    void whatIsLackingIsANoteWithItsRemedy() {
        String lacking =
                "redundant\t\ttank\tfalse\nscrubbed\t\ttank\t2026-09-01T00:00:00Z\nunused-watchdog\t\t\t/dev/watchdog1\n";

        assertThat(HardwareChecks.of("a", lacking, false, NOW))
                .allMatch(Check::isNote)
                .hasSize(3)
                .asString()
                .contains("without redundancy", "91 days ago", "zpool scrub tank", "'watchdog: /dev/watchdog1'");
        assertThat(HardwareChecks.of("a", lacking, true, NOW))
                .hasSize(2)
                .asString()
                .doesNotContain("watchdog");
    }

    @Test
    void aCacheThatGivesMemoryBackSlowlyIsANote() {
        assertThat(HardwareChecks.of("a", "zfs-cache\t\t0\t10000\n", false, NOW))
                .singleElement()
                .asString()
                .contains("half of the memory", "zfs_arc_shrinker_limit=0");
        assertThat(HardwareChecks.of("a", "zfs-cache\t\t4294967296\t0\n", false, NOW))
                .isEmpty();
    }

    @Test
    void aMachineOnLocalTimeNeedsTheSameZoneEverywhere() {
        Map<String, String> nodes = Map.of("a", "zone\terp\t\tUTC+01:00 and UTC+02:00", "b", "zone\terp\t\tUTC+00:00");

        assertThat(InstalledChecks.of(nodes, false)).singleElement().satisfies(check -> {
            assertThat(check.verdict()).isEqualTo(Verdict.WARN);
            assertThat(check.measured()).endsWith("UTC+01:00 and UTC+02:00 on a; UTC+00:00 on b");
        });
    }
}
