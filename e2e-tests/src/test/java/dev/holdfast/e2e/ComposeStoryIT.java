package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The story of docs/compose.md, with a real Kafdrop in a real browser. Each test builds on the one before. */
@NullMarked
@Tag("release")
@NeedsDocker
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeStoryIT {
    private static final String UI = "http://localhost:9000";
    private static final String DECISIONS = UI + "/topic/cluster.events/allmessages";
    private static final String HEARTBEATS = UI + "/topic/node.heartbeats/allmessages";
    private static final Path FOLDER = Path.of("target/e2e/compose-story").toAbsolutePath();

    @BeforeAll
    void start() throws IOException {
        SharedMachines.end();
        Browser.orSkip();
        OutsidePrograms.orSkip();
        Files.createDirectories(FOLDER);
        if (System.getenv("HOLDFAST_KAFDROP_JAR") != null) {
            assertThat(Compose.run("infra/docker/images", "kafdrop").code()).isZero();
        }
        // Compose 1.29 lists the images of all profiles.
        List<String> missing = Compose.missing(Compose.images("demo").stream()
                .filter(image -> image.matches(".*(kafdrop|registry).*"))
                .toList());
        assumeTrue(
                missing.isEmpty(),
                () -> "these images are missing: " + String.join(", ", missing)
                        + ". Pull them, or run infra/ci/prepare and name the jar of Kafdrop in HOLDFAST_KAFDROP_JAR");

        Compose.Said started = Compose.run("infra/docker/up");

        assertThat(started.code()).isZero();
        assertThat(started.text()).contains(DECISIONS, HEARTBEATS, "https://localhost:8443", "docker kill holdfast-a");
    }

    @AfterAll
    void nothingIsLeft() {
        Compose.compose("--profile", "demo", "down", "--timeout", "0", "-v", "--remove-orphans");
    }

    @Test
    @Order(1)
    void aClientOnTheHostConnectsByLoopbackAndOnlyWithACertificate() {
        assertThat(shell("infra/docker/client > " + FOLDER + "/auditor.conf").code())
                .isZero();

        assertThat(kcat("auditor", "-L").text()).contains("127.0.0.1:29091", "127.0.0.1:29092", "127.0.0.1:29093");
        assertThat(kcat("auditor", "-C -e -q -t cluster.events -f '%h\\n'").text())
                .contains("ce_decisiontype=dev.holdfast.GuestDeclared");
        assertThat(shell("grep -v 'ssl.key\\|ssl.cert' " + FOLDER + "/auditor.conf > " + FOLDER + "/nobody.conf")
                        .code())
                .isZero();
        assertThat(kcat("nobody", "-L").code()).isNotZero();
        assertThat(Compose.run("docker", "ps", "--filter", "name=holdfast-", "--format", "{{.Ports}}")
                        .text()
                        .split("[,\\s]+"))
                .filteredOn(port -> port.contains("->"))
                .isNotEmpty()
                .allMatch(port -> port.startsWith("127.0.0.1:"));
    }

    @Test
    @Order(2)
    void theUiShowsTheFenceAndTheRestartAndTheDatabaseAnswersAgain(@TempDir Path profile) throws Exception {
        assertThat(load()).contains("answers on a");
        Compose.await(
                "the database is replicated",
                () -> Compose.cli("replicate", "now", "shop-db").code() == 0);

        assertThat(Compose.run("docker", "kill", "holdfast-a").code()).isZero();

        Compose.await("the database answers elsewhere", () -> load().matches("(?s).*answers on [bc], after .*"));
        Compose.await(
                "the feed has the recovery",
                () -> kcat("auditor", "-C -e -q -t cluster.feed").text().contains("dev.holdfast.GuestRecovered"));
        try (Browser browser = Browser.start(profile)) {
            Tab tab = browser.newTab();
            tab.resize(1280, 900, false);
            // The tests' browser resolves no names.
            tab.open(HEARTBEATS.replace("localhost", "127.0.0.1"));
            assertThat(tab.evaluate("document.body.innerText").asText())
                    .contains("dev.holdfast.Heartbeat", "\"sentAtNs\"");
            tab.open(DECISIONS.replace("localhost", "127.0.0.1"));
            assertThat(tab.evaluate("document.body.innerText").asText())
                    .containsPattern("(?s)dev.holdfast.NodeFenced.*a/1\\.\\d+ fenced: no heartbeat")
                    .containsPattern("shop-db: start on [bc]")
                    .containsPattern("shop-db recovered on [bc]");
            tab.evaluate("[...document.querySelectorAll('.message-detail')]"
                    + ".findLast(row => row.innerText.includes('dev.holdfast.NodeFenced')).scrollIntoView()");
            tab.photograph(FOLDER.resolve("kafdrop.png"));
        }
    }

    @Test
    @Order(3)
    void aProgramOnTheHostStopsTheDatabaseAndTheScriptBringsTheNodeBack() {
        assertThat(Compose.cli("security", "user", "add", "ci", "--program", "--role", "operate", "--guests", "shop-*")
                        .code())
                .isZero();
        assertThat(shell("infra/docker/client ci > " + FOLDER + "/ci.conf").code())
                .isZero();
        for (String request : List.of("RequestStop", "RequestStart")) {
            String json = "{\"request\":\"%s\",\"guest\":\"shop-db\",\"id\":\"%1$s\"}".formatted(request);
            assertThat(shell("echo '" + json + "' | kcat -F " + FOLDER + "/ci.conf -P -t requests.ci")
                            .code())
                    .isZero();
            Compose.await(
                    request + " is accepted",
                    () -> kcat("ci", "-C -e -q -t cluster.feed -o -20")
                            .text()
                            .contains("\"requestId\":\"" + request + "\",\"result\":\"accepted\""));
        }

        assertThat(Compose.run("infra/docker/up").code()).isZero();

        assertThat(Compose.cli("status").text()).contains("3 of 3 voters live");
        assertThat(Compose.cli("replay").text()).contains("0 mismatches");
    }

    private static String load() {
        return Compose.run("docker", "logs", "holdfast-load").text();
    }

    private static Compose.Said kcat(String user, String arguments) {
        return shell("kcat -F " + FOLDER + "/" + user + ".conf " + arguments);
    }

    private static Compose.Said shell(String line) {
        return Compose.run("sh", "-c", line);
    }
}
