package dev.holdfast.view.read;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Asks nodes for what they say of themselves. To be closed. */
public final class NodeHttp implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final HttpClient client = plainClient();

    /** What a node answered. */
    public record Answer(int status, String text) {}

    /** Nodes answer without TLS. The default TLS context would read every certificate of the Java runtime's trust store. */
    static HttpClient plainClient() {
        try {
            SSLContext trustingNobody = SSLContext.getInstance("TLS");
            trustingNobody.init(new KeyManager[0], new TrustManager[0], null);
            return HttpClient.newBuilder().connectTimeout(ANSWER).sslContext(trustingNobody).build();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has TLS", impossible);
        }
    }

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
            var response = client.send(request, BodyHandlers.ofString());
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
