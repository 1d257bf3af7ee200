package dev.holdfast.storage.volume;

import dev.holdfast.storage.directory.Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;

/**
 * Prints how long a guest stands still for a snapshot of one large file in which a few blocks are new: once they were
 * written before it, and once the guest writes to the file up to the last moment, so that it has to be read in the pause.
 * {@code PauseBenchmark <folder> <MiB> <rounds>}
 */
final class PauseBenchmark {

    private static final int BLOCKS = 20;

    private PauseBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        int mebibytes = Integer.parseInt(arguments[1]);
        int rounds = Integer.parseInt(arguments[2]);
        Store store = Store.open(Path.of(arguments[0]));
        store.driver.create(Store.GUEST);
        Path file = store.live().resolve("database");
        Random random = new Random(1);
        byte[] chunk = new byte[1024 * 1024];
        try (var out = Files.newOutputStream(file)) {
            for (int i = 0; i < mebibytes; i++) {
                random.nextBytes(chunk);
                out.write(chunk);
            }
        }
        store.snapshot(1, 1);
        for (int round = 0; round < 2 * rounds; round++) {
            boolean restless = round % 2 == 1;
            write(file, random);
            Thread.sleep(200);
            SnapshotOutcome outcome = store.driver.snapshot(store.request(1, round + 2, atMost -> {
                if (restless) {
                    write(file, random);
                }
                return () -> true;
            }));
            System.out.println(
                    (restless ? "written to the last moment" : "written before") + ": paused " + outcome.pause().toMillis() + " ms");
            store.driver.retain(Store.GUEST, 1, Set.of());
        }
    }

    private static void write(Path file, Random random) throws IOException {
        byte[] bytes = new byte[8192];
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            for (int i = 0; i < BLOCKS; i++) {
                random.nextBytes(bytes);
                open.seek(random.nextLong(open.length() / bytes.length) * bytes.length);
                open.write(bytes);
            }
        }
    }
}
