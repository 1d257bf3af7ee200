package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargestVolumeTest {

    private static final long MEBIBYTE = 1L << 20;

    @TempDir
    private Path live;

    @Test
    void aVolumeForWhichTheNodeHasNoMemoryIsRefusedBeforeItIsRead() throws IOException {
        Files.write(live.resolve("a"), new byte[(int) MEBIBYTE]);
        Files.write(live.resolve("b"), new byte[(int) MEBIBYTE]);

        assertThat(read(2 * MEBIBYTE).files()).hasSize(2);
        assertThatThrownBy(() -> read(2 * MEBIBYTE - 1))
                .isInstanceOf(InvalidManifest.class)
                .hasMessageContaining("the volume holds more than 1MiB of data")
                .hasMessageContaining("ZFS");
    }

    /** It may have grown to that under another release, or be what a node comes back with after a failover. */
    @Test
    void aLargerVolumeIsSetAsideAllTheSame(@TempDir Path folder) throws IOException {
        DirectoryDriver driver = DirectoryDriver.open(folder.resolve("volumes"), Steps.NONE, () -> true, MEBIBYTE);
        Store store = Store.of(folder.resolve("a"), driver);
        driver.create(Store.GUEST);
        Files.write(store.live().resolve("a"), new byte[100]);
        StoredSnapshot taken = store.snapshot(1, 1);
        Files.write(store.live().resolve("a"), new byte[(int) (2 * MEBIBYTE)]);

        assertThat(store.trySnapshot(1, 2)).isInstanceOf(SnapshotOutcome.Dropped.class);
        Divergence divergence = driver.divergence(Store.GUEST, taken.snapshot().id());
        driver.setAside(Store.GUEST, "old", divergence);

        assertThat(divergence.same()).isFalse();
        assertThat(driver.asides(Store.GUEST)).singleElement()
                .satisfies(aside -> assertThat(aside.bytes()).isEqualTo(2 * MEBIBYTE));
    }

    @Test
    void holesAreNoData() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(live.resolve("disk.raw").toFile(), "rw")) {
            sparse.setLength(100L << 30);
        }

        assertThat(read(MEBIBYTE).files()).containsKey("disk.raw");
    }

    @Test
    void theUsualNodeCopiesSomeGigabytes() {
        assertThat(LiveTree.mostData(248 * MEBIBYTE)).isEqualTo(6L << 30);
        assertThat(LiveTree.mostData(64 * MEBIBYTE)).isEqualTo(1L << 30);
    }

    private LiveTree read(long mostData) throws IOException {
        return LiveTree.read(live, Form.COMPLETE, Map.of(), PauseLimit.none(), mostData, Set.of());
    }
}
