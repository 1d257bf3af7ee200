package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.VolumeSetAside;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole cluster loses power; its nodes return one after the other, the one with the newest data last. */
@Order(20)
@Tag("long")
class ColdStartIT {

    private static final Duration UP = Duration.ofSeconds(90);

    @Test
    void theNewestDataWinsWhicheverNodeReturnsLastAndNothingIsSetAsideWrongly() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("cold", Duration.ofSeconds(3))) {
            cluster.beginLoad();
            String owner = cluster.owner();
            long before = cluster.epoch();
            List<String> order = new ArrayList<>(cluster.processes().config().nodes());
            order.remove(owner);
            order.add(owner);
            long pulledAt = System.nanoTime();

            cluster.kill(order.toArray(String[]::new));
            cluster.start(order.get(0));
            String alone = cluster.processes().config().addressOf(order.get(0));
            cluster.await("the first looks for the others, alone", UP, () -> isUp(alone));
            cluster.start(order.get(1));
            cluster.await("the two decide without the third, and wait for its data", UP, () -> cluster.guest()
                    .map(GuestState::waiting)
                    .filter(waiting -> waiting.reason().contains("its newest volume is on " + owner))
                    .isPresent());
            assertThat(cluster.holdfast(ExitCode.OK, "status"))
                    .contains("COLD START: waiting for " + owner, "./holdfast guest accept-loss");
            cluster.start(owner);

            cluster.awaitAnsweringAgain(before);
            cluster.awaitLive("a", "b", "c");
            assertThat(cluster.runner()).as("where the newest data is").contains(owner);
            LoadReport report = cluster.load().checkAfter(pulledAt, Duration.ofSeconds(60));
            assertThat(report.rowsLost()).as("rows lost").isZero();
            assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();
            assertThat(cluster.events(PromoteReplica.class)).as("promotions").isEmpty();
            assertThat(cluster.events(VolumeSetAside.class)).as("set aside").isEmpty();
            cluster.awaitReplicated();
            cluster.proveSafety();
        }
    }

    @Test
    void aGuestWhoseDataIsOnOneOfTwoAnswersWithoutTheThird() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("two", Duration.ofSeconds(3))) {
            cluster.beginLoad();
            String owner = cluster.owner();
            long before = cluster.epoch();
            List<String> others = new ArrayList<>(cluster.processes().config().nodes());
            others.remove(owner);
            long pulledAt = System.nanoTime();

            cluster.kill(cluster.processes().config().nodes().toArray(String[]::new));
            cluster.start(others.getFirst());
            cluster.start(owner);

            cluster.await("it answers where it was", Duration.ofSeconds(60), () -> cluster.runner()
                    .filter(owner::equals).isPresent() && cluster.epoch() > before);
            assertThat(cluster.load().checkAfter(pulledAt, Duration.ofSeconds(60)).rowsLost()).as("rows lost").isZero();
            assertThat(cluster.json(ExitCode.OK, "receipt", cluster.database()).getLast().get("silentMs").asLong())
                    .as("the outage includes the time in which all were off")
                    .isCloseTo(cluster.load().gapOf(pulledAt).orElseThrow().length().toMillis(), withinPercentage(25));
            cluster.start(others.getLast());
            cluster.awaitLive("a", "b", "c");
            cluster.awaitReplicated();
            cluster.proveSafety();
        }
    }

    private static boolean isUp(String address) {
        try (Socket node = new Socket(address, Ports.HTTP)) {
            return node.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
