package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.remote.CopyLimits;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bucket or a backup target whose answer never ends. */
@NullMarked
@Timeout(50)
class EndlessAnswerTest {

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final String address = "http://127.0.0.1:" + server.getLocalPort() + "/backups";

    EndlessAnswerTest() throws IOException {}

    @AfterEach
    void end() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"200, 1048576", "403, 65536"})
    void aListOrAnErrorOfABucketEndsAtItsLimit(int status, int limit) throws IOException {
        serve("HTTP/1.1 " + status + " X||<ListVersionsResult>", "<a/>");
        try (Bucket bucket = bucket()) {
            assertThatThrownBy(() -> bucket.scan("", _ -> {})).hasMessageContaining("limit of " + limit + " bytes");
        }
    }

    @Test
    void aFileEndsAtItsListedSize() throws IOException {
        serve("HTTP/1.1 200 OK||", "x");
        try (Bucket bucket = bucket()) {
            assertThatThrownBy(() -> bucket.sha256(new Stored("db/config", "1", 155, Instant.EPOCH, false)))
                    .hasMessageContaining("limit of 155 bytes");
        }
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"a, line length", "a: b|, header count"})
    void theHeadersOfABucketEndAtTheirLimit(String repeated, String told) throws IOException {
        serve("HTTP/1.1 200 OK|", repeated);
        try (Bucket bucket = bucket()) {
            assertThatThrownBy(() -> bucket.scan("", _ -> {})).hasMessageContaining(told);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 200 OK|, a, line length",
        "HTTP/1.1 200 OK|, a: b|, header count",
        "HTTP/1.1 200 OK|Transfer-Encoding: chunked||, 1, line length",
        "HTTP/1.1 200 OK||, a, limit of 65536 bytes",
        "HTTP/1.1 302 Found|Location: /elsewhere||, a, HTTP 302"
    })
    void anAnswerOfATargetEndsAtItsLimit(String start, String repeated, String told) {
        serve(start, repeated);
        Target target = new Target("vault", "rest:" + address, "test-only", null, 0);

        assertThatThrownBy(() -> TargetStore.of(target).read("db/config")).hasMessageContaining(told);
    }

    private Bucket bucket() throws IOException {
        return new Bucket(new CopyPlace(
                address, "us-east-1", "key", "secret", null, Duration.ZERO, new CopyLimits(10, 0, Duration.ZERO)));
    }

    /** A bar stands for the end of a line. */
    private void serve(String start, String repeated) {
        byte[] more = repeated.replace("|", "\r\n").repeat(1_000).getBytes(StandardCharsets.US_ASCII);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket client = server.accept()) {
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                            .lines()
                            .anyMatch(String::isEmpty);
                    OutputStream out = client.getOutputStream();
                    out.write(start.replace("|", "\r\n").getBytes(StandardCharsets.US_ASCII));
                    while (!server.isClosed()) {
                        out.write(more);
                    }
                } catch (IOException left) {
                    // The client has had enough.
                }
            }
        });
    }
}
