package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real NUT server fails in the middle of an outage, and then the log does. A host's poweroff only leaves a file for the test. */
@Tag("release")
class LowBatteryIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("a", "b", "c");

    private TestCluster cluster;

    @BeforeEach
    void start() {
        assumeTrue(DummyUps.isInstalled(), "infra/ci/prepare installs Network UPS Tools");
        cluster = TestCluster.withDatabase("records", Duration.ofSeconds(3));
        cluster.keepFromOthers();
    }

    @AfterEach
    void stop() {
        try (TestCluster started = cluster) {
            started.proveSafety();
        }
    }

    @Test
    void hostsGoOffInOrderWithoutTheirUpsOrTheirLogAndStayOnAfterwards() throws Exception {
        try (DummyUps ups = new DummyUps()) {
            watch(ups);
            ups.set("ups.status=OB");
            awaitStatus("The UPS of a runs on battery", "The UPS of b runs on battery", "The UPS of c runs on battery");
        }
        cluster.await("all hosts go off", PATIENCE, () -> NODES.stream().allMatch(node -> Files.exists(mark(node))));
        assertThat(cluster.events(GuestEvent.StopGuest.class)).hasSize(1);
        cluster.kill("a", "b", "c");
        for (String node : NODES) {
            Files.delete(mark(node));
        }

        try (DummyUps ups = new DummyUps()) {
            ups.set("ups.status=FSD OL CHRG LB");
            watch(ups);
            NODES.forEach(cluster::start);
            awaitStatus("has charged", "restart nut-server");
            assertThat(NODES).allMatch(node -> cluster.guestProcesses(node).isEmpty());
            ups.set("ups.status=OL");
            cluster.awaitAnswering();
            assertThat(NODES).noneMatch(node -> Files.exists(mark(node)));

            String last = cluster.owner();
            cluster.kill(NODES.stream().filter(node -> !node.equals(last)).toArray(String[]::new));
            ups.set("ups.status=OB LB");
            cluster.await("the host without a log goes off", PATIENCE, () -> Files.exists(mark(last)));
            ups.set("ups.status=OL");
            NODES.stream().filter(node -> !node.equals(last)).forEach(cluster::start);
            cluster.awaitAnswering();
        }
    }

    private void watch(DummyUps ups) throws IOException {
        for (String node : NODES) {
            AtomicFile.replace(
                    cluster.processes().folder().node(node).hostYaml(),
                    "poweroff: touch '%s'\nups: %s\n".formatted(mark(node), ups.name()));
        }
    }

    private Path mark(String node) {
        return cluster.folder().resolve(node + "-goes-off");
    }

    private void awaitStatus(String... texts) {
        cluster.await(
                String.join(", ", texts),
                PATIENCE,
                () -> Stream.of(texts)
                        .allMatch(cluster.holdfast("status").text().replaceAll("\\s+", " ")::contains));
    }
}
