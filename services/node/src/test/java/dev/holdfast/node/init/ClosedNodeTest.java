package dev.holdfast.node.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedNodeTest {

    @TempDir
    private Path root;
    private NodeFolder node;

    @BeforeEach
    void aNewCluster() throws IOException {
        ClusterFolder folder = new ClusterFolder(root);
        new ClusterInit(folder).create("clinic", List.of("a", "b", "c"), "fast", Optional.empty(), Optional.empty(), false, List.of());
        node = folder.node("a");
    }

    @Test
    void itsFolderIsClosedToOtherUsers() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node.root()))).isEqualTo("rwx------");
    }

    @Test
    void itsListOfProgramsStaysWhenItsFileIsWrittenAgain() throws IOException {
        Files.writeString(node.nodeYaml(), "allowedPrograms: [/bin/db]\n", StandardOpenOption.APPEND);

        ConfigFile.write(node.nodeYaml(), ConfigFile.readNode(node.nodeYaml()));

        assertThat(ConfigFile.allowedPrograms(node.nodeYaml())).contains(List.of("/bin/db"));
    }

    @Test
    void aProgramWithoutItsPathIsRefused() throws IOException {
        Files.writeString(node.nodeYaml(), "allowedPrograms: [db]\n", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> ConfigFile.readNode(node.nodeYaml())).hasMessageContainingAll("allowedPrograms", "db", "absolute paths");
    }
}
