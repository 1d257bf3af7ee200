package dev.holdfast.replication;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Plays QEMU for one run: it writes to its disk, keeps dirty bitmaps, and copies blocks into a qcow2 file as a backup job does. */
@NullMarked
final class ModelVm implements TrackedDisks {

    /** Where the file's header says that its first table is. The product leaves the clusters after it free. */
    private static final int FIRST_TABLE_FIELD = 40;

    private final Path disk;
    private final Map<String, BitSet> bitmaps = new HashMap<>();

    ModelVm(Path disk) {
        this.disk = disk;
    }

    void write(int block, long tag) throws IOException {
        ModelDisk.write(disk, block, tag);
        bitmaps.values().forEach(bitmap -> bitmap.set(block));
    }

    Map<String, BitSet> bitmaps() {
        return bitmaps;
    }

    @Override
    public List<String> files() {
        return List.of(ModelDisk.NAME);
    }

    @Override
    public Set<String> marks(String file) {
        return Set.copyOf(bitmaps.keySet());
    }

    @Override
    public String mark(String file) {
        String mark = UUID.randomUUID().toString();
        bitmaps.clear();
        bitmaps.put(mark, new BitSet());
        return mark;
    }

    @Override
    public Optional<Copying> open(@Nullable Snapshot base, Map<String, String> since) {
        bitmaps.keySet().retainAll(since.values());
        return Optional.of(new Backup(bitmaps.get(since.get(ModelDisk.NAME))));
    }

    /** One backup job, of the blocks in a bitmap. */
    private final class Backup implements Copying {

        private final @Nullable BitSet written;
        private @Nullable Path image;

        Backup(@Nullable BitSet written) {
            this.written = written;
        }

        @Override
        public OptionalLong written(String file) {
            return written == null
                    ? OptionalLong.empty()
                    : OptionalLong.of((long) written.cardinality() * Blocks.BLOCK);
        }

        @Override
        public void prepare(String file, Path target, boolean whole) {
            image = target;
        }

        @Override
        public void begin(long epoch, long sequence) throws IOException {
            bitmaps.put(TrackedDisks.markOf(epoch, sequence), new BitSet());
            byte[] content = Files.readAllBytes(disk);
            try (RandomAccessFile qcow2 =
                    new RandomAccessFile(Objects.requireNonNull(image).toFile(), "rw")) {
                qcow2.seek(FIRST_TABLE_FIELD);
                long first = qcow2.readLong();
                long second = first + Blocks.BLOCK;
                ByteBuffer table = ByteBuffer.allocate(Blocks.BLOCK);
                for (int block : Objects.requireNonNull(written).stream().toArray()) {
                    long cluster = second + (block + 1L) * Blocks.BLOCK;
                    table.putLong(block * Long.BYTES, cluster);
                    qcow2.seek(cluster);
                    qcow2.write(content, block * Blocks.BLOCK, Blocks.BLOCK);
                }
                qcow2.seek(second);
                qcow2.write(table.array());
                qcow2.seek(first);
                qcow2.write(ByteBuffer.allocate(Long.BYTES).putLong(second).array());
            }
        }

        @Override
        public void await() {}

        @Override
        public void close() {}
    }
}
