package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.read.MissingVoters;
import dev.holdfast.view.read.NodeHttp;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Waits for starting nodes without a Kafka client. Its TLS handshakes would take the processor from them while guests
 * wait. Each wait just ends when it takes too long: what asks the log afterwards says what is missing.
 */
final class StartingNodes {

    private static final Duration LONGEST = Duration.ofSeconds(45);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final ClusterConfig cluster;
    private final Duration patience;

    StartingNodes(ClusterConfig cluster, Duration within) {
        this.cluster = cluster;
        this.patience = Collections.min(List.of(LONGEST, within.dividedBy(4)));
    }

    /** Until one broker takes connections, which it does once a majority of controllers is there. */
    void awaitBrokers() {
        Waiting.until(
                () -> cluster.voters().stream()
                        .anyMatch(voter -> MissingVoters.answers(cluster.addressOf(voter), Ports.BROKER)),
                patience,
                BETWEEN_LOOKS);
    }

    void awaitLeases() {
        try (NodeHttp http = new NodeHttp()) {
            Waiting.until(
                    () -> cluster.nodes().stream().allMatch(node -> holdsLease(http, node)), patience, BETWEEN_LOOKS);
        }
    }

    private boolean holdsLease(NodeHttp http, String node) {
        return http.get(cluster.addressOf(node), "/health")
                .filter(answer -> answer.status() == HttpURLConnection.HTTP_OK)
                .isPresent();
    }
}
