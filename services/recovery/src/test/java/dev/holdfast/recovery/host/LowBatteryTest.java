package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The UPS is read every five seconds. */
class LowBatteryTest {

    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final UpsReading LOW = UpsReading.of(UpsStatus.LOW, null);
    private static final GuestSpec DB = GuestSpec.builder()
            .set(GuestSpec::name, "db")
            .set(GuestSpec::command, List.of("db"))
            .set(GuestSpec::port, 80)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    private final LowBattery battery = new LowBattery();
    private NodeState node = new NodeState(
            "a",
            LIFE,
            "boot",
            Liveness.LIVE,
            false,
            false,
            null,
            null,
            1,
            1,
            1,
            Duration.ZERO,
            Duration.ZERO,
            "process",
            1,
            Map.of(),
            null,
            Map.of(),
            null,
            null);
    private Plans plans = Plans.NONE;
    private ClusterState state = Fold.apply(
            Fold.apply(ClusterState.EMPTY, new GuestEvent.GuestDeclared("db", DB)),
            new GuestEvent.StartGuest("db", 1, "a", LIFE, true, DB));
    private boolean logWorks = true;
    private long updates;
    private Duration now = Duration.ZERO;

    @Test
    void withoutTheLogAHostGoesOffAfterFortySeconds() {
        logWorks = false;

        assertThat(during(40, LOW)).isEmpty();
        assertThat(during(5, LOW)).contains("the cluster has not stopped or drained it");
    }

    @Test
    void withoutTheLogAShortRuntimeIsLowToo() {
        logWorks = false;

        assertThat(during(300, UpsReading.parse("battery.runtime: 131\nups.status: OB")))
                .isEmpty();
        assertThat(during(45, UpsReading.parse("battery.runtime: 130\nups.status: OB")))
                .isPresent();
    }

    @Test
    void powerThatReturnsStartsTheTimeAnew() {
        logWorks = false;
        during(40, LOW);
        during(5, UpsReading.of(UpsStatus.ONLINE, null));

        assertThat(during(40, LOW)).isEmpty();
    }

    @Test
    void aDrainedHostStaysUntilItsGuestAndItsLastDataHaveLeft() {
        node = node.withMaintenance(true);
        assertThat(during(300, LOW)).isEmpty();

        state = Fold.apply(
                state,
                new GuestEvent.RunnerDischarged(
                        "db", new Runner("a", LIFE, 1), GuestEvent.Ending.ASKED, null, null, "moves"));
        assertThat(during(300, LOW)).as("its volume is being handed over").isEmpty();

        state = Fold.apply(state, new GuestEvent.StartGuest("db", 2, "b", LIFE, false, DB));
        state = Fold.apply(state, new GuestEvent.StartConfirmed("db", new Runner("b", LIFE, 2)));
        assertThat(during(10, LOW)).contains("its guests have left");
    }

    @Test
    void aHostWithoutGuestsKeepsItsVoteForTheStopOfTheCluster() {
        node = node.withMaintenance(true);
        state = ClusterState.EMPTY;
        assertThat(during(25, LOW)).isEmpty();

        stopsAtBoot(1);
        assertThat(during(300, LOW)).isEmpty();

        logWorks = false;
        assertThat(during(40, LOW))
                .as("the log fails in the middle of the stop")
                .isPresent();
    }

    @Test
    void aHostThatHasBootedOnALowBatteryGoesOffAgain() {
        stopsAtBoot(0);

        assertThat(during(45, LOW)).isPresent();
    }

    private void stopsAtBoot(long boot) {
        plans = plans.with(
                Plans::stop,
                new ClusterStop(
                        "the UPS", false, true, true, ClusterStop.Stage.STOPPING, Duration.ZERO, Map.of("a", boot)));
    }

    /** The first reason to go off. */
    private Optional<String> during(int seconds, UpsReading ups) {
        Optional<String> first = Optional.empty();
        for (int passed = 0; passed < seconds; passed += 5) {
            updates += logWorks ? 1 : 0;
            Optional<String> why = battery.judge(
                    ups, new LowBattery.Log(node, plans, state.guests().values(), updates), now);
            first = first.or(() -> why);
            now = now.plusSeconds(5);
        }
        return first;
    }
}
