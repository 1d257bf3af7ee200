package dev.holdfast.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.schemas.SchemaCatalogue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeVersionsTest {

    private record Answer(int status, String text) {}

    private final Map<String, Answer> answers = new HashMap<>();
    private HttpServer node;

    @BeforeEach
    void listen() throws IOException {
        node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", exchange -> {
            Answer answer = answers.getOrDefault(exchange.getRequestURI().getPath(), new Answer(404, "not found"));
            byte[] body = answer.text().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    @Test
    void aReportIsReadAlsoWithLinesOfALaterRelease() {
        VersionReport report = VersionReport.own("ours", List.of(7, 8));
        answers.put("/version", new Answer(200, report.text() + "later=yes\n"));

        assertThat(ask()).contains(report);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "version=0.4.0\noldestPeer=0.1\nclusterId=theirs",
                "version=0.4 <b>\noldestPeer=0.1\nclusterId=ours",
                "version=0.4.0\noldestPeer=0.1\nclusterId=ours\nschemas=x",
                "<html>"
            })
    void whatIsNoReportOfThisClusterIsLeftOut(String text) {
        answers.put("/version", new Answer(200, text));

        assertThat(ask()).isEmpty();
    }

    /** The numbers are the newest versions of three subjects in each release. */
    @ParameterizedTest
    @CsvSource({"0.1, 1, 1, 1", "0.2, 1, 3, 1", "0.3, 1, 3, 2"})
    void aReleaseWithoutAReportIsRecognizedByItsSchemas(String release, int letters, int fences, int replicas) {
        knows("dead.letters-value", letters);
        knows("fence.reports-value", fences);
        knows("replica.commands-value", replicas);

        assertThat(ask().map(report -> report.version().toString())).contains(release);
    }

    @Test
    void anErrorIsNotTakenForAnOlderRelease() {
        knows("dead.letters-value", 1);
        answers.put("/schemas/ids/" + Releases.UNNUMBERED.getFirst().schemaId(), new Answer(500, "busy"));
        assertThat(ask()).isEmpty();

        knows("replica.commands-value", 2);
        answers.put("/version", new Answer(503, "a cannot start yet"));
        assertThat(ask()).isEmpty();
    }

    @Test
    void aNodeThatIsOffIsLeftOut() {
        node.stop(0);

        assertThat(ask()).isEmpty();
    }

    private void knows(String subject, int versions) {
        SchemaCatalogue.load()
                .versions(subject)
                .subList(0, versions)
                .forEach(schema -> answers.put("/schemas/ids/" + schema.id(), new Answer(200, "{}")));
    }

    private Optional<VersionReport> ask() {
        String address = "127.0.0.1:" + node.getAddress().getPort();
        return Optional.ofNullable(
                NodeVersions.ask("ours", List.of("a"), _ -> address).get("a"));
    }
}
