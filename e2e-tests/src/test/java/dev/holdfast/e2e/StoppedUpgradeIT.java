package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.release.Releases;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A release before the last does not run beside this one. Its cluster is upgraded while all nodes are stopped. */
@NullMarked
@Tag("release")
class StoppedUpgradeIT {

    private static final String GUEST = "files";
    private static final int PORT = 8080;
    private static final String TEXT = "written under the older release\n";
    private static final Duration SOON = Duration.ofSeconds(90);

    private final Path data =
            Path.of("target", "e2e", "stopped-" + System.nanoTime(), "data").toAbsolutePath();

    @Test
    void theThirdRelease() throws Exception {
        refuseThenUpgrade(FirstRelease.third(), "0.3");
    }

    @Test
    void theSecondRelease() throws Exception {
        refuseThenUpgrade(FirstRelease.second(), "0.2");
    }

    /** Release 0.4 knows most of the schemas that are not in force then, but not all. */
    @Test
    void theSchemasAreNotRegisteredBesideTheLastReleaseIfItsOwnNeverWere() throws Exception {
        Files.createDirectories(data.resolveSibling("evidence"));
        SharedMachines.end();
        FirstRelease.third().holdfast(ExitCode.OK, data, "up", "--profile", "fast");
        FirstRelease.third().holdfast(ExitCode.OK, data, "down");
        FirstRelease.last().holdfast(ExitCode.OK, data, "up");
        try (TestCluster cluster = TestCluster.onData(data, GUEST)) {
            cluster.keepFromOthers();

            assertThat(cluster.holdfast(ExitCode.FAILED, "schemas", "register"))
                    .contains("node a runs an older release", "Nothing was written");
        }
    }

    /** No stored folder has a pool. */
    @Nested
    class OnZfs {

        @RegisterExtension
        private static final TestPools POOLS = new TestPools();

        @Test
        void theFirstRelease() throws Exception {
            refuseThenUpgrade(
                    FirstRelease.built(), "0.1", "--dataset", POOLS.pools().dataset());
        }
    }

    private void refuseThenUpgrade(FirstRelease old, String version, String... options) throws Exception {
        Files.createDirectories(data.resolveSibling("evidence"));
        SharedMachines.end();
        old.holdfast(
                ExitCode.OK,
                data,
                Stream.concat(Stream.of("up", "--profile", "fast"), Stream.of(options))
                        .toArray(String[]::new));
        try (TestCluster cluster = TestCluster.onData(data, GUEST)) {
            cluster.keepFromOthers();
            old.holdfast(ExitCode.OK, data, "guest", "add", "infra/examples/web-server.yaml");
            String owner = cluster.owner();
            Files.writeString(live(cluster).resolve("kept.txt"), TEXT);
            String spare = owner.equals("c") ? "b" : "c";

            old.holdfast(ExitCode.OK, data, "node", "stop", spare);
            List<String> before = files(spare);
            assertThat(cluster.holdfast(ExitCode.FAILED, "node", "start", spare))
                    .contains(
                            "node a runs Holdfast " + version,
                            "Upgrade to 0.4 first, or stop all nodes and start them with " + Releases.CURRENT,
                            "Nothing was changed");
            assertThat(files(spare)).isEqualTo(before);
            old.holdfast(ExitCode.OK, data, "node", "start", spare);

            old.holdfast(ExitCode.OK, data, "down");
            cluster.holdfast(ExitCode.OK, "up");
            cluster.awaitCalm();
            assertThat(cluster.served(PORT, "/kept.txt")).isEqualTo(TEXT);
            cluster.await(
                    "no clock deletes the journal, and it is kept as long as before",
                    SOON,
                    () -> cluster.holdfast("doctor", "--all").text().contains("kept for 400 d"));

            cluster.holdfast(ExitCode.OK, "schemas", "register");
            expectThatAMoveKeepsLinksOwnersAndModes(cluster, spare);
            cluster.proveSafety();
        }
    }

    private static void expectThatAMoveKeepsLinksOwnersAndModes(TestCluster cluster, String spare) throws IOException {
        Path program = Files.writeString(live(cluster).resolve("program"), "#!/bin/sh\n");
        Files.createLink(program.resolveSibling("link"), program);
        Files.setAttribute(program, "unix:uid", 1234);
        Files.setAttribute(program, "unix:mode", 04755);

        cluster.moveTo(cluster.owner().equals(spare) ? "a" : spare);

        assertThat(cluster.served(PORT, "/kept.txt")).isEqualTo(TEXT);
        assertThat(Files.readAttributes(live(cluster).resolve("program"), "unix:nlink,uid,mode"))
                .containsEntry("nlink", 2)
                .containsEntry("uid", 1234)
                .containsEntry("mode", 0104755);
    }

    private static Path live(TestCluster cluster) {
        return cluster.processes().node(cluster.owner()).folder().volumes().resolve(GUEST + "/live");
    }

    private List<String> files(String node) throws IOException {
        try (Stream<Path> all = Files.walk(data.resolve(node))) {
            return all.sorted()
                    .map(file -> file + " " + file.toFile().lastModified() + " "
                            + file.toFile().length())
                    .toList();
        }
    }
}
