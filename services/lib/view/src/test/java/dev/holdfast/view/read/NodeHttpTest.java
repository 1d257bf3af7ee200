package dev.holdfast.view.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.cluster.wire.PlainHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class NodeHttpTest {

    @Test
    void theClientDoesNotUseTheDefaultTlsContext() throws NoSuchAlgorithmException {
        try (HttpClient client = PlainHttp.client(Duration.ofSeconds(1))) {
            assertThat(client.sslContext()).isNotSameAs(SSLContext.getDefault());
        }
    }

    @Test
    void anAnswerComesWithItsStatusAndText() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/ready", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody().write("starting\n".getBytes(UTF_8));
            }
        });
        node.start();
        try (NodeHttp http = new NodeHttp()) {
            assertThat(http.get("127.0.0.1", node.getAddress().getPort(), "/ready"))
                    .contains(new NodeHttp.Answer(503, "starting"));
        } finally {
            node.stop(0);
        }
    }
}
