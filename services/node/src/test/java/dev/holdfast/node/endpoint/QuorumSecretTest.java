package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuorumSecretTest {

    @Test
    void onlyTheSecretOfThisStartCountsAndOnlyTheNodesUserReadsIt(@TempDir Path root) throws IOException {
        NodeFolder folder = new NodeFolder(root);
        Files.createDirectories(folder.run());
        new QuorumSecret(folder);
        String earlier = QuorumSecret.header(folder);

        QuorumSecret secret = new QuorumSecret(folder);

        assertThat(secret.isIn(QuorumSecret.header(folder))).isTrue();
        assertThat(Arrays.asList(earlier, "Bearer ", "", null)).noneMatch(secret::isIn);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.run().resolve(QuorumSecret.FILE))))
                .isEqualTo("rw-------");
    }
}
