package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.Blueprint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * One cluster with the shortest lease runs a program and a mirrored machine under load for at least an hour. Meanwhile it goes through
 * the long forms of {@link KafkaOutageIT} and {@link ServicesRestartIT}. No guest is touched, and no healthy node is fenced.
 */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(60 * 60)
class HourUnderLoadIT {
    private static final Duration LENGTH = Duration.ofHours(1);
    private static final Duration OUTAGE = Duration.ofMinutes(10);
    private static final int RESTARTS = 20;

    private final List<String> killed = new ArrayList<>();
    private TestCluster cluster;
    private Untouched guests;
    private Outages outages;
    private Restarts restarts;
    private long begunAt;

    @BeforeAll
    void start() {
        cluster = TestCluster.withDatabase(
                "hour", Duration.ofSeconds(10), RestartPolicy.DEFAULT, Blueprint.of(3, "rapid"));
        guests = Untouched.on(cluster);
        outages = new Outages(cluster);
        restarts = new Restarts(cluster);
        begunAt = System.nanoTime();
    }

    @BeforeEach
    void awaitProtection() {
        guests.awaitProtected();
        outages.awaitPromises();
    }

    @AfterEach
    void nothingIsLostAndNoHealthyNodeIsFenced() {
        cluster.healLinks();
        cluster.bringUp();
        guests.awaitProtected();
        guests.requireAllRows("this fault");
        assertThat(cluster.events(NodeLapsed.class)).isEmpty();
        assertThat(cluster.events(NodeFenced.class)).map(NodeFenced::node).isEqualTo(killed);
    }

    @AfterAll
    void stop() {
        try (TestCluster started = cluster;
                Untouched _ = guests) {
            if (started != null) {
                started.proveSafety();
            }
        }
    }

    @Test
    @Order(1)
    void theProcessesOfAllNodesAreKilled() {
        guests.besideThreeStartingNodes(() -> repeat("kill -9 on all nodes", _ -> restarts.kill(outages.nodes())));
    }

    @Test
    @Order(2)
    void theProcessOfOneNodeIsKilled() {
        repeat("kill -9 on one node", round -> restarts.kill(List.of(nodeOf(round))));
    }

    @Test
    @Order(3)
    void oneNodeIsReloaded() {
        repeat("a reload", round -> restarts.reload(nodeOf(round)));
    }

    @Test
    @Order(4)
    void noBrokerAnswersAndTheyReturnOneAfterTheOther() {
        String last = guests.machine().lastWriter().node();

        guests.stayUntouched("an outage of all brokers", () -> outages.stallAndReturnLast(last, OUTAGE));
    }

    @Test
    @Order(5)
    void noBrokerAnswersWhileOneNodeIsDead() {
        String dead = guests.freeOneNode();
        killed.add(dead);

        guests.stayUntouched("an outage of the brokers with one node dead", () -> outages.stallWithout(dead, OUTAGE));
    }

    @Test
    @Order(6)
    void theRestOfTheHourPassesWithoutAFault() {
        Duration rest = LENGTH.minusNanos(System.nanoTime() - begunAt);

        guests.stayUntouched("the rest of the hour", () -> Waiting.pause(rest.isNegative() ? Duration.ZERO : rest));
    }

    private String nodeOf(int round) {
        return outages.nodes().get(round % outages.nodes().size());
    }

    /** The machine's writes may wait, because its mirror goes through these processes. */
    private void repeat(String what, IntConsumer restart) {
        List<Incarnation> before = restarts.incarnations();
        List<Untouched.Silences> seen = new ArrayList<>();
        for (int round = 0; round < RESTARTS; round++) {
            int present = round;
            seen.add(guests.keepProcesses(what + ", round " + (round + 1), () -> {
                restart.accept(present);
                guests.awaitProtected();
            }));
        }
        System.out.printf(
                "%s, %d times: the program was silent for %s, the machine for %s%n",
                what,
                RESTARTS,
                medianAndMaximum(seen, Untouched.Silences::program),
                medianAndMaximum(seen, Untouched.Silences::machine));
        assertThat(restarts.incarnations()).isEqualTo(before);
        assertThat(seen)
                .map(Untouched.Silences::program)
                .allSatisfy(silence -> assertThat(silence).isLessThanOrEqualTo(Untouched.LONGEST_SILENCE));
    }

    private static String medianAndMaximum(
            List<Untouched.Silences> seen, Function<Untouched.Silences, Duration> guest) {
        List<Duration> sorted = seen.stream().map(guest).sorted().toList();
        return sorted.get(sorted.size() / 2).toMillis() + "/" + sorted.getLast().toMillis() + " ms";
    }
}
