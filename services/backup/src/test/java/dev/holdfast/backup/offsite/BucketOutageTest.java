package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.remote.CopyLimits;
import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real MinIO behind a relay, which leads new connections to a failing server during an outage. */
@NullMarked
@Timeout(280)
class BucketOutageTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration HOUR = Duration.ofHours(1);

    private final CopyPlace direct = TestBucket.withLock().place("", HOUR);
    private final ServerSocket relay = new ServerSocket(0, 50, LOOPBACK);
    private final HttpServer failing = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger errors = new AtomicInteger();
    private volatile BooleanSupplier isDown = () -> false;

    @TempDir
    private Path scratch;

    BucketOutageTest() throws IOException {
        failing.createContext("/", this::fail);
        failing.start();
        Thread.ofVirtual().start(this::accept);
    }

    @AfterEach
    void end() throws IOException {
        relay.close();
        failing.stop(0);
        begin(() -> true);
    }

    @Test
    void aStalledUploadABusyServerAndABrokenDownloadAreTriedAgain() throws IOException {
        try (Bucket bucket = new Bucket(place(CopyLimits.DEFAULT.withLongRetries()))) {
            begin(() -> errors.get() < 2);
            String version = bucket.put("db/config", Content.of("whole"), null);
            begin(() -> errors.get() < 3);
            bucket.download(new Stored("db/config", version, 5, Instant.EPOCH, false), scratch.resolve("file"));

            assertThat(errors).hasValue(3);
            assertThat(scratch.resolve("file")).hasContent("whole");
        }
    }

    @Test
    @Tag("long")
    void oneMinuteOfErrorsDoesNotEndARun() throws Exception {
        CopiedTarget target = new CopiedTarget(scratch);
        AtomicBoolean hasBegun = new AtomicBoolean();

        Copying.Result result =
                target.copy(place(CopyLimits.DEFAULT.withLongRetries()), Instant.now(), (step, _, _) -> {
                    if (step.equals("copying db") && !hasBegun.getAndSet(true)) {
                        Instant end = Instant.now().plusSeconds(60);
                        begin(() -> Instant.now().isBefore(end));
                    }
                });

        assertThat(result.troubles()).isEmpty();
        assertThat(errors).hasValueGreaterThan(4);
        assertThat(target.warnings).anyMatch(warning -> warning.endsWith("Trying again."));
        assertThat(target.fetched(direct, Instant.MAX)).isEqualTo(target.files());
    }

    @Test
    @Tag("long")
    void locksAreExtendedAndRecordedBeforeAListingThatFails() throws Exception {
        CopiedTarget target = new CopiedTarget(scratch);
        CopyPlace place = place(new CopyLimits(100, 0, Duration.ZERO));
        target.copy(place);
        CopyPlace longer = new CopyPlace(
                place.address(),
                place.region(),
                place.accessKey(),
                place.secretKey(),
                null,
                HOUR.multipliedBy(5),
                place.limits());
        Instant now = Instant.now();

        Copying.Result result = target.copy(longer, now, (step, _, _) -> {
            if (step.equals("listing the copy")) {
                begin(() -> true);
            }
        });

        assertThat(result.copy()).isNull();
        try (Bucket bucket = new Bucket(direct)) {
            Path file =
                    target.state().resolve(Content.of(place.address()).sha256().substring(0, 16) + ".json");
            assertThat(CopyState.read(file).orElseThrow().inUse()).isNotEmpty().allSatisfy(kept -> {
                assertThat(Instant.ofEpochMilli(kept.lockedUntilMillis())).isAfter(now.plus(longer.keep()));
                assertThat(bucket.isLocked(kept.file().path(), kept.version(), now.plus(longer.keep())))
                        .isTrue();
            });
        }
    }

    @Test
    @Tag("long")
    void afterOneRequestHasGivenUpTheOthersAreNotRepeated() throws IOException {
        begin(() -> true);
        try (Bucket bucket = new Bucket(place(new CopyLimits(100, 0, Duration.ZERO)))) {
            assertThatThrownBy(() -> bucket.put("db/config", Content.of("x"), null))
                    .isInstanceOf(S3Failure.class);
            assertThat(errors).hasValue(4);
            assertThatThrownBy(() -> bucket.delete("db/config", "1")).hasMessageContaining("SlowDown");
            assertThat(errors).hasValue(5);
        }
    }

    private CopyPlace place(CopyLimits limits) {
        String address = direct.address().replaceFirst(":\\d+/", ":" + relay.getLocalPort() + "/");
        return new CopyPlace(address, direct.region(), direct.accessKey(), direct.secretKey(), null, HOUR, limits);
    }

    /** Cuts the open connections too. */
    private void begin(BooleanSupplier outage) {
        isDown = outage;
        sockets.forEach(BucketOutageTest::close);
    }

    /** In turn: a stalled upload, a busy server, and a connection that breaks. */
    private void fail(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        int turn = errors.getAndIncrement() % 3;
        exchange.getResponseHeaders().add("Connection", "close");
        if (turn < 2) {
            byte[] error = ("<Error><Code>" + (turn == 0 ? "RequestTimeout" : "SlowDown") + "</Code></Error>")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(turn == 0 ? 400 : 503, error.length);
            exchange.getResponseBody().write(error);
        } else if (exchange.getRequestMethod().equals("GET")) {
            exchange.sendResponseHeaders(200, 5);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
        }
        exchange.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = relay.accept();
                sockets.add(client);
                int port = isDown.getAsBoolean()
                        ? failing.getAddress().getPort()
                        : URI.create(direct.address()).getPort();
                Socket server = new Socket(LOOPBACK, port);
                Thread.ofVirtual().start(() -> pipe(client, server));
                Thread.ofVirtual().start(() -> pipe(server, client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void pipe(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException cut) {
            // The other direction has ended.
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException ignored) {
            // It is cut either way.
        }
    }
}
