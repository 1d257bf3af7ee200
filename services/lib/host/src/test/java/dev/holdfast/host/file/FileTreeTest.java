package dev.holdfast.host.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {

    @Test
    void whatALinkLeadsToIsNotDeleted(@TempDir Path root) throws IOException {
        Path kept =
                Files.createFile(Files.createDirectory(root.resolve("outside")).resolve("kept"));
        for (String name : List.of("deleted", "discarded")) {
            Path inner = Files.createDirectories(root.resolve(name).resolve("inner"));
            Files.createSymbolicLink(inner.resolve("link"), kept.getParent());
        }

        FileTree.delete(root.resolve("deleted"));
        FileTree.discard(root.resolve("discarded"));
        FileTree.delete(root.resolve("missing"));

        assertThat(root.toFile().list()).containsExactly("outside");
        assertThat(kept).exists();
    }
}
