package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestCountsTest {

    @TempDir
    private Path temp;

    @Test
    void holesCountNeitherAsDataNorAsParts() throws IOException {
        VolumeDriver driver = DirectoryDriver.open(temp);
        driver.create("db");
        Files.writeString(driver.livePath("db").resolve("a"), "12345");
        try (RandomAccessFile image =
                new RandomAccessFile(driver.livePath("db").resolve("image").toFile(), "rw")) {
            for (long at : new long[] {0, 2 * Blocks.BLOCK, 3 * Blocks.PART + 9}) {
                image.seek(at);
                image.write(1);
            }
        }
        SnapshotOutcome taken = driver.snapshot(new SnapshotRequest(
                "db", 1, 1, "a", new Incarnation(1, 1), () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofMinutes(1)));

        try (ReadableSnapshot read =
                driver.read("db", ((SnapshotOutcome.Taken) taken).snapshot().id())) {
            Path manifest = read.folder().resolve("manifest");
            assertThat(ManifestFile.open(manifest).counts())
                    .isEqualTo(new ManifestFile.Counts(
                            3, 2, 5 + 2 * Blocks.BLOCK + 10, 4, 5 + Blocks.PART + 10 + Files.size(manifest)));
        }
    }
}
