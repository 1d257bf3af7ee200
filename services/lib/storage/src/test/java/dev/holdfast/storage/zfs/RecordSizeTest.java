package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What scattered writes to a machine's disk cost on real ZFS. */
@Tag("long")
class RecordSizeTest extends OwnerAndTarget {

    private static final int WRITES = Integer.getInteger("holdfast.writes", 30);
    private static final int KIB = 1024;

    /** So far apart, no two writes share a record. */
    private static final int APART = 128 * KIB;

    private final Random random = new Random(4);
    private int snapshots;

    @Test
    void anIncrementIsAnEighthOfThatWithTheUsualRecords() throws IOException {
        long usual = increment("usual.raw");
        destroyPools();
        anOwnerAndATarget();
        RecordSize.fitToDisks(Pools.COMMANDS, pools.dataset("a", "live"));
        long fitted = increment("fitted.raw");

        System.out.printf(
                "measured: %d writes of 4 KiB make %d KiB, and %d KiB before%n", WRITES, fitted / KIB, usual / KIB);
        assertThat(usual).isGreaterThan(128L * KIB * WRITES);
        assertThat(fitted).isLessThan(usual / 6);
    }

    @Test
    void aSizeThatWasChosenForTheDatasetStays() throws IOException {
        String live = pools.dataset("a", "live");
        Pools.zfs("set", "recordsize=64K", live);

        RecordSize.fitToDisks(Pools.COMMANDS, live);

        assertThat(Pools.zfs("get", "-H", "-o", "value", "recordsize", live)).containsExactly("64K");
    }

    private long increment(String file) throws IOException {
        StoredSnapshot before;
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve(file).toFile(), "rw")) {
            disk.setLength((long) WRITES * APART);
            byte[] record = bytes(APART);
            for (int i = 0; i < WRITES; i++) {
                disk.write(record);
            }
            disk.getFD().sync();
            before = owner.snapshot(1, ++snapshots);
            for (int i = 0; i < WRITES; i++) {
                disk.seek((long) i * APART + random.nextInt(32) * 4L * KIB);
                disk.write(bytes(4 * KIB));
            }
            disk.getFD().sync();
        }
        StoredSnapshot after = owner.snapshot(1, ++snapshots);
        // With 10,000 writes it does not fit into the heap.
        long[] bytes = {0};
        try (Increment increment = owner.driver.increment(Store.GUEST, Optional.of(before.id()), after.id())) {
            increment.writeTo(new OutputStream() {
                @Override
                public void write(int single) {
                    bytes[0]++;
                }

                @Override
                public void write(byte[] piece, int offset, int length) {
                    bytes[0] += length;
                }
            });
        }
        return bytes[0];
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
