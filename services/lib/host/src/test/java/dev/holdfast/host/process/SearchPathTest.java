package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchPathTest {

    @Test
    void theFirstExecutableFileIsFound(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("folder/tool"));
        Files.createFile(Files.createDirectory(root.resolve("plain")).resolve("tool"));
        Path wanted = executable(root.resolve("first"));
        executable(root.resolve("second"));
        SearchPath path = SearchPath.of("%1$s/folder:%1$s/plain:%1$s/first:%1$s/second".formatted(root));

        assertThat(path.find("tool")).contains(wanted);
        assertThat(path.has("other")).isFalse();
    }

    @Test
    void relativeFoldersAreLeftOut() {
        assertThat(SearchPath.of(":.:bin:/bin").folders()).containsExactly(Path.of("/bin"));
    }

    private static Path executable(Path folder) throws IOException {
        Path file = Files.createFile(Files.createDirectory(folder).resolve("tool"));
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
