package dev.holdfast.cluster.release;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.wire.PlainHttp;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks running nodes for their versions. A release that reports none is recognized by the schemas that it knows. */
public final class NodeVersions {

    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final HttpClient client;
    private final String clusterId;

    private NodeVersions(HttpClient client, String clusterId) {
        this.client = client;
        this.clusterId = clusterId;
    }

    /** Asks all at once. Left out: a node that does not answer or still starts, and one that names another cluster. */
    public static Map<String, VersionReport> ask(ClusterConfig config, List<String> nodes) {
        return ask(config.clusterId(), nodes, node -> config.addressOf(node) + ":" + Ports.HTTP);
    }

    static Map<String, VersionReport> ask(String clusterId, List<String> nodes, Function<String, String> hostAndPort) {
        if (nodes.isEmpty()) {
            return Map.of();
        }
        HttpClient client = PlainHttp.client(ANSWER);
        try {
            NodeVersions versions = new NodeVersions(client, clusterId);
            Map<String, CompletableFuture<Optional<VersionReport>>> asked = new TreeMap<>();
            nodes.forEach(node -> asked.put(
                    node,
                    CompletableFuture.supplyAsync(
                                    () -> versions.of(hostAndPort.apply(node)), Thread::startVirtualThread)
                            .exceptionally(_ -> Optional.empty())));
            Map<String, VersionReport> reports = new TreeMap<>();
            asked.forEach((node, answer) -> answer.join().ifPresent(report -> reports.put(node, report)));
            return reports;
        } finally {
            client.shutdownNow();
        }
    }

    private Optional<VersionReport> of(String node) {
        HttpResponse<String> answer = get(node, VersionReport.PATH);
        return switch (answer.statusCode()) {
            case OK ->
                VersionReport.parse(answer.body())
                        .filter(report -> report.clusterId().equals(clusterId));
            case NOT_FOUND -> bySchemas(node);
            default -> Optional.empty();
        };
    }

    private Optional<VersionReport> bySchemas(String node) {
        for (Releases.Unnumbered release : Releases.UNNUMBERED) {
            int status = get(node, "/schemas/ids/" + release.schemaId()).statusCode();
            if (status == OK) {
                return Optional.of(new VersionReport(
                        release.version(), Releases.UNNUMBERED.getLast().version(), clusterId, List.of()));
            }
            if (status != NOT_FOUND) {
                break;
            }
        }
        return Optional.empty();
    }

    private HttpResponse<String> get(String node, String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + node + path)).build();
        return client.sendAsync(request, PlainHttp.shortText())
                .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
