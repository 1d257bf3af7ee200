package dev.holdfast.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How much is read while the guest stands still, as the kernel counts it: proc_pid_io(5). */
class ReadInPauseTest {

    private static final int SIZE = 40 * 1024 * 1024;
    /** Longer than a timestamp needs to tell one write from the next. */
    private static final long A_WHILE_MS = 150;

    @TempDir
    Path folder;

    private final AtomicLong read = new AtomicLong();
    private Store store;
    private Path database;

    @BeforeEach
    void aSnapshotOfALargeFile() throws IOException {
        store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        database = store.live().resolve("database");
        byte[] content = new byte[SIZE];
        for (int i = 0; i < SIZE; i += 97) {
            content[i] = (byte) (i >>> 8);
        }
        Files.write(database, content);
        store.snapshot(1, 1);
    }

    @Test
    void aLargeFileWithAFewNewBlocksIsNotReadAgain() throws Exception {
        write(3);
        Thread.sleep(A_WHILE_MS);

        copyAndCompare(() -> { });

        assertThat(read.get()).isLessThan(SIZE / 10);
    }

    @Test
    void whatIsWrittenUntilTheLastMomentIsInTheSnapshot() throws Exception {
        write(3);
        Thread.sleep(A_WHILE_MS);

        copyAndCompare(() -> write(5));

        assertThat(read.get()).isGreaterThan(SIZE);
    }

    private void copyAndCompare(Write last) throws IOException {
        SnapshotOutcome outcome = store.driver.snapshot(store.request(1, 2, atMost -> {
            last.write();
            read.set(-readSoFar());
            return () -> {
                read.addAndGet(readSoFar());
                return true;
            };
        }));
        StoredSnapshot taken = ((SnapshotOutcome.Taken) outcome).snapshot();
        Store copy = Store.open(folder.resolve("copy"));
        copy.receiveWhole(store.stream(Optional.empty(), taken.id()));
        copy.promote(1);
        assertThat(Files.mismatch(copy.live().resolve("database"), database)).isEqualTo(-1);
    }

    private interface Write {
        void write() throws IOException;
    }

    private void write(int value) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(database.toFile(), "rw")) {
            for (long at : new long[] {7, SIZE / 2, SIZE - 1}) {
                open.seek(at);
                open.write(value);
            }
        }
    }

    private static long readSoFar() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/io")).stream()
                .filter(line -> line.startsWith("rchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("rchar: ".length())))
                .findFirst()
                .orElseThrow();
    }
}
