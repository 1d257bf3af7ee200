package dev.holdfast.host.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    private static final int WRITERS = 4;
    private static final int TIMES = 50;

    @TempDir
    private Path folder;

    @Test
    void manyMayReplaceAFileAtOnceAndOneOfThemIsRead() throws Exception {
        Path file = folder.resolve("hosts");
        List<Future<?>> writers = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            for (int writer = 0; writer < WRITERS; writer++) {
                String content = "written by " + writer + "\n";
                writers.add(threads.submit(() -> {
                    for (int time = 0; time < TIMES; time++) {
                        AtomicFile.replace(file, content);
                    }
                    return null;
                }));
            }
        }

        for (Future<?> writer : writers) {
            writer.get();
        }
        assertThat(file).content().matches("written by [0-3]\n");
        assertThat(names()).containsExactly("hosts");
    }

    @Test
    void aSecretIsClosedToOthersBeforeItTakesItsPlaceAndAFailureLeavesTheOldOne() throws IOException {
        Path file = folder.resolve("key");
        AtomicFile.replaceSecret(file, "old");

        assertThatThrownBy(() -> AtomicFile.replaceSecret(file, new byte[] {1}, draft -> {
                    throw new IOException(PosixFilePermissions.toString(Files.getPosixFilePermissions(draft)));
                }))
                .hasMessage("rw-------");
        assertThat(file).hasContent("old");
        assertThat(names()).containsExactly("key");
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(path -> path.getFileName().toString()).toList();
        }
    }
}
