package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Without a majority nothing may run, and everything comes back by itself once there is one. */
@Order(20)
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class MajorityLostIT {

    private static final Duration GUARD = Duration.ofSeconds(30);
    private static final Duration STALL = Duration.ofSeconds(20);

    private TestCluster cluster;

    @BeforeAll
    void start() {
        cluster = TestCluster.withDatabase("majority", Duration.ofSeconds(3));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theLastOfThreeStopsItsGuestAndTheDatabaseComesBackWithTheOthers() {
        String owner = cluster.owner();
        long before = cluster.epoch();
        String[] others = cluster.processes().config().nodes().stream()
                .filter(node -> !node.equals(owner))
                .toArray(String[]::new);

        cluster.await("the owner is ready", GUARD, () -> ask(owner, "/ready").statusCode() == 200);
        assertThat(measured(owner, "holdfast_quorate")).isEqualTo(1);
        assertThat(measured(owner, "holdfast_lease_margin_seconds")).isPositive();

        cluster.kill(others);
        cluster.await("nothing runs on the last node", GUARD, () -> cluster.guestProcesses(owner).isEmpty());
        whoLostItsLeaseIsNotReadyAndNeedsNoRestart(owner);
        List.of(others).forEach(cluster::start);

        settled(before);
        cluster.await("the owner is ready again", GUARD, () -> ask(owner, "/ready").statusCode() == 200);
        assertThat(cluster.guest().orElseThrow().lastWriter().node())
                .as("the newest data is where it ran last, and nothing was promoted")
                .isEqualTo(owner);
    }

    @Test
    void aCutOfAllPathsStopsEverythingAndEverythingComesBackWithoutHandsAndWithoutLoss() throws Exception {
        String owner = cluster.owner();
        long before = cluster.epoch();
        cluster.beginLoad();
        long stalledAt = System.nanoTime();

        cluster.cutAll();
        cluster.await("nothing runs while the log stands still", GUARD, () -> cluster.guestProcesses(owner).isEmpty());
        Thread.sleep(STALL.minusNanos(System.nanoTime() - stalledAt));
        assertThat(cluster.processes().config().nodes()).as("who runs the guest without a majority")
                .allMatch(node -> cluster.guestProcesses(node).isEmpty());
        cluster.healLinks();

        settled(before);
        assertThat(cluster.load().checkAfter(stalledAt, Duration.ofSeconds(60)).rowsLost()).as("rows lost").isZero();
        cluster.load().close();
    }

    private void whoLostItsLeaseIsNotReadyAndNeedsNoRestart(String node) {
        // The guard kills first and tells the services afterwards. The lease by the log and the promises end in either order.
        cluster.await(node + " knows of its lapse", GUARD, () -> measured(node, "holdfast_lease_margin_seconds") == 0
                && measured(node, "holdfast_guard_margin_seconds") == 0);
        HttpResponse<String> ready = ask(node, "/ready");
        assertThat(ready.statusCode()).isEqualTo(503);
        assertThat(ready.body()).contains(node + " is not ready: it holds no lease");
        assertThat(ask(node, "/live").statusCode()).isEqualTo(200);
        assertThat(measured(node, "holdfast_quorate")).isZero();
        assertThat(measured(node, "holdfast_on_promises")).isZero();
    }

    private HttpResponse<String> ask(String node, String path) {
        String address = cluster.processes().config().addressOf(node);
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":" + Ports.HTTP + path))
                    .timeout(Duration.ofSeconds(10))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** What the node says of itself under that name. */
    private double measured(String node, String metric) {
        return ask(node, "/metrics").body().lines()
                .filter(line -> line.startsWith(metric + "{"))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .mapToDouble(Double::parseDouble)
                .findFirst()
                .orElseThrow(() -> new AssertionError(node + " does not serve " + metric));
    }

    private void settled(long before) {
        cluster.awaitAnsweringAgain(before);
        cluster.awaitCalm();
        cluster.proveSafety();
    }
}
