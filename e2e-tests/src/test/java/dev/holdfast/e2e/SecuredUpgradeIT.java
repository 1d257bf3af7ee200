package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.AccessReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that the first release made with access control is stopped and upgraded, and then gets all that a new one has. */
@Tag("release")
class SecuredUpgradeIT {

    private static final String GUEST = "files";
    private static final Duration SOON = Duration.ofSeconds(90);

    @Test
    void itIsUpgradedAndThenShutsOutAMachineThatRuns() throws Exception {
        FirstRelease old = FirstRelease.built();
        Path data = Files.createDirectories(Path.of("target", "e2e", "secured-" + System.nanoTime()).toAbsolutePath()).resolve("data");
        SharedMachines.end();
        old.holdfast(ExitCode.OK, data, "up", "--secure", "--profile", "default", "--timeout", "5m");
        old.holdfast(ExitCode.OK, data, "guest", "add", "infra/examples/web-server.yaml");
        old.holdfast(ExitCode.OK, data, "down");
        try (TestCluster cluster = TestCluster.onData(data, GUEST)) {
            cluster.keepFromOthers();
            ClusterConfig config = cluster.machines().config();

            cluster.holdfast(ExitCode.OK, "security", "enable");
            copy(cluster);
            cluster.holdfast(ExitCode.OK, "security", "authority", "renew");
            cluster.holdfast(ExitCode.OK, "security", "authority", "retire");
            assertThat(AccessReports.of(config, config.nodes()).values()).hasSize(3)
                    .allMatch(report -> report.renews() && report.encryptedCopies() && report.authorities() == 1);
            copy(cluster);

            String taken = cluster.owner();
            cluster.holdfast(ExitCode.OK, "security", "revoke", "--node", taken);
            cluster.awaitAnsweringElsewhere(taken);
            assertThat(cluster.guestProcesses(taken)).isEmpty();
            assertThat(cluster.holdfast(ExitCode.FAILED, "security", "revoke", "--node", cluster.owner()))
                    .contains("Start the other voters first");
            cluster.proveNobodyFencedBut(taken);
            cluster.proveSafety();
        }
    }

    private static void copy(TestCluster cluster) {
        cluster.awaitAnswering();
        cluster.await("a copy that was asked for is everywhere", SOON,
                () -> cluster.holdfast("replicate", "now", GUEST).code() == ExitCode.OK);
    }
}
