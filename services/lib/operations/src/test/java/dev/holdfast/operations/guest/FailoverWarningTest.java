package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guests start on node a, which has 64 GiB; b and c have 4 GiB each. */
class FailoverWarningTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);

    @Test
    void aGuestThatTakesTheLastRoomOfAnotherNamesIt() {
        ClusterState before = state(machine("mail", 3, ""), machine("shop", 3, ""));
        ClusterState after = state(machine("db", 3, ""), machine("mail", 3, ""), machine("shop", 3, ""));

        assertThat(FailoverWarning.of(before, after, "db"))
                .containsExactly("if a fails, shop cannot start: b lacks 2 GiB of memory, c lacks 2 GiB of memory");
    }

    @Test
    void anOldGapIsSaidOnlyOfTheGuestThatIsChanged() {
        ClusterState state = state(machine("db", 1, ""), machine("shop", 5, ""));

        assertThat(FailoverWarning.of(state, state, "db")).isEmpty();
        assertThat(FailoverWarning.of(state, state, "shop")).hasSize(1);
    }

    @Test
    void confiningAGuestToOneNodeEndsItsFailover() {
        ClusterState confined = state(machine("db", 1, "nodes: {allowed: [a]}"));

        assertThat(FailoverWarning.of(state(machine("db", 1, "")), confined, "db"))
                .containsExactly("db is now allowed on a only, so it cannot fail over");
        assertThat(FailoverWarning.of(state(), confined, "db")).isEmpty();
    }

    private static GuestState machine(String name, int gibibytes, String more) {
        String text = "name: %s\nmachine: {memory: %dGiB, disks: [{file: a.raw}]}\nport: 80\nprobe: {kind: tcp}\n%s";
        GuestSpec spec =
                ((GuestSpecReading.Accepted) GuestSpecFile.parse(name, text.formatted(name, gibibytes, more))).spec();
        Runner runner = new Runner("a", FIRST, 1);
        return new GuestState(
                name,
                spec,
                spec.requestedState(),
                false,
                new GuestPhase.Starting(runner),
                List.of(runner),
                List.of(),
                null,
                Map.of(),
                Set.of(),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE);
    }

    private static ClusterState state(GuestState... guests) {
        return new ClusterState(
                new ClusterSettings(1, "id", "topic", List.of("a", "b", "c"), Timing.FAST, Duration.ZERO, 3, "", ""),
                1,
                false,
                null,
                null,
                1,
                0,
                List.of(),
                Map.of("a", node("a", 64), "b", node("b", 4), "c", node("c", 4)),
                Stream.of(guests).collect(Collectors.toMap(GuestState::name, guest -> guest)));
    }

    private static NodeState node(String name, long gibibytes) {
        return new NodeState(
                name,
                FIRST,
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
                new MachineHost("7.2", true, gibibytes << 30, List.of()),
                Map.of(),
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
