package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.guard.WatchdogVerdict;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replaced;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What doctor says about a watchdog device. */
class WatchdogCheckTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);

    @Test
    void nodeWithoutADeviceHasNoLine() {
        assertThat(WatchdogCheck.of(node("process", null))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "iTCO_wdt, , false, WARN, is not tested",
        "iTCO_wdt, SP5100 TCO timer, true, WARN, is not tested",
        "iTCO_wdt, iTCO_wdt, true, OK, is tested: seen",
        "'iTCO_wdt, not fed', iTCO_wdt, false, FAIL, is refused: seen",
        "Software Watchdog, Software Watchdog, true, WARN, softdog cannot reset a kernel that hangs"
    })
    void onlyTheTestOfThisDeviceCounts(String device, String tested, boolean passed, Verdict verdict, String says) {
        NodeState node = node(device, null).withWatchdog(tested == null ? null : judged(tested, passed));

        Check check = WatchdogCheck.of(node).orElseThrow();

        assertThat(check.verdict()).isEqualTo(verdict);
        assertThat(check.measured()).contains(says);
    }

    @Test
    void testOfAReplacedMachineDoesNotCount() {
        NodeState node = node("iTCO_wdt", new Replaced("other", 1000)).withWatchdog(judged("iTCO_wdt", true));

        assertThat(WatchdogCheck.of(node).orElseThrow().measured()).endsWith("is not tested");
    }

    private static WatchdogState judged(String device, boolean passed) {
        return new WatchdogState(new WatchdogVerdict(device, FIRST, passed, "seen"), null, "command-1", null);
    }

    private static NodeState node(String guardKind, Replaced replaced) {
        return new NodeState(
                "a",
                FIRST,
                "boot",
                Liveness.LIVE,
                false,
                false,
                null,
                null,
                0,
                1,
                1,
                Duration.ZERO,
                Duration.ZERO,
                guardKind,
                1,
                Map.of(),
                null,
                Map.of(),
                null,
                replaced);
    }
}
