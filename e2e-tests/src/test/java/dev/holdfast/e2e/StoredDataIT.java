package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.cli.local.LocalAccess;
import dev.holdfast.cli.local.Waiting;
import dev.holdfast.cli.security.Attempt;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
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
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a released version stored opens whole. The folder was written by the release of commit 0de7403: a web server was
 * declared, its node lost power, the other nodes took over, and the cluster was stopped in order. PullThePlugIT goes on with
 * this cluster.
 */
@Order(1)
class StoredDataIT {

    private static final String GUEST = "files";
    private static final int PORT = 8080;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Test
    void aClusterOfTheFirstReleaseHasItsGuestItsPastAndItsCopies() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "stored-" + System.nanoTime()).toAbsolutePath());
        unpack(folder);
        try (TestCluster cluster = TestCluster.onData(folder.resolve("data"), GUEST)) {
            GuestState stored = cluster.guest().orElseThrow();
            assertThat(stored.replicas()).as("copies of the first release").isNotEmpty();

            String owner = cluster.owner();
            assertThat(Compose.answer(stored.spec().address() + ":" + PORT, "/kept.txt")).isEqualTo("written by the first release\n");
            cluster.awaitReplicated();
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
    @Tag("bench")
    void itIsClosedWithItsDataAlthoughTheFirstTryEndsEarly() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "e2e", "closed-" + System.nanoTime()).toAbsolutePath());
        unpack(folder);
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
    private static void unpack(Path folder) throws IOException {
        try (InputStream stored = StoredDataIT.class.getResourceAsStream("/cluster-of-0de7403.zip");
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
