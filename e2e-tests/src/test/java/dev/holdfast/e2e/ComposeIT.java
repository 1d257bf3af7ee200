package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.view.browser.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** docker-compose.yml as it lies at the top, by the commands that the README names. */
@Tag("release")
@NeedsDocker
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeIT {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String GUEST = "files";
    /** All but heartbeat: its orderly stop ends the incarnation, and with it the guests. */
    private static final List<String> RESTARTED = List.of("quorum", "replication", "recovery", "broker");
    private static final ObjectMapper JSON = new ObjectMapper();

    private String subjects;

    @BeforeAll
    void start() {
        SharedMachines.end();
        List<String> missing = Compose.missing(Compose.OWN_IMAGES);
        assumeTrue(missing.isEmpty(), () -> "there is no image " + String.join(", ", missing)
                + "; infra/docker/images builds them");

        assertThat(Compose.compose("build").code()).isZero();
        assertThat(Compose.compose("up", "-d").code()).isZero();
        NODES.forEach(node -> Compose.await(node + " is healthy", () -> health(node).equals("healthy")));
        Compose.await("the registry gave the ids", () -> Compose.cli("schemas", "register").text().contains("nothing new"));
        subjects = subjects();
        assertThat(subjects).contains("cluster.events-value");
        assertThat(Compose.compose("kill", "registry").code()).isZero();
        assertThat(Compose.cli("guest", "add", "infra/examples/web-server.yaml").code()).isZero();
        awaitReplicated();
    }

    @Test
    @Order(3)
    void theGuestComesBackWhenItsMachineIsKilledThoughTheRegistryIsGone() {
        String owner = runner();
        assertThat(Compose.run("docker", "inspect", "-f", "{{.HostConfig.ReadonlyRootfs}}", "holdfast-" + owner).text().strip())
                .isEqualTo("true");

        assertThat(Compose.run("docker", "kill", "holdfast-" + owner).code()).isZero();

        Compose.await("the guest answers elsewhere", () -> answersElsewhere(owner));
        assertThat(Compose.cli("replay").text()).contains("0 mismatches");
        assertThat(Compose.cli("audit").code()).isZero();
    }

    @Test
    @Order(4)
    void whatWasKilledComesBackAndPrometheusHasAllServices() {
        // It may be dead already.
        Compose.run("docker", "kill", "holdfast-a");

        assertThat(Compose.compose("up", "-d").code()).isZero();
        assertThat(Compose.compose("up", "-d", "--no-deps", "prometheus").code()).isZero();

        NODES.forEach(node -> Compose.await(node + " is healthy again", () -> health(node).equals("healthy")));
        Compose.await("the registry knows what it was given", () -> subjects().equals(subjects));
        Compose.await("Prometheus has all services", () -> Compose.answer("127.0.0.1:9090", "/api/v1/query?query=sum(up)").contains("\"12\""));
    }

    @Test
    @Order(1)
    void theOperatorLogsInToItsConsole(@TempDir Path folder) throws Exception {
        Browser.orSkip();
        String password = Compose.compose("exec", "-T", "console", "cat", "/data/security/operator.password").text().strip();
        try (Browser browser = Browser.start(folder)) {
            ConsolePage page = new ConsolePage(browser.newTab());
            page.tab().open("https://127.0.0.1:8443/");
            page.fill("#name", "operator");
            page.fill("#password", password);
            page.use("form button");
            page.await("#me", "operator may administrate");
            assertThat(page.await(ConsolePage.WELL)).contains("3 nodes are live");
        }
    }

    @AfterAll
    void nothingIsLeft() {
        Compose.compose("--profile", "full", "down", "--timeout", "0", "-v", "--remove-orphans");
    }

    @Test
    @Order(2)
    void theServicesOfAMachineAreRestartedOneByOneAndItsGuestAnswersAllTheTime() {
        String owner = runner();
        long epoch = guest().path("epoch").asLong();
        // While twenty JVMs start on one host, a guard may go unfed, and its node then rightly joins anew.
        List<String> earlier = endedIncarnations();
        String address = Compose.run("docker", "inspect", "-f",
                "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", "holdfast-" + owner).text().strip();
        try (Visitor visitor = new Visitor(URI.create("http://" + address + ":8080/"))) {
            for (String service : RESTARTED) {
                assertThat(Compose.compose("restart", owner + "-" + service).code()).isZero();
                Compose.await(owner + " is ready again", () -> NODES.stream().allMatch(this::isReady));
            }
            awaitReplicated();
            assertThat(visitor.failed()).as("requests that were not answered, of " + visitor.all()).isZero();
        }
        assertThat(guest().path("epoch").asLong()).as("it was never started anew").isEqualTo(epoch);
        assertThat(endedIncarnations()).as("no restart ended an incarnation").isEqualTo(earlier);
    }

    private static List<String> endedIncarnations() {
        String events = Compose.cli("events").text();
        assertThat(events).contains(" joined as ");
        return events.lines().filter(line -> line.contains(" fenced: ") || line.contains(" lapsed")).toList();
    }

    /** Every service of the node answers and is ready; the broker has no word for that but its port. */
    private boolean isReady(String node) {
        return Compose.run("docker", "exec", "holdfast-" + node, "healthy", "all").code() == 0;
    }

    private String health(String node) {
        return Compose.run("docker", "inspect", "-f", "{{.State.Health.Status}}", "holdfast-" + node).text().strip();
    }

    private static String subjects() {
        String address = Compose.run("docker", "inspect", "-f",
                "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", "holdfast-registry").text().strip();
        return Compose.answer(address + ":8080", "/apis/ccompat/v7/subjects");
    }

    /** The node on which the guest answers; null if there is none, or nobody says. */
    private String runner() {
        JsonNode guest = guest();
        return guest != null && guest.path("answering").asBoolean() ? guest.path("node").asText(null) : null;
    }

    private boolean answersElsewhere(String than) {
        String runner = runner();
        return runner != null && !runner.equals(than);
    }

    private void awaitReplicated() {
        Compose.await("the guest answers and is copied", () -> {
            JsonNode guest = guest();
            return guest != null && guest.path("answering").asBoolean() && guest.path("replicas").size() == NODES.size() - 1;
        });
    }

    private JsonNode guest() {
        return Compose.cli("guest", "list", "-o", "json").text().lines()
                .filter(line -> line.startsWith("{"))
                .map(ComposeIT::object)
                .filter(guest -> guest.path("guest").asText().equals(GUEST))
                .findFirst()
                .orElse(null);
    }

    private static JsonNode object(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException foreign) {
            throw new AssertionError(line, foreign);
        }
    }
}
