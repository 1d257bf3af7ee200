package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import picocli.CommandLine.ParseResult;

/** docker-compose.yml without Docker: that its parts fit each other, the image and the command line. */
class ComposeFileTest {

    private static final Path TOP = Path.of("../..");
    private static final Pattern ADDRESS = Pattern.compile("--address (\\w+)=(\\S+)");

    private Map<?, ?> file;

    @BeforeEach
    void read() throws IOException {
        file = (Map<?, ?>) new Load(LoadSettings.builder().build())
                .loadFromString(Files.readString(TOP.resolve("docker-compose.yml")));
    }

    @Test
    void everyAddressThatInitWritesIsThatOfOneContainer() {
        Map<String, String> written = ADDRESS.matcher(initScript()).results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));

        assertThat(new Addresses(written).byNode()).containsOnlyKeys("a", "b", "c");
        written.forEach((node, address) -> assertThat(at(service(node), "networks", "machines", "ipv4_address"))
                .isEqualTo(address));
    }

    @Test
    void everyMachineRunsFromTheVolumeThatInitFilled() {
        for (String node : List.of("a", "b", "c")) {
            String mount = node + ":/data/" + node;
            assertThat(strings(service(node).get("volumes"))).containsExactly(mount, node + "-tmp:/tmp");
            assertThat(strings(service("init").get("volumes"))).contains(mount);
            assertThat(service(node).get("command")).isEqualTo(List.of("node", "run", "/data/" + node, "--service", "guard"));
            assertThat(((Map<?, ?>) file.get("volumes")).containsKey(node)).isTrue();
        }
    }

    @Test
    void everyServiceOfANodeHasAContainerThatIsPartOfItsMachineAndOfNoOther() {
        for (String node : List.of("a", "b", "c")) {
            for (ServiceName name : ServiceName.OF_NODE) {
                Map<?, ?> container = service(node + "-" + name);
                assertThat(container.get("command"))
                        .isEqualTo(List.of("node", "run", "/data/" + node, "--service", name.toString()));
                Map<?, ?> shared = (Map<?, ?>) file.get("x-" + node);
                assertThat(((List<?>) container.get("<<")).contains(shared)).isTrue();
                assertThat(shared.get("network_mode")).isEqualTo("service:" + node);
                assertThat(shared.get("pid")).isEqualTo("service:" + node);
                assertThat(shared.get("volumes")).isEqualTo(service(node).get("volumes"));
            }
        }
    }

    @Test
    void nothingOfANodeIsRootAndItsVolumesBelongToWhomItRunsAs() {
        String user = "10001:10001";
        for (Object container : List.of(at(file, "x-machine"), at(file, "x-service"), service("init"), service("cli"))) {
            assertThat(((Map<?, ?>) container).get("user")).isEqualTo(user);
        }
        assertThat(TOP.resolve("infra/docker/Dockerfile")).content().contains("chown -R " + user + " /data");
    }

    @Test
    void everyCommandIsOneOfTheCommandLine() {
        var commands = Holdfast.commandLine().getSubcommands();

        assertThat(commands).containsKeys("init", strings(service("cli").get("command")).getFirst());
        assertThat(commands.get("node").getSubcommands()).containsKey("run");
        assertThat(initScript()).contains("holdfast init ");
    }

    @Test
    void theImageIsMadeOfWhatTheRepositoryHolds() throws IOException {
        Path dockerfile = TOP.resolve(String.valueOf(at(service("init"), "build", "dockerfile")));
        List<String> copied = Files.readAllLines(dockerfile).stream()
                .filter(line -> line.startsWith("COPY "))
                .flatMap(line -> List.of(line.split(" ")).subList(1, line.split(" ").length - 1).stream())
                .toList();

        assertThat(copied).contains("services/cli/target/lib", "infra/docker/holdfast", "infra/docker/healthy");
        // The first is the build's own result.
        assertThat(copied.subList(1, copied.size())).allSatisfy(path -> assertThat(TOP.resolve(path)).exists());
        assertThat(TOP.resolve("infra/docker/healthy")).isExecutable().content()
                .contains("ask " + Ports.HTTP + " /health", Ports.http(Set.of(ServiceName.RECOVERY)) + " "
                        + Ports.http(Set.of(ServiceName.REPLICATION)) + " " + Ports.http(Set.of(ServiceName.QUORUM)));
        assertThat(Files.readAllLines(TOP.resolve(".dockerignore")))
                .contains("!services/cli/target/lib", "!infra/docker", "!infra/examples");
    }

    @Test
    void whoeverLooksOnIsToldTheNamesByWhichNodesAreFound() throws IOException {
        String scraped = Files.readString(TOP.resolve("infra/prometheus/prometheus.yml"));
        String brokers = String.valueOf(at(service("ui"), "environment", "KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"));
        for (String node : List.of("a", "b", "c")) {
            String name = node + ".holdfast";
            assertThat(strings(at(service(node), "networks", "machines", "aliases"))).containsExactly(name);
            assertThat(scraped).contains("'" + name + ":" + Ports.HTTP + "'");
            assertThat(brokers).contains(name + ":" + Ports.USERS);
        }
    }

    @Test
    void theClusterAsksEverybodyWhoTheyAreAndWhoLooksOnIsAnAuditor() {
        assertThat(initScript()).contains(" --secure ");
        assertThat(String.valueOf(at(service("ui"), "environment", "KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG")))
                .contains("username=\"auditor\"", "password=\"$${auditor.password}\"");
        assertThat(at(service("ui"), "environment", "SPRING_CONFIG_IMPORT")).isEqualTo("configtree:/cluster/security/");
        assertThat(strings(service("ui").get("volumes"))).containsExactly("cluster:/cluster:ro");
    }

    @Test
    void whatIsForLookingOnlyIsOutOfReachFromOtherMachinesAndNotStartedByDefault() {
        for (String name : List.of("ui", "prometheus", "grafana")) {
            assertThat(service(name).get("profiles")).isEqualTo(List.of("full"));
            assertThat(strings(service(name).get("ports"))).allSatisfy(port -> assertThat(port).startsWith("127.0.0.1:"));
        }
    }

    @Test
    void theConsoleIsPublishedOnLoopbackWithTlsAndWritesOnlyToItsOwnVolume() {
        Map<?, ?> console = service("console");
        ParseResult parsed = Holdfast.commandLine()
                .parseArgs(strings(console.get("command")).toArray(String[]::new))
                .subcommand();

        assertThat(parsed.hasMatchedOption("--self-signed")).isTrue();
        assertThat(parsed.matchedOptionValue("--listen", "")).isEqualTo("0.0.0.0:8443");
        assertThat(strings(console.get("ports"))).containsExactly("127.0.0.1:8443:8443");
        Path state = parsed.matchedOptionValue("--state", Path.of(""));
        assertThat(strings(console.get("volumes"))).containsExactly("cluster:/data:ro", "console:" + state);
        assertThat(TOP.resolve("infra/docker/Dockerfile")).content().containsPattern("chown -R .* " + state);
    }

    private String initScript() {
        return strings(service("init").get("command")).getFirst();
    }

    private Map<?, ?> service(String name) {
        return (Map<?, ?>) at(file, "services", name);
    }

    private static Object at(Map<?, ?> map, String... path) {
        Object found = map;
        for (String key : path) {
            found = ((Map<?, ?>) found).get(key);
        }
        return found;
    }

    private static List<String> strings(Object list) {
        return ((List<?>) list).stream().map(String::valueOf).toList();
    }
}
