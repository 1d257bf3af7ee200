package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.file.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the tests of power cuts rely on, with this kernel. */
@Tag("long")
class LoopFileSystemIT {
    @TempDir
    private Path images;

    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        LoopFileSystem.assumePossible();
        folder = Files.createDirectory(images.resolve("node"));
    }

    @ParameterizedTest
    @EnumSource
    void onlyWhatWasFlushedOutlivesACut(LoopFileSystem.Type type) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "first");
        try (LoopFileSystem disk = LoopFileSystem.on(folder, images.resolve("disk"), type)) {
            Durable.sync(Files.writeString(file, "older"));
            Files.writeString(file, "newer", StandardOpenOption.WRITE);
            Path unsyncedName = Files.createFile(folder.resolve("name"));

            disk.powerOff();
            disk.powerOn();

            assertThat(file).hasContent("older");
            assertThat(unsyncedName).doesNotExist();
        }
    }

    /** The other one is this test's too, so a broken check harms nothing. */
    @Test
    void anotherFileSystemAtItsPathIsNotShutDown() throws IOException {
        try (LoopFileSystem hidden = LoopFileSystem.on(folder, images.resolve("hidden"), LoopFileSystem.Type.EXT4);
                LoopFileSystem _ = LoopFileSystem.on(folder, images.resolve("other"), LoopFileSystem.Type.EXT4)) {

            assertThatThrownBy(hidden::powerOff).hasMessageContaining("is the test's own loop mount");

            Durable.sync(Files.writeString(folder.resolve("file"), "it still works"));
        }
    }
}
