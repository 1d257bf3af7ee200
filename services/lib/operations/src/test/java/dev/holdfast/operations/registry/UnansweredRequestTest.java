package dev.holdfast.operations.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A registry that carries a request out and does not answer, or answers with a page, as a real one was seen to do. */
class UnansweredRequestTest {

    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicInteger asked = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private HttpServer server;
    private volatile int silent;
    private volatile int lost;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            if (asked.incrementAndGet() <= silent) {
                await();
            }
            if (asked.get() <= lost) {
                byte[] page = "<html><body><h1>Resource not found</h1></body></html>".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(404, page.length);
                exchange.getResponseBody().write(page);
                exchange.close();
                return;
            }
            byte[] body = "{\"schema\":\"\\\"long\\\"\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/vnd.schemaregistry.v1+json");
            exchange.sendResponseHeaders(200, body.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
        });
        server.start();
        // The first answer of a JVM loads many classes, which would be taken for silence.
        try (RegistryClient first = new RegistryClient(url(), RegistryAccess.OPEN)) {
            first.schema(7);
        }
        asked.set(0);
    }

    @AfterEach
    void stop() {
        over.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void isAskedAgain() {
        silent = 2;
        assertThat(client().schema(7)).isEqualTo("\"long\"");
        assertThat(asked).hasValue(3);
    }

    @Test
    void isAskedAgainWhenAPageCameInsteadOfAnAnswer() {
        lost = 1;

        assertThat(new RegistryClient(url(), RegistryAccess.OPEN).schema(7)).isEqualTo("\"long\"");
        assertThat(asked).hasValue(2);
    }

    @Test
    void isNotAskedForEver() {
        silent = 99;
        RegistryClient client = client();
        assertThatThrownBy(() -> client.schema(7))
                .isInstanceOf(RegistryException.class).hasMessageContaining("cannot read schema 7: ");
        assertThat(asked).hasValue(3);
    }

    private RegistryClient client() {
        return new RegistryClient(url(), RegistryAccess.OPEN, Duration.ofMillis(300), Duration.ZERO);
    }

    private URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void await() {
        try {
            over.await();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
