package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.node.endpoint.QuorumSecret;
import dev.holdfast.setup.local.Blueprint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each commit raises the 16 bits of a producer's epoch (KIP-890), so the decision maker gets another producer id twice a day.
 * Here the epochs are used up beforehand by fencing the producer, which raises them too.
 */
@Tag("release")
class ProducerEpochIT {

    private static final String GROUP = "holdfast-quorum";
    private static final int COMMITS_LEFT = 30;
    private static final int COMMITS_AFTER = 10;

    @Test
    void decisionsGoOnWhenTheEpochsOfTheirProducerAreUsedUp() throws Exception {
        try (TestCluster cluster = TestCluster.ofItsOwn("epochs", Blueprint.of(3, "default"), _ -> { })) {
            Admin admin = cluster.access().admin();
            cluster.await("all nodes could decide", Duration.ofMinutes(1), () -> transactionalIds(admin).size() == 3);
            // A producer is known to the brokers once it has had the task.
            List<String> used = admin.listTransactions().all().get().stream().map(TransactionListing::transactionalId).toList();
            List<String> standbys = transactionalIds(admin).stream().filter(id -> !used.contains(id)).toList();
            assertThat(standbys).as("beside %s", used).hasSize(2);
            standbys.parallelStream().forEach(id -> age(admin, id));
            List<Long> producers = standbys.stream().map(id -> describe(admin, id).producerId()).toList();

            pauseTheDecisionMaker(cluster);

            cluster.await("a standby has decided beyond its last epoch", Duration.ofMinutes(3), () -> standbys.stream()
                    .map(id -> describe(admin, id))
                    .anyMatch(now -> !producers.contains(now.producerId()) && now.producerEpoch() > COMMITS_AFTER));
            cluster.moveTo(cluster.owner().equals("a") ? "b" : "a");
            assertThat(cluster.events(NodeEvent.NodeLapsed.class)).isEmpty();
            cluster.proveNobodyFencedBut();
            cluster.proveSafety();
        }
    }

    /** As Kafka Streams names them: application, process, thread. */
    private static List<String> transactionalIds(Admin admin) {
        return admin.describeStreamsGroups(List.of(GROUP)).all().toCompletionStage().toCompletableFuture().join()
                .get(GROUP).members().stream().map(member -> GROUP + "-" + member.processId() + "-1").toList();
    }

    private static void age(Admin admin, String id) {
        short epoch = 0;
        while (epoch < Short.MAX_VALUE - COMMITS_LEFT) {
            epoch = admin.fenceProducers(List.of(id)).epochId(id).toCompletionStage().toCompletableFuture().join();
        }
    }

    private static TransactionDescription describe(Admin admin, String id) {
        return admin.describeTransactions(List.of(id)).description(id).toCompletionStage().toCompletableFuture().join();
    }

    private static void pauseTheDecisionMaker(TestCluster cluster) throws Exception {
        String deciding = cluster.machines().config().nodes().stream()
                .filter(node -> Compose.answer(cluster.httpOf(node), "/quorum").split("\t")[1].equals("true"))
                .findFirst()
                .orElseThrow();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest.Builder pause = HttpRequest.newBuilder(URI.create("http://" + cluster.httpOf(deciding) + "/quorum/pause"))
                    .POST(HttpRequest.BodyPublishers.noBody());
            assertThat(http.send(pause.build(), HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(401);
            pause.header(QuorumSecret.HEADER, QuorumSecret.header(new ClusterFolder(cluster.machines().data()).node(deciding)));
            assertThat(http.send(pause.build(), HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(200);
        }
    }
}
