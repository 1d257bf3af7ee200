package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.wire.PlainHttp;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.KnownBeats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Asks the other voters which beats they have filed ({@link BeatsFile}), whether or not their brokers serve. */
final class PeerBeats implements AutoCloseable {

    /** Where a node answers with its file. */
    static final String PATH = "/beats";

    private static final Duration ANSWER = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final HttpClient client = PlainHttp.client(ANSWER);

    PeerBeats(NodeConfig config) {
        this.config = config;
    }

    /** By node what it answered; those that did not are missing. A release that does not know the question knows nothing. */
    Map<String, KnownBeats> ask() {
        Map<String, CompletableFuture<Optional<KnownBeats>>> asked = new TreeMap<>();
        for (String other : config.cluster().voters()) {
            if (!other.equals(config.node())) {
                asked.put(other, ask(other));
            }
        }
        Map<String, KnownBeats> answers = new TreeMap<>();
        asked.forEach((other, answer) -> answer.join().ifPresent(beats -> answers.put(other, beats)));
        return answers;
    }

    /** If need be on the port of the quorum, which is open between machines in any case: a node that waits answers there. */
    private CompletableFuture<Optional<KnownBeats>> ask(String other) {
        return ask(other, Ports.HTTP).thenCompose(answer ->
                answer.isPresent() ? CompletableFuture.completedFuture(answer) : ask(other, Ports.CONTROLLER));
    }

    private CompletableFuture<Optional<KnownBeats>> ask(String other, int port) {
        URI uri = URI.create("http://" + config.cluster().hostOf(other) + ":" + port + PATH);
        return client.sendAsync(HttpRequest.newBuilder(uri).GET().timeout(ANSWER).build(), PlainHttp.shortText())
                .thenApply(PeerBeats::read)
                .exceptionally(noAnswer -> Optional.empty());
    }

    /**
     * Whether a broker or its controller listens somewhere, though nobody answers: as with a release before this one, or behind a
     * firewall. Relays take a connection for whoever is off, and end it at once.
     */
    boolean haveBrokers() {
        return config.cluster().voters().stream().filter(other -> !other.equals(config.node())).anyMatch(this::listens);
    }

    private boolean listens(String other) {
        try (Socket controller = new Socket()) {
            controller.connect(
                    new InetSocketAddress(config.cluster().hostOf(other), Ports.CONTROLLER), (int) ANSWER.toMillis());
            controller.setSoTimeout((int) ANSWER.toMillis());
            controller.getInputStream().read();
            return false;
        } catch (SocketTimeoutException silent) {
            return silent.getMessage() != null && silent.getMessage().startsWith("Read");
        } catch (IOException off) {
            return false;
        }
    }

    private static Optional<KnownBeats> read(HttpResponse<String> answer) {
        return switch (answer.statusCode()) {
            case 200 -> Optional.of(KnownBeats.parse(answer.body()));
            case 404 -> Optional.of(KnownBeats.NONE);
            default -> Optional.empty();
        };
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
