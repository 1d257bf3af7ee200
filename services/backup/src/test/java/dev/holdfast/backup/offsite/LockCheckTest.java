package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers that take locks and do not hold them. {@code BucketCopyTest} has one that does. */
class LockCheckTest {

    private final AtomicInteger locks = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({
        "501, 501, 403, does not extend a lock",
        "200, 200, 403, lets a lock be shortened",
        "200, 403, 204, lets a locked file be deleted",
        "200, 403, 403, does not keep a locked file"
    })
    void aBucketThatDoesNotHoldItsLocksFails(int longer, int shorter, int deletion, String told) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            int ofLock =
                    exchange.getRequestURI().getQuery() == null ? 200 : locks.getAndIncrement() == 0 ? longer : shorter;
            exchange.sendResponseHeaders(
                    Map.of("PUT", ofLock, "DELETE", deletion, "GET", 404).get(exchange.getRequestMethod()), -1);
            exchange.close();
        });
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/bucket";
        try (Bucket bucket =
                new Bucket(new CopyPlace(address, "us-east-1", "key", "secret", null, Duration.ofDays(1)))) {
            LockCheck check = LockCheck.of(bucket, Instant.EPOCH);

            assertThat(check.isLocked()).isFalse();
            assertThat(check.trouble()).contains(told);
        } finally {
            server.stop(0);
        }
    }
}
