package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.read.NodeHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** What status, doctor, the console, monitors and alerts say while guests run on promises. */
@Order(21)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PromisesSeenIT {

    private static final String GUEST = "ward-db";
    private static final String ROW = "#row-guest-" + GUEST;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private TestCluster cluster;
    private AlertReceivers receivers;
    private ConsoleProcess console;
    private Browser browser;
    private ConsolePage page;
    private String owner;
    private long epoch;

    @BeforeAll
    void start() throws Exception {
        Browser.orSkip();
        cluster = TestCluster.withDatabase(GUEST, Duration.ofSeconds(10));
        receivers = new AlertReceivers();
        Path file = receivers.describe(cluster.folder().resolve("alerts.yaml"));
        cluster.holdfast(ExitCode.OK, "alerts", "set", file.toString(), "--settle", "2s");
        console = new ConsoleProcess(
                cluster.folder(), "--data", cluster.machines().data().toString());
        browser = Browser.start(cluster.folder().resolve("browser"));
        page = new ConsolePage(browser.newTab());
        page.tab().resize(1280, 860, false);
        page.tab().open(console.address());
    }

    @BeforeEach
    void allIsWell() throws Exception {
        owner = cluster.owner();
        epoch = cluster.epoch();
        cluster.await(
                "all nodes get promises",
                PATIENCE,
                () -> nodes().stream()
                        .allMatch(
                                node -> get(node, "/metrics").contains("holdfast_promised{node=\"" + node + "\"} 1")));
        page.await(ConsolePage.WELL);
    }

    @AfterEach
    void theGuestRanAllAlong() throws Exception {
        cluster.healLinks();
        page.await(ConsolePage.WELL);
        assertThat(cluster.epoch()).isEqualTo(epoch);
        assertThat(cluster.events(GuestEvent.GuestRecovered.class)).isEmpty();
    }

    @AfterAll
    void stop() throws Exception {
        if (receivers != null) {
            cluster.holdfast("alerts", "off");
        }
        for (AutoCloseable each : new AutoCloseable[] {browser, console, receivers, cluster}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    @Order(1)
    void whileTheLogStandsStillTheNodesAreAsked() throws Exception {
        assertThat(cluster.holdfast(ExitCode.OK, "status")).doesNotContain("promises", "path");
        for (String from : nodes()) {
            for (String to : nodes()) {
                if (!from.equals(to)) {
                    cluster.processes().links().cut(from, to, Traffic.KAFKA);
                }
            }
        }
        String runs = "Guests run on promises: " + GUEST + " on " + owner;

        page.await("#sentence", "The log stands still, and guests run on promises.");
        page.await("#detail", runs);
        page.await(ROW, "runs on promises");
        assertThat(page.green()).isEmpty();
        photograph("console-log-on-promises");
        TestCluster.Said status = cluster.holdfast("status", "--short");
        assertThat(status.code()).isIn(ExitCode.FAILED, ExitCode.NO_ANSWER);
        assertThat(status.text()).contains("NOT WELL", runs, "Nothing restarts or fails over");
        assertThat(cluster.holdfast("doctor").text()).contains("on-promises", GUEST);
        assertThat(get(owner, "/health")).contains("Its guests run on promises");
        assertThat(get(owner, "/metrics")).contains("holdfast_on_promises{node=\"" + owner + "\"} 1");
        cluster.await(
                "the owner reports",
                PATIENCE,
                () -> !receivers.got("trouble", "node/" + owner).isEmpty());
        assertThat(receivers
                        .got("trouble", "node/" + owner)
                        .getFirst()
                        .get("text")
                        .asText())
                .contains("Its guests run on promises: " + GUEST);
    }

    /** The supervisor stands still, so that the services stay away for as long as people look. */
    @Test
    @Order(2)
    void theGuestsOfANodeWithoutServicesAreNotCalledDown() throws Exception {
        NodeProcess supervisor = cluster.processes().node(owner).process(NodeProcess.Role.SUPERVISOR);
        cluster.signal(supervisor, "STOP");
        try {
            cluster.machines().signalServices(owner, "KILL");

            page.await("#sentence", "The guests of node " + owner + " run on promises");
            page.await("#needs", "its services restart");
            page.await(ROW, "runs on promises");
            assertThat(page.text("body")).doesNotContain("is off", "not heard of", "not live");
            photograph("console-node-on-promises");
            assertThat(cluster.holdfast(ExitCode.OK, "status").replaceAll("\\s+", " "))
                    .contains(
                            "its services restart",
                            "They are not replicated",
                            "fence end-promises " + owner,
                            "suspect, on promises")
                    .doesNotContain("fence confirm", "not live");
            JsonNode status = cluster.json(ExitCode.OK, "status").getFirst();
            assertThat(status.at("/cluster/onPromises/0").asText()).isEqualTo(GUEST);
            assertThat(cluster.holdfast(ExitCode.OK, "why", GUEST)).contains("runs on promises on " + owner);
        } finally {
            cluster.signal(supervisor, "CONT");
        }
    }

    private void photograph(String name) throws Exception {
        page.tab().photograph(Path.of("target", "pictures", name + ".png"));
    }

    private List<String> nodes() {
        return cluster.machines().config().nodes();
    }

    private String get(String node, String path) {
        try (NodeHttp http = new NodeHttp()) {
            return http.get(cluster.machines().config().addressOf(node), path)
                    .map(NodeHttp.Answer::text)
                    .orElse("");
        }
    }
}
