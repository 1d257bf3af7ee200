package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.GuestFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three guests on one node declare nothing, and each fills 1 GB of memory. */
@Order(106)
@Tag("release")
class BalancingIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Test
    void whatGuestsUseSpreadsThemOverTheNodesOnceBalancingIsOn() throws IOException {
        try (TestCluster cluster = TestCluster.withoutGuests("balancing")) {
            cluster.keepFromOthers();
            List.of("b", "c").forEach(node -> cluster.holdfast(0, "node", "maintenance", "on", node));
            for (String guest : List.of("one", "two", "three")) {
                add(cluster, guest);
            }
            awaitAnsweringOn(cluster, "a", "a", "a");
            List.of("b", "c").forEach(node -> cluster.holdfast(0, "node", "maintenance", "off", node));

            cluster.await(
                    "two guests would move",
                    PATIENCE,
                    () -> cluster.json(0, "balance", "--dry-run", "--cold", "--above=0")
                                    .getFirst()
                                    .get("moves")
                                    .size()
                            == 2);
            assertThat(cluster.holdfast(0, "balance", "--dry-run", "--above=0")).contains("Nothing would move");
            assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();

            cluster.holdfast(0, "balance", "on", "--cold", "--above=0", "--after=2s", "--rest=2s");

            awaitAnsweringOn(cluster, "a", "b", "c");
            assertThat(cluster.events(GuestEvent.MoveBegun.class)).hasSize(2);
            assertThat(cluster.holdfast(0, "balance", "--dry-run")).contains("Balancing is on", "Nothing would move");
            cluster.proveSafety();
        }
    }

    private static void add(TestCluster cluster, String name) throws IOException {
        Path file = Files.writeString(cluster.folder().resolve(name + ".yaml"), """
                name: %s
                command: [/usr/bin/python3, -c, 'import time; held = b"x" * 10**9; time.sleep(3600)']
                port: 9000
                probe: {kind: command, command: ["true"]}
                replication: {interval: 3s}
                """.formatted(name));
        cluster.holdfast(0, "guest", "add", file.toString());
    }

    private static void awaitAnsweringOn(TestCluster cluster, String... nodes) {
        cluster.await(
                "guests answer on " + List.of(nodes),
                PATIENCE,
                () -> cluster.state().stream()
                        .flatMap(state -> state.guests().values().stream())
                        .filter(GuestFindings::answers)
                        .map(guest -> guest.lastWriter().node())
                        .sorted()
                        .toList()
                        .equals(List.of(nodes)));
    }
}
