package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the release bda7e458 is stuck at a record that is too large. It goes on when it is updated. */
@Tag("release")
class StuckReleaseIT {

    private static final Duration WATCHED = Duration.ofSeconds(10);

    @Test
    void theUpdatedClusterGetsPastTwoMegabytesAndPastAHundred() throws Exception {
        Path folder = Files.createDirectories(
                Path.of("target", "e2e", "stuck-" + System.nanoTime()).toAbsolutePath());
        Path data = folder.resolve("data");
        SharedMachines.end();
        FirstRelease.second().holdfast(ExitCode.OK, data, "up", "--profile", "fast");
        try (TestCluster cluster = TestCluster.onData(data, "none")) {
            cluster.keepFromOthers();
            String small = PackedRecords.send(cluster, TopicCatalogue.OPERATOR_COMMANDS, "gzip", 2);
            try (DecisionPauses decisions = new DecisionPauses(cluster.access())) {
                Thread.sleep(WATCHED);
                assertThat(decisions.take()).as("the older release is stuck").isGreaterThan(WATCHED.dividedBy(2));
            }

            String large = PackedRecords.send(cluster, TopicCatalogue.CLUSTER_SETTINGS, "zstd", 100);
            cluster.kill("a", "b", "c");
            cluster.bringUp();
            PackedRecords.awaitRefused(cluster, small);
            PackedRecords.awaitRefused(cluster, large);

            assertThat(cluster.ask(new OperatorCommand.RequestStart("none")).text())
                    .contains("no guest");
            cluster.proveSafety();
        }
    }
}
