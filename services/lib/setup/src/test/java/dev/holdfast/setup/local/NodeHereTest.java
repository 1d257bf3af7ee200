package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.node.init.ClusterInit;
import dev.holdfast.operations.local.NodeHere;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeHereTest {

    @TempDir
    private Path folder;

    @Test
    void theNodeOfAMachineKnowsItsCluster() throws Exception {
        ClusterConfig cluster = new ClusterConfig(
                "clinic", Uuid.randomUuid().toString(),
                new Addresses(Map.of("a", "10.77.0.11", "b", "10.77.0.12", "c", "10.77.0.13")),
                List.of("a", "b", "c"), "default", Optional.empty(), Optional.empty());
        new ClusterInit(new ClusterFolder(folder.resolve("made"))).create(cluster);
        Path machine = Files.createDirectories(folder.resolve("machine"));
        assertThat(NodeHere.in(machine)).isEmpty();

        Files.move(folder.resolve("made/b"), machine.resolve("b"));

        assertThat(NodeHere.in(machine)).hasValueSatisfying(node -> {
            assertThat(node.node()).isEqualTo("b");
            assertThat(node.cluster().name()).isEqualTo("clinic");
        });
        Files.move(folder.resolve("made/c"), machine.resolve("c"));
        assertThat(NodeHere.in(machine)).as("two nodes may be of two clusters").isEmpty();
    }
}
