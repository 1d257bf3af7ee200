package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.Replaced;
import dev.holdfast.core.state.Replication.Branch;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The machine that runs the database comes back with an older image of its disk: once alone, and once after all lost power. */
@Order(96)
@Tag("long")
class OlderDiskIT {

    private static final Duration LONG = Duration.ofMinutes(3);
    private static final int ROWS = 500;

    @Test
    void theNewestCopyIsPromotedAndWhatTheImageHoldsIsABranch() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("older-disk", Duration.ofSeconds(3))) {
            comesBackOlder(cluster, List.of());
            cluster.proveSafety();
        }
    }

    @Test
    void afterALossOfPowerOfAllTheOthersDoNotFollowTheOlderLog() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("older-disk-cold", Duration.ofSeconds(3))) {
            comesBackOlder(cluster, cluster.processes().config().nodes());
            cluster.proveSafety();
        }
    }

    /** What a node keeps outside its folder. */
    interface Elsewhere {

        /** Takes an image of it; returns what puts that back. */
        Restore image(String node) throws IOException;
    }

    /** Puts an image back, and has the node's folder put back while nothing is mounted in it. */
    interface Restore {
        void around(Callable<?> folder) throws Exception;
    }

    private static void comesBackOlder(TestCluster cluster, List<String> alsoLost) throws Exception {
        comesBackOlder(cluster, alsoLost, _ -> Callable::call);
    }

    /** @param alsoLost nodes that lose power together with it */
    static void comesBackOlder(TestCluster cluster, List<String> alsoLost, Elsewhere elsewhere) throws Exception {
        String owner = cluster.owner();
        Path folder = cluster.processes().folder().root().resolve(owner);
        Path image = cluster.folder().resolve(owner + "-image");
        long before = cluster.epoch();
        cluster.kill(owner);
        run("cp", "-a", "--one-file-system", folder.toString(), image.toString());
        Restore restore = elsewhere.image(owner);
        cluster.start(owner);
        cluster.awaitAnsweringAgain(before);
        cluster.awaitCalm();
        if (!cluster.owner().equals(owner)) {
            cluster.moveTo(owner);
        }
        cluster.beginLoad();
        cluster.await("there are rows to lose", LONG, () -> cluster.load().rowsAcknowledged() > ROWS);
        cluster.awaitReplicated();
        long copiedAt = System.nanoTime();
        cluster.holdfast(ExitCode.OK, "replicate", "now", cluster.database());

        Replaced known = replaced(cluster, owner).orElse(null);
        long killedAt = System.nanoTime();
        cluster.kill(alsoLost.isEmpty() ? new String[] {owner} : alsoLost.toArray(String[]::new));
        restore.around(() -> {
            run("rm", "-rf", folder.toString());
            return Files.move(image, folder);
        });
        cluster.start(owner);
        alsoLost.stream().filter(node -> !node.equals(owner)).forEach(cluster::start);

        cluster.await(owner + " joins anew", LONG, () -> replaced(cluster, owner).filter(now -> !now.equals(known)).isPresent());
        cluster.awaitAnsweringElsewhere(owner);
        LoadReport report = cluster.load().checkAfter(killedAt, Duration.ofSeconds(60));
        assertThat(report.firstLostAt().orElse(Long.MAX_VALUE)).as("%s", report).isGreaterThan(copiedAt);
        cluster.awaitLive("a", "b", "c");
        cluster.awaitReplicated();
        cluster.await("the older volume is listed", LONG, () -> cluster.guest().orElseThrow().replication().branches().stream()
                .anyMatch(branch -> branch.node().equals(owner) && branch.aside().startsWith("older-disk")));
        assertThat(cluster.guest().orElseThrow().replication().branches()).extracting(Branch::node).contains(owner);
        cluster.load().close();
    }

    private static Optional<Replaced> replaced(TestCluster cluster, String node) {
        return cluster.state().map(state -> state.node(node).replaced());
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).as(String.join(" ", command)).isZero();
    }
}
