package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Guests that wait for something, keep crashing or are worked on: none is given up or restarted without need. */
@Tag("release")
@Order(23)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdinaryDaysIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private TestCluster cluster;
    private AlertReceivers receivers;

    @BeforeAll
    void start() throws IOException {
        cluster = TestCluster.withoutGuests("ordinary");
        receivers = new AlertReceivers();
        Path file = receivers.describe(cluster.folder().resolve("receivers.yaml"));
        cluster.holdfast(ExitCode.OK, "alerts", "set", file.toString(), "--settle", "2s");
    }

    @AfterAll
    void stop() {
        cluster.holdfast("alerts", "off");
        receivers.close();
        cluster.close();
    }

    @Test
    void aGuestInErrorRunsByItselfOnceWhatItWaitsForIsThere() throws IOException {
        Path needed = cluster.folder().resolve("database-is-up");
        add(
                "waits",
                8101,
                "[ -e " + needed + " ] || exit 1; ",
                "restart: {maxRestarts: 1, maxRelocations: 0, retryError: 5s}");
        cluster.await("a second retry", PATIENCE, () -> retries().size() >= 2);
        cluster.await(
                "an alert", PATIENCE, () -> !receivers.got("trouble", "waits").isEmpty());
        assertThat(retries()).startsWith(Duration.ofSeconds(5), Duration.ofSeconds(10));
        assertThat(receivers.got("over", "waits")).isEmpty();

        Files.createFile(needed);

        cluster.await("it answers", PATIENCE, () -> GuestFindings.answers(guest("waits")));
        cluster.await(
                "the alert is over",
                PATIENCE,
                () -> !receivers.got("over", "waits").isEmpty());
    }

    @Test
    void aGuestThatAlwaysComesBackHasAnAlertAfterThreeCrashes() throws IOException {
        add("crashes", 8102, "", "");
        for (int crash = 0; crash < 3; crash++) {
            long epoch = awaitAnswering("crashes", 0);
            process("crashes").destroyForcibly();
            awaitAnswering("crashes", epoch);
        }

        cluster.await(
                "an alert", PATIENCE, () -> !receivers.got("trouble", "crashes").isEmpty());
        assertThat(receivers.got("trouble", "crashes").toString()).contains("keeps restarting");
        assertThat(cluster.holdfast("status").text()).contains("Guest crashes keeps restarting");

        cluster.holdfast(ExitCode.OK, "guest", "clear", "crashes");
        cluster.await(
                "the alert is over",
                PATIENCE,
                () -> !receivers.got("over", "crashes").isEmpty());
    }

    @Test
    void aGuestThatHangsInMaintenanceIsRestartedOnlyWhenTheTimeIsOver() throws Exception {
        add("serviced", 8103, "", "");
        long epoch = awaitAnswering("serviced", 0);
        cluster.holdfast(ExitCode.OK, "guest", "maintenance", "on", "serviced", "--for", "2h", "--why", "update");

        // Without its index the server answers the probe with 404.
        Files.delete(cluster.folder().resolve("serviced").resolve("index.html"));
        cluster.await(
                "its probe fails",
                PATIENCE,
                () -> guest("serviced").supervised().maintenance().silent());
        assertThat(cluster.holdfast("status").text()).contains("Guest serviced is in maintenance", "update");
        assertThat(cluster.events(GuestEvent.StopGuest.class))
                .noneMatch(stop -> stop.guest().equals("serviced"));

        cluster.holdfast(ExitCode.OK, "guest", "maintenance", "on", "serviced", "--for", "2s");
        awaitAnswering("serviced", epoch);
        cluster.proveSafety();
    }

    private void add(String name, int port, String before, String more) throws IOException {
        Path served = Files.createDirectories(cluster.folder().resolve(name));
        String file = """
                name: %s
                command: [sh, -c, '%stouch %s/index.html; exec ${java} -Xmx32m -m jdk.httpserver -b ${address} -p ${port} -d %3$s']
                port: %d
                probe: {kind: http, path: /index.html, timeout: 5s}
                %s
                """.formatted(name, before, served, port, more);
        Path written = Files.writeString(cluster.folder().resolve(name + ".yaml"), file);
        cluster.holdfast(ExitCode.OK, "guest", "add", written.toString());
    }

    private long awaitAnswering(String name, long after) {
        cluster.await(
                name + " answers",
                PATIENCE,
                () -> GuestFindings.answers(guest(name))
                        && guest(name).lastWriter().epoch() > after);
        return guest(name).lastWriter().epoch();
    }

    private ProcessHandle process(String name) {
        String served = cluster.folder().resolve(name).toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").endsWith("-d " + served))
                .findFirst()
                .orElseThrow();
    }

    private GuestState guest(String name) {
        return cluster.state().orElseThrow().guests().get(name);
    }

    private List<Duration> retries() {
        return cluster.events(SupervisionEvent.RetryScheduled.class).stream()
                .map(SupervisionEvent.RetryScheduled::after)
                .toList();
    }
}
