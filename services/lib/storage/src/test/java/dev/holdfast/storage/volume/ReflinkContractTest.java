package dev.holdfast.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.staging.StagedVolume;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract on XFS, where a snapshot clones the changed files and compares them after the pause. */
@Tag("long")
@NullMarked
class ReflinkContractTest extends VolumeContract {

    private static final int FILES = 12;
    private static final int LARGEST = 6 << 20;
    /** After this, the timestamps of a file are trusted. */
    private static final Duration QUIET = Duration.ofMillis(150);

    private @Nullable SmallDisk disk;

    @Override
    protected Store open(String node) throws IOException {
        if (disk == null) {
            disk = SmallDisk.mountXfs(Files.createDirectory(folder.resolve("xfs")), folder.resolve("image"));
        }
        return Store.open(disk.folder().resolve(node));
    }

    @Override
    protected StagedVolume staged(String node, String guest) {
        return StagedVolume.of(folder.resolve("xfs").resolve(node).resolve("volumes"), Optional.empty(), guest);
    }

    @AfterEach
    void unmount() throws IOException {
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void aLargeFileThatWasChangedAndThenRestedIsInTheSnapshot() throws Exception {
        assertThat(owner.clones()).isTrue();
        Random random = new Random(1);
        for (int file = 0; file < FILES; file++) {
            write(owner, "file-" + file, 1 + random.nextInt(LARGEST));
        }
        Optional<String> base = Optional.empty();
        for (int sequence = 1; sequence <= 3; sequence++) {
            // So many small files make it worth reading ahead of the pause.
            for (int small = 0; small < 600; small++) {
                write(owner, "small-" + small, sequence);
            }
            try (RandomAccessFile large = new RandomAccessFile(
                    owner.live().resolve("file-" + random.nextInt(FILES)).toFile(), "rw")) {
                large.seek(large.length() / 2);
                large.writeLong(random.nextLong());
            }
            Thread.sleep(QUIET);
            String taken = owner.snapshot(1, sequence).snapshot().id();
            target.receiveWhole(owner.stream(base, taken));
            base = Optional.of(taken);
        }

        target.promoteOrFail(2);

        assertThat(content(target)).isEqualTo(content(owner));
    }
}
