package dev.holdfast.replication;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Prints the median times of the snapshots of a VM's disk, in milliseconds: {@code DiskSnapshotBenchmark <folder>}. The first snapshot
 * reads 256 MiB. Each later one reads the 100 blocks that the VM says it wrote.
 */
@NullMarked
final class DiskSnapshotBenchmark {

    private static final String DISK = "system.raw";
    private static final int BLOCKS = 4096;
    private static final int WRITTEN_BLOCKS = 100;
    private static final int VOLUMES = 3;
    private static final int INCREMENTS = 20;

    private DiskSnapshotBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        Random random = new Random(1);
        List<Double> firsts = new ArrayList<>();
        List<Double> increments = new ArrayList<>();
        for (int volume = 0; volume < VOLUMES; volume++) {
            Path folder = Path.of(arguments[0], "node-" + volume);
            Store store = Store.open(folder);
            store.driver.create(Store.GUEST);
            write(store, IntStream.range(0, BLOCKS), random);
            firsts.add(snapshot(store, 1));
            for (int sequence = 1; sequence <= INCREMENTS; sequence++) {
                BitSet written = write(
                        store,
                        IntStream.of(random.ints(WRITTEN_BLOCKS, 0, BLOCKS).toArray()),
                        random);
                store.driver.machineStopped(Store.GUEST, DISK, Map.of(TrackedDisks.markOf(1, sequence), written));
                increments.add(snapshot(store, sequence + 1));
            }
            FileTree.delete(folder);
        }
        System.out.printf("first snapshot %.0f ms, increment %.1f ms%n", median(firsts), median(increments));
    }

    private static BitSet write(Store store, IntStream blocks, Random random) throws IOException {
        BitSet written = new BitSet();
        byte[] bytes = new byte[Blocks.BLOCK];
        try (RandomAccessFile disk =
                new RandomAccessFile(store.live().resolve(DISK).toFile(), "rw")) {
            for (int block : blocks.toArray()) {
                random.nextBytes(bytes);
                disk.seek((long) block * Blocks.BLOCK);
                disk.write(bytes);
                written.set(block);
            }
            disk.getFD().sync();
        }
        return written;
    }

    private static double snapshot(Store store, int sequence) throws IOException {
        long begun = System.nanoTime();
        SnapshotOutcome outcome =
                store.driver.snapshot(store.request(1, sequence, Pause.NOT_RUNNING, new StoppedMachine()));
        if (!(outcome instanceof SnapshotOutcome.Taken)) {
            throw new IOException(outcome.toString());
        }
        return (System.nanoTime() - begun) / 1e6;
    }

    private static double median(List<Double> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }
}
