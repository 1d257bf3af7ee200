package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.state.LastHeard;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Until when the guests of a/1.1 wrote, if a joins as 3.1 after a witness has released it. */
@NullMarked
class LastHeardTest {

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void itIsKnownOnlyIfTheWitnessHasNotHeardABootThatTheLogLacks(int heardBoot, boolean isKnown) {
        Cluster cluster = Cluster.ofThree();
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V5, "ann"));
        Duration clock = Duration.ofDays(9);
        HeardGuard released = new HeardGuard(
                false, Duration.ofSeconds(20), ServicesState.RESTARTING, new Incarnation(heardBoot, 1), clock);
        cluster.machine("b").guard = new GuardReport(Map.of("a", released), true, Map.of(), null);
        cluster.beatsFor(Duration.ofSeconds(1));
        Machine machine = cluster.machine("a");
        machine.reboot(cluster.world());
        machine.reboot(cluster.world());

        Duration end = LastHeard.before(cluster.state(), cluster.node("a"), machine.nextBeat(cluster.world()));

        assertThat(end).isEqualTo(isKnown ? clock : null);
    }
}
