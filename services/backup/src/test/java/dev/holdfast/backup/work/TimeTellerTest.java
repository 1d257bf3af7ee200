package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes b and c are live, a is not. The guest is backed up at 02:30 in Berlin. */
class TimeTellerTest {

    private static final Instant NIGHT = Instant.parse("2026-01-10T01:30:00Z");

    private ClusterState state = ClusterState.EMPTY;

    TimeTellerTest() {
        read(
                "cluster.settings",
                0,
                new ClusterSettings(
                        1,
                        "cluster",
                        "topic",
                        List.of("a", "b", "c"),
                        Timing.DEFAULT,
                        Duration.ofSeconds(15),
                        3,
                        "jo",
                        "why"));
        read("node.heartbeats", 0, heartbeat("b"));
        read("node.heartbeats", 1, heartbeat("c"));
        GuestSpec db = TestGuests.spec("db", "backup: {to: vault, at: '02:30', zone: Europe/Berlin}");
        read("guest.specs", 0, new GuestSpecChange("id", "jo", "why", NIGHT, db));
    }

    @Test
    void theFirstLiveNodeRepeatsTheLastTimeUntilItIsNoted() {
        TimeTeller teller = teller("b");

        assertThat(look(teller, 0))
                .containsExactly(new BackupReport.BackupTimeReached("db", "b", TestGuests.FIRST, NIGHT));
        assertThat(look(teller, 19)).isEmpty();
        List<BackupReport> again = look(teller, 20);
        assertThat(again).hasSize(1);

        read("replica.reports", 0, again.getFirst());
        assertThat(look(teller, 60)).isEmpty();
    }

    @Test
    void theOthersSayNothing() {
        assertThat(look(teller("c"), 0)).isEmpty();
    }

    private TimeTeller teller(String node) {
        return new TimeTeller(node, () -> state.nodes().values(), () -> NIGHT.plusSeconds(5));
    }

    private List<BackupReport> look(TimeTeller teller, int second) {
        return teller.reports(state.guests().values(), TestGuests.FIRST, Duration.ofSeconds(second));
    }

    private static Heartbeat heartbeat(String node) {
        return new Heartbeat(
                node,
                "topic",
                TestGuests.FIRST,
                "boot",
                1,
                Map.of(),
                0,
                -1,
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                Duration.ofSeconds(5),
                "process",
                1,
                Map.of(),
                null);
    }

    private void read(String topic, long offset, Message body) {
        Input input = new Input(new Position(topic, offset), topic.equals("node.heartbeats"), "db", body);
        state = DecisionMaker.decide(state, input).state();
    }
}
