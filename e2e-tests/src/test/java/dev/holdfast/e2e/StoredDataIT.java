package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.security.Attempt;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * What a released version stored opens whole. In each folder a web server was declared, its node lost power, the other nodes took
 * over, and the cluster was stopped in order. PullThePlugIT goes on with that of 0.1, commit 0de7403.
 * StoredSecureClusterIT has the folder of 0.4.
 */
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StoredDataIT {

    private static final String GUEST = "files";
    private static final int PORT = 8080;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Of 0.3. StoredJournalTest says what else has happened in it. */
    @Test
    @Order(1)
    void aClusterOfTheThirdReleaseHasItsDataAndRulesAndReplaysBeforeAndAfterItsUpgrade() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "third-" + System.nanoTime()).toAbsolutePath());
        unpack("50a56ebb", folder);
        try (TestCluster cluster = TestCluster.onData(folder.resolve("data"), GUEST)) {
            cluster.keepFromOthers();
            assertThat(cluster.served(PORT, "/kept.txt")).isEqualTo("written by release 0.3\n");
            assertThat(cluster.holdfast(ExitCode.OK, "guest", "snapshots", GUEST)).contains("before-upgrade");
            cluster.await("indexer runs with files, and reports elsewhere", PATIENCE, () -> nodeOf(cluster, GUEST)
                    .filter(node -> nodeOf(cluster, "indexer").filter(node::equals).isPresent())
                    .filter(node -> nodeOf(cluster, "reports").filter(other -> !other.equals(node)).isPresent())
                    .isPresent());
            cluster.proveSafety();

            assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
            cluster.await("the rules of this release apply", PATIENCE,
                    () -> cluster.state().filter(state -> state.hasRules(RulesVersion.NEWEST)).isPresent());
            cluster.proveSafety();
        }
    }

    private static Optional<String> nodeOf(TestCluster cluster, String guest) {
        return cluster.state()
                .map(state -> state.guests().get(guest).phase() instanceof GuestPhase.Running running ? running.runner().node() : null);
    }

    /** Of 0.2. StoredJournalTest says what else has happened in it. The files that name its alerts' receiver and its target are left out. */
    @Test
    @Tag("release")
    void aClusterOfTheSecondReleaseHasItsDataAndReplaysBeforeAndAfterItsUpgrade() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "second-" + System.nanoTime()).toAbsolutePath());
        unpack("bda7e458", folder);
        try (TestCluster cluster = TestCluster.onData(folder.resolve("data"), GUEST)) {
            cluster.keepFromOthers();
            assertThat(cluster.served(PORT, "/kept.txt")).isEqualTo("written by the second release\n");
            assertThat(cluster.guest().orElseThrow().backups().recent()).isNotEmpty();
            assertThat(cluster.state().orElseThrow().guests().get("crashes").phase()).isInstanceOf(GuestPhase.Errored.class);
            cluster.proveSafety();

            assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
            cluster.await("the rules of this release apply", PATIENCE, () -> cluster.state().filter(state -> state.hasRules(RulesVersion.NEWEST)).isPresent());
            cluster.proveSafety();
        }
    }

    @Test
    @Order(2)
    void aClusterOfTheFirstReleaseHasItsGuestItsPastAndItsCopies() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "stored-" + System.nanoTime()).toAbsolutePath());
        unpack("0de7403", folder);
        try (TestCluster cluster = TestCluster.onData(folder.resolve("data"), GUEST)) {
            GuestState stored = cluster.guest().orElseThrow();
            assertThat(stored.replicas()).as("copies of the first release").isNotEmpty();

            assertThat(cluster.served(PORT, "/kept.txt")).isEqualTo("written by the first release\n");
            cluster.awaitCalm();
            String owner = cluster.owner();
            assertThat(cluster.processes().config().nodes()).filteredOn(node -> !node.equals(owner))
                    .allSatisfy(node -> assertThat(cluster.guest().orElseThrow().replicas()).containsKey(node));

            NodeFenced fenced = cluster.events(NodeFenced.class).getFirst();
            GuestRecovered recovered = cluster.events(GuestRecovered.class).stream()
                    .filter(each -> each.fence() != null && !each.fence().isEmpty())
                    .findFirst()
                    .orElseThrow();
            assertThat(recovered.guest()).isEqualTo(GUEST);
            assertThat(recovered.fence()).contains(fenced.node() + "/");
            JsonNode receipt = cluster.json(ExitCode.OK, "receipt", GUEST).getFirst();
            assertThat(receipt.get("guest").asText()).isEqualTo(GUEST);
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void itIsClosedWithItsDataAlthoughTheFirstTryEndsEarly() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "closed-" + System.nanoTime()).toAbsolutePath());
        unpack("0de7403", folder);
        try (TestCluster open = TestCluster.onData(folder.resolve("data"), GUEST)) {
            open.keepFromOthers();
            open.access().close();
            ClusterConfig before = open.processes().config();
            ClusterFolder data = open.processes().folder();

            // Far too short for three nodes to restart.
            assertThat(open.holdfast(ExitCode.FAILED, "security", "enable", "--timeout", "1s")).contains("Closing is not complete");
            assertThat(Waiting.until(() -> open.holdfast("security", "enable").code() == ExitCode.OK, Duration.ofMinutes(6))).isTrue();

            try (ClusterAccess access = LocalAccess.to(open.processes())) {
                ClusterState state = Attempt.patiently(new StateReader(access)::read).orElseThrow().state();
                assertThat(state.settings().nodeKeys()).containsOnlyKeys(before.nodes());
                String guest = state.guests().get(GUEST).spec().address() + ":" + PORT;
                assertThat(Waiting.until(() -> Compose.answer(guest, "/kept.txt").equals("written by the first release\n"), PATIENCE))
                        .as("the guest serves its old data").isTrue();
            }
            assertThat(Waiting.until(() -> open.holdfast("replicate", "now", GUEST).code() == ExitCode.OK, PATIENCE)).as("copies").isTrue();
            ClusterConfig old = open.processes().config().secured(false);
            assertThat(Waiting.until(() -> isTurnedAway(old, data), PATIENCE)).as("a client with the old cluster.yaml").isTrue();
            open.proveSafety();
        }
    }

    private static boolean isTurnedAway(ClusterConfig open, ClusterFolder data) {
        try (ClusterAccess nobody = ClusterAccess.to(open, data)) {
            nobody.admin();
            return false;
        } catch (Failure refused) {
            return refused.getMessage().contains("has access control now");
        }
    }

    /** What all nodes have alike, as most of the log, is there once, below "each". */
    private static void unpack(String release, Path folder) throws IOException {
        try (InputStream stored = StoredDataIT.class.getResourceAsStream("/cluster-of-" + release + ".zip");
                ZipInputStream zip = new ZipInputStream(stored)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = zip.readAllBytes();
                for (String node : entry.getName().startsWith("each/") ? List.of("a", "b", "c") : List.of("")) {
                    Path file = folder.resolve(entry.getName().replaceFirst("^each/", "data/" + node + "/"));
                    if (entry.isDirectory()) {
                        Files.createDirectories(file);
                    } else {
                        Files.createDirectories(file.getParent());
                        Files.write(file, content);
                    }
                }
            }
        }
    }
}
