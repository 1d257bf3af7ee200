package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent.RecordRefused;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Bytes that are none of ours, on every topic, under load: they are put aside and change nothing else. Only LostMachineIT follows
 * on its nodes, because these bytes stay on their log.
 */
@Order(98)
@Tag("long")
class ForeignBytesIT {

    private static final int PER_TOPIC = 20;

    @Test
    void garbageOnEveryTopicIsPutAsideAndNothingElseHappens() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("foreign-bytes", Duration.ofSeconds(3))) {
            String owner = cluster.owner();
            cluster.beginLoad();
            int starts = cluster.events(StartGuest.class).size();

            Random random = new Random(42);
            for (int i = 0; i < PER_TOPIC; i++) {
                for (Topic topic : TopicCatalogue.ALL) {
                    byte[] bytes = new byte[random.nextInt(200)];
                    random.nextBytes(bytes);
                    // Every tenth has no value at all.
                    cluster.access().producer()
                            .send(new ProducerRecord<>(topic.name(), 0, "garbage".getBytes(), i % 10 == 0 ? null : bytes))
                            .get();
                }
            }
            PackedRecords.awaitRefused(cluster, PackedRecords.send(cluster, TopicCatalogue.OPERATOR_COMMANDS, "gzip", 2));

            cluster.await("the decision maker has read past the garbage", Duration.ofSeconds(30),
                    () -> cluster.ask(new OperatorCommand.RequestStart(cluster.database())).accepted());

            assertThat(cluster.runner()).contains(owner);
            assertThat(cluster.events(StartGuest.class)).hasSize(starts);
            assertThat(cluster.state().map(ClusterState::frozen)).as("frozen").isEmpty();
            assertThat(cluster.load().check(Duration.ofSeconds(60)).rowsLost()).as("rows lost").isZero();
            aReportThatNobodyAskedForChangesNothing(cluster, owner);
            cluster.proveNobodyFencedBut();
            aNodeThatReadsThatItIsFencedEndsItsGuestsAndJoinsAnew(cluster, owner);
            cluster.proveSafety();
        }
    }

    private static void aReportThatNobodyAskedForChangesNothing(TestCluster cluster, String owner) throws Exception {
        FenceReport report = new FenceReport(owner, incarnation(cluster, owner), true, "somebody", "off");
        cluster.access().producer()
                .send(cluster.access().encoder().record(TopicCatalogue.FENCE_REPORTS, owner, report)).get();

        cluster.await("the report is refused", Duration.ofSeconds(30), () -> cluster.events(RecordRefused.class).stream()
                .anyMatch(refused -> refused.reason().equals("nobody asked somebody to cut the power of " + owner)));
        assertThat(cluster.runner()).contains(owner);
    }

    /** By a decision that nobody took: what a false proof would come to. */
    private static void aNodeThatReadsThatItIsFencedEndsItsGuestsAndJoinsAnew(TestCluster cluster, String owner)
            throws Exception {
        long epoch = cluster.epoch();
        Incarnation fenced = incarnation(cluster, owner);
        Decision forged = new Decision(0, new Cause(Rule.POWER_OFF, new Position("fence.reports", 0), 0, List.of()),
                new NodeFenced(owner, fenced, "forged"));
        cluster.access().producer()
                .send(cluster.access().encoder().record(TopicCatalogue.CLUSTER_EVENTS, owner, forged)).get();

        cluster.awaitAnsweringAgain(epoch);
        cluster.await(owner + " joins anew", Duration.ofSeconds(90),
                () -> cluster.state().filter(state -> state.node(owner).incarnation().isNewerThan(fenced)).isPresent());
    }

    private static Incarnation incarnation(TestCluster cluster, String node) {
        return cluster.state().orElseThrow().node(node).incarnation();
    }
}
