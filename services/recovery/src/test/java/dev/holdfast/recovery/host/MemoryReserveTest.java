package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryReserveTest {

    private static final long GIB = 1L << 30;
    private static final ClusterConfig OLDER = new ClusterConfig(
            "clinic",
            "A".repeat(22),
            new Net("127.80"),
            List.of("a", "b", "c"),
            "fast",
            Optional.empty(),
            Optional.of("tank/{node}"));

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({
        "true, '', 5",
        "true, 'overcommitMemory: true', 0",
        "true, 'overcommitMemory: perhaps', 5",
        "false, '', 0",
        "false, 'OvercommitMemory: False', 5"
    })
    void aNewClusterKeepsMemoryBackUnlessTheHostSaysOtherwise(boolean isNew, String file, long gibibytes)
            throws IOException {
        NodeFolder folder = new NodeFolder(root);
        Files.writeString(folder.hostYaml(), file);

        assertThat(new MemoryReserve(isNew ? OLDER.reservingMemory() : OLDER, folder).bytesOf(64 * GIB))
                .isEqualTo(gibibytes * GIB);
    }
}
