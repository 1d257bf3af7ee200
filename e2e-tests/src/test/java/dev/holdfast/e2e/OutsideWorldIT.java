package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.TopicTail;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a cluster is told of the world outside: the time of day of a backup, and a registry whose URL has a login. */
@Order(111)
@Tag("release")
class OutsideWorldIT {

    private static final String GUEST = "nightly";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static HttpServer registry;
    private static TestCluster cluster;

    @BeforeAll
    static void makeACluster() throws IOException {
        Map<String, Integer> known = new HashMap<>();
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            String asked = exchange.getRequestURI()
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] answer = ("{\"id\":" + known.computeIfAbsent(asked, _ -> known.size() + 1) + "}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        registry.start();
        URI url =
                URI.create("http://me:sesame@127.0.0.1:" + registry.getAddress().getPort());
        cluster = TestCluster.withRegistry(GUEST, Duration.ofSeconds(3), url);
        cluster.keepFromOthers();
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
        registry.stop(0);
    }

    @Test
    void thePasswordOfTheRegistryIsInNoTopicAndNoOutput() {
        for (Topic topic : TopicCatalogue.ALL) {
            try (TopicTail tail = cluster.access().tail(topic).fromBeginning()) {
                tail.valuesToEnd()
                        .forEachRemaining(
                                value -> assertThat(value == null ? "" : new String(value, StandardCharsets.ISO_8859_1))
                                        .doesNotContain("sesame"));
            }
        }
        assertThat(cluster.holdfast(0, "schemas", "register", "-o", "json"))
                .contains("http://127.0.0.1:")
                .doesNotContain("sesame");
        assertThat(cluster.holdfast("up", "--registry-url", "http://127.0.0.1:1")
                        .text())
                .contains("was made with")
                .doesNotContain("sesame");
    }

    @Test
    void aBackupIsMadeAtItsTimeOfDayAlthoughOneWasAskedForBefore() throws IOException {
        Path vault = Files.createDirectory(cluster.folder().resolve("vault"));
        Path file = Files.writeString(
                cluster.folder().resolve("vault.yaml"), "address: " + vault + "\npassword: only-for-this-test\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        cluster.holdfast(0, "backup", "target", "set", file.toString());
        cluster.holdfast(0, "guest", "set", GUEST, "backup.to=vault", "backup.prove=none");
        cluster.holdfast(0, "backup", "now", GUEST);
        Instant time = Instant.now().plusSeconds(75).truncatedTo(ChronoUnit.MINUTES);
        String at = time.atZone(ZoneId.of("Asia/Kolkata")).toLocalTime().toString();

        cluster.holdfast(0, "guest", "set", GUEST, "backup.at=" + at, "backup.zone=Asia/Kolkata");

        assertThat(cluster.holdfast("status").text()).contains(at + " Asia/Kolkata");
        int before = backups().recent().size();
        cluster.await(
                "the next backup is made", PATIENCE, () -> backups().recent().size() > before);
        BackupFiled filed = cluster.events(BackupFiled.class).getLast();
        assertThat(filed.commandId()).isNull();
        assertThat(filed.backup().at()).isAfter(time);
        cluster.proveSafety();
    }

    private static Backups backups() {
        return cluster.guest().orElseThrow().backups();
    }
}
