package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.event.ClusterEvent.RecordRefused;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.lab.evidence.DoubleRunChecker;
import dev.holdfast.lab.load.Gap;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.node.endpoint.QuorumSecret;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.TopicTail;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster goes over to the next release, node by node, while its database is written to. That release has other schemas of
 * beats, reports, state and journal; the decision maker goes there and back before all nodes have it.
 */
@Order(99)
@Tag("release")
class RollingUpgradeIT {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final Duration SOON = Duration.ofSeconds(60);
    /** A machine that runs three nodes and starts one keeps a client waiting; a guest that starts takes longer. */
    private static final Duration BUSY = Duration.ofSeconds(2);

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void allNodesGoOverToTheNextReleaseUnderLoadAndNobodyIsFencedAndNothingIsLost() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("upgrade", Duration.ofSeconds(3))) {
            cluster.keepFromOthers();
            Instant begun = Instant.now();
            Path data = cluster.machines().data();
            NextRelease next = NextRelease.in(cluster.folder().resolve("next"));
            int recovered = cluster.events(GuestRecovered.class).size();
            cluster.beginLoad();

            upgrade(cluster, next, "a");
            decideOn(cluster, "a");
            assertThat(next.holdfast(ExitCode.FAILED, data, "schemas", "register")).contains("node b runs an older release");
            upgrade(cluster, next, "b");
            decideOn(cluster, "c");
            upgrade(cluster, next, "c");

            cluster.awaitReplicated();
            cluster.proveNobodyFencedBut();
            assertThat(cluster.events(RecordRefused.class)).as("records that a node could not read").isEmpty();
            List<Long> outages = cluster.events(GuestRecovered.class).stream()
                    .skip(recovered)
                    .map(each -> each.outage().toMillis())
                    .toList();
            // This release still reads all of it, and decides the same.
            cluster.proveSafety();

            assertThat(next.holdfast(ExitCode.OK, data, "schemas", "register")).contains("are in force now");
            long movedAt = System.nanoTime();
            next.holdfast(ExitCode.OK, data, "guest", "switchover", cluster.database());
            cluster.await("clients reach the database where it moved to", SOON,
                    () -> cluster.load().gapOf(movedAt).filter(Gap::ended).isPresent());
            cluster.await("everybody writes with the next release's schemas", SOON, () -> Stream.of(
                            TopicCatalogue.NODE_HEARTBEATS, TopicCatalogue.GUEST_REPORTS, TopicCatalogue.CLUSTER_STATE,
                            TopicCatalogue.AUDIT_JOURNAL)
                    .allMatch(topic -> hasUnknown(cluster, topic)));

            LoadReport report = cluster.load().check(SOON);
            assertThat(report.rowsLost()).as("rows lost").isZero();
            assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();
            System.out.printf("rolling upgrade: switchoverMs %s, %d rows, longest time without an answer %d ms%n",
                    outages, report.rowsAcknowledged(), report.longestGap().orElseThrow().length().toMillis());
            cluster.load().close();

            assertThat(DoubleRunChecker.check(cluster.machines().evidence()).findings()).as("double runs").isEmpty();
            next.holdfast(ExitCode.OK, data, "replay");
            next.holdfast(ExitCode.OK, data, "audit");
            assertThat(next.holdfast(ExitCode.OK, data, "events", "--since", begun.toString())).doesNotContain("fenced:");
            // Who was not upgraded says so.
            assertThat(cluster.holdfast(ExitCode.FAILED, "status")).contains("older than the cluster's");
        }
    }

    /** As docs/upgrades.md says. */
    private static void upgrade(TestCluster cluster, NextRelease next, String node) throws Exception {
        cluster.awaitReplicated();
        assertThat(cluster.ask(new OperatorCommand.ShutdownNode(node, ShutdownPolicy.MIGRATE, true)).accepted())
                .as("the shutdown of " + node).isTrue();
        cluster.await(node + " has no guest", SOON,
                () -> cluster.runner().filter(runner -> !runner.equals(node)).isPresent());
        cluster.await("clients reach the database", SOON, cluster.load()::answering);
        long epoch = cluster.epoch();
        long stoppedAt = System.nanoTime();
        cluster.processes().stopNode(node, SOON);
        next.holdfast(ExitCode.OK, cluster.machines().data(), "node", "start", node);
        cluster.awaitLive(node);
        assertThat(cluster.epoch()).as("the run of a guest that was elsewhere").isEqualTo(epoch);
        assertThat(cluster.load().gapOf(stoppedAt).map(Gap::length).orElse(Duration.ZERO))
                .as("the longest time without an answer of a guest that was elsewhere").isLessThan(BUSY);
    }

    /** Has the decision maker's task move to that node, with the state that another release has written. */
    private void decideOn(TestCluster cluster, String node) throws IOException, InterruptedException {
        List<String> others = cluster.machines().config().nodes().stream().filter(other -> !other.equals(node)).toList();
        for (String other : others) {
            ask(cluster, other, "/pause", "POST");
        }
        cluster.await(node + " decides", SOON, () -> decides(cluster, node));
        for (String other : others) {
            ask(cluster, other, "/resume", "POST");
        }
    }

    private boolean decides(TestCluster cluster, String node) {
        try {
            return ask(cluster, node, "", "GET").split("\t", -1)[1].equals("true");
        } catch (IOException noAnswer) {
            return false;
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    private String ask(TestCluster cluster, String node, String what, String method) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + cluster.machines().config().addressOf(node) + ":" + Ports.HTTP + "/quorum" + what);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header(QuorumSecret.HEADER, QuorumSecret.header(new ClusterFolder(cluster.machines().data()).node(node)))
                .method(method, BodyPublishers.noBody())
                .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }

    /** Whether a value on that topic has a schema that this release does not know. */
    private static boolean hasUnknown(TestCluster cluster, Topic topic) {
        Set<Integer> ids = new TreeSet<>();
        try (TopicTail tail = cluster.access().tail(topic).fromBeginning()) {
            for (Iterator<byte[]> values = tail.valuesToEnd(); values.hasNext(); ) {
                byte[] value = values.next();
                if (value != null) {
                    ids.add(ByteBuffer.wrap(value).getInt(1));
                }
            }
        }
        return ids.stream().anyMatch(id -> CATALOGUE.byId(id).isEmpty());
    }
}
