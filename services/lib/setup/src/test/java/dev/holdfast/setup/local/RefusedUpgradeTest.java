package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.release.Releases;
import dev.holdfast.cluster.release.VersionFile;
import dev.holdfast.cluster.release.VersionReport;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A later release ran node b last, and put its schemas in force. */
class RefusedUpgradeTest {

    private static final int LATER_SCHEMA = 1;

    @TempDir
    private Path data;

    private LocalCluster cluster;
    private NodeFolder node;

    @BeforeEach
    void aFolderOfALaterRelease() throws IOException {
        cluster = LocalCluster.create(data, Blueprint.of(3, "default"));
        node = cluster.node("b").folder();
        new VersionFile(node)
                .write(new VersionReport(
                        Version.parse("99.0.0"),
                        Releases.OLDEST_PEER,
                        cluster.config().clusterId(),
                        List.of(LATER_SCHEMA)));
    }

    @AfterEach
    void endWhatWasStartedByMistake() {
        if (!cluster.processes().isEmpty()) {
            cluster.killAll();
        }
    }

    @Test
    void theNodeIsNotStarted() throws IOException {
        expectRefusal(() -> cluster.startNode("b"));
    }

    @Test
    void noNodeOfItsClusterIsStarted() throws IOException {
        expectRefusal(() -> cluster.start((_, _) -> {}));
    }

    @Test
    @Timeout(60)
    void itDoesNotRunOnAMachineOfItsOwn() throws IOException {
        String yaml = Files.readString(node.nodeYaml());
        Files.writeString(
                node.nodeYaml(), yaml.replaceFirst("net: .*", "addresses: {a: 127.0.9.1, b: 127.0.9.2, c: 127.0.9.3}"));

        expectRefusal(() -> ForegroundNode.open(node, List.of()).run(System.out, false, null));
    }

    private void expectRefusal(Runnable start) throws IOException {
        Map<Path, String> before = files();

        assertThatThrownBy(start::run)
                .isInstanceOf(Failure.class)
                .hasMessage("node b cannot be started: it last ran Holdfast 99.0.0, and " + Releases.CURRENT
                        + " cannot read the schemas in force. Install 99.0.0 or later here. Nothing was changed");

        assertThat(files()).isEqualTo(before);
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.toList()) {
                files.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return files;
    }
}
