package dev.holdfast.operations.doctor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** How long a disk takes to make a small write durable. */
public final class FsyncTimes {
    private static final int WRITES = 20;
    private static final int RECORD_BYTES = 1024;
    private static final Duration AT_MOST = Duration.ofSeconds(1);

    private FsyncTimes() {}

    /** Small records, each made durable before the next, in a file of its own that is gone afterwards. The shortest first. */
    public static List<Duration> measure(Path folder) throws IOException {
        Path file = Files.createTempFile(folder, "doctor-", ".tmp");
        List<Duration> took = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long begun = System.nanoTime();
            while (took.size() < WRITES && System.nanoTime() - begun < AT_MOST.toNanos()) {
                long before = System.nanoTime();
                channel.write(ByteBuffer.allocate(RECORD_BYTES));
                channel.force(true);
                took.add(Duration.ofNanos(System.nanoTime() - before));
            }
        } finally {
            Files.deleteIfExists(file);
        }
        return took.stream().sorted().toList();
    }
}
