package dev.holdfast.view.read;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.wire.PlainHttp;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;

/** Asks nodes for what they say of themselves. To be closed. */
public final class NodeHttp implements AutoCloseable {

    /** Above the metrics of a node with the most guests. */
    private static final int MOST_BYTES = 8 << 20;
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final HttpClient client = PlainHttp.client(ANSWER);

    /** What a node answered. */
    public record Answer(int status, String text) {}

    /** What the node's heartbeat answers, or its one process; empty if nothing answers there in time. */
    public Optional<Answer> get(String address, String path) {
        return get(address, Ports.HTTP, path);
    }

    /** As {@link #get(String, String)}, for what takes the node a while to find out. */
    public Optional<Answer> get(String address, String path, Duration within) {
        return get(address, Ports.HTTP, path, within);
    }

    /** Empty if nothing answers there in time. */
    public Optional<Answer> get(String address, int port, String path) {
        return get(address, port, path, ANSWER);
    }

    private Optional<Answer> get(String address, int port, String path, Duration within) {
        URI uri = URI.create("http://" + address + ":" + port + path);
        try {
            HttpRequest request = HttpRequest.newBuilder(uri).GET().timeout(within).build();
            var response = client.send(request, BodyHandlers.limiting(BodyHandlers.ofString(), MOST_BYTES));
            return Optional.of(new Answer(response.statusCode(), response.body().strip()));
        } catch (IOException noAnswer) {
            return Optional.empty();
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
