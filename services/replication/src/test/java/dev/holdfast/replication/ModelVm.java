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
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Plays QEMU for one run: it writes to its disks, keeps dirty bitmaps, and copies blocks into a qcow2 file as a backup job does. */
@NullMarked
final class ModelVm implements TrackedDisks {

    /** Where the file's header says that its first table is. The product leaves the clusters after it free. */
    private static final int FIRST_TABLE_FIELD = 40;

    /** The blocks of the first disk in which a sector cannot be read. */
    final BitSet unreadable = new BitSet();

    private final Path live;

    /** By disk, and then by mark. */
    private final Map<String, Map<String, BitSet>> bitmaps = new TreeMap<>();

    ModelVm(Path live) {
        this.live = live;
        attach(ModelDisk.NAME);
    }

    void attach(String file) {
        bitmaps.putIfAbsent(file, new HashMap<>());
    }

    void write(String file, int block, long tag) throws IOException {
        ModelDisk.write(live.resolve(file), block, tag);
        bitmaps(file).values().forEach(bitmap -> bitmap.set(block));
    }

    Map<String, BitSet> bitmaps(String file) {
        return Objects.requireNonNull(bitmaps.get(file));
    }

    @Override
    public List<String> files() {
        return List.copyOf(bitmaps.keySet());
    }

    @Override
    public Set<String> marks(String file) {
        return Set.copyOf(bitmaps(file).keySet());
    }

    @Override
    public String mark(String file) {
        String mark = UUID.randomUUID().toString();
        bitmaps(file).clear();
        bitmaps(file).put(mark, new BitSet());
        return mark;
    }

    @Override
    public Optional<Copying> open(@Nullable Snapshot base, Map<String, String> since) {
        Map<String, BitSet> written = new HashMap<>();
        since.forEach((file, mark) -> {
            bitmaps(file).keySet().retainAll(Set.of(mark));
            bitmaps(file).values().forEach(bitmap -> written.put(file, bitmap));
        });
        return Optional.of(new Backup(written));
    }

    /** One backup job for each disk, of the blocks in its bitmap. */
    private final class Backup implements Copying {

        private final Map<String, BitSet> written;
        private final Map<String, Path> images = new HashMap<>();

        Backup(Map<String, BitSet> written) {
            this.written = written;
        }

        @Override
        public OptionalLong written(String file) {
            BitSet blocks = written.get(file);
            return blocks == null ? OptionalLong.empty() : OptionalLong.of((long) blocks.cardinality() * Blocks.BLOCK);
        }

        @Override
        public void prepare(String file, Path target, boolean whole) {
            images.put(file, target);
        }

        @Override
        public void begin(long epoch, long sequence) throws IOException {
            for (Map.Entry<String, Path> image : images.entrySet()) {
                bitmaps(image.getKey()).put(TrackedDisks.markOf(epoch, sequence), new BitSet());
                copy(image.getKey(), image.getValue());
            }
        }

        private void copy(String file, Path image) throws IOException {
            byte[] content = Files.readAllBytes(live.resolve(file));
            try (RandomAccessFile qcow2 = new RandomAccessFile(image.toFile(), "rw")) {
                qcow2.seek(FIRST_TABLE_FIELD);
                long first = qcow2.readLong();
                long second = first + Blocks.BLOCK;
                ByteBuffer table = ByteBuffer.allocate(Blocks.BLOCK);
                for (int block :
                        Objects.requireNonNull(written.get(file)).stream().toArray()) {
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
        public void await() throws IOException {
            if (written.getOrDefault(ModelDisk.NAME, new BitSet()).intersects(unreadable)) {
                throw new IOException("QEMU could not copy the disks: Input/output error");
            }
        }

        @Override
        public void close() {}
    }
}
