package dev.holdfast.host.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Writes a little to a folder again and again, in a thread of its own, since whoever touches a disk that hangs, hangs too. How
 * long that takes is at hand at any time.
 */
public final class DiskProbe implements AutoCloseable {

    /** Its first 8 bytes are this probe's. */
    public static final String FILE = ".disk-probe";

    /** Returns when something new is on the disk. */
    interface Write {
        void once() throws IOException;
    }

    private final Path folder;
    private final Duration every;
    private final Write write;
    private final LongSupplier nanos;
    private final Thread thread;
    private volatile Newest newest;

    /** @param took zero while it is under way */
    private record Newest(long begunAt, boolean done, Duration took) {}

    /** Begins at once. @param every from the end of one write to the next */
    public static DiskProbe of(Path folder, Duration every) {
        DiskProbe probe = new DiskProbe(folder, every, () -> write(folder.resolve(FILE)), System::nanoTime);
        probe.thread.start();
        return probe;
    }

    DiskProbe(Path folder, Duration every, Write write, LongSupplier nanos) {
        this.folder = folder;
        this.every = every;
        this.write = write;
        this.nanos = nanos;
        this.newest = new Newest(nanos.getAsLong(), true, Duration.ZERO);
        this.thread = Thread.ofPlatform().daemon().name("disk-probe-" + folder.getFileName()).unstarted(this::run);
    }

    public Path folder() {
        return folder;
    }

    /** For how long a write has been waited for; zero if none is under way. */
    public Duration pending() {
        Newest last = newest;
        return last.done() ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - last.begunAt());
    }

    /** What the newest write took, or has taken until now if that is longer already. */
    public Duration latest() {
        Duration pending = pending();
        Duration took = newest.took();
        return pending.compareTo(took) > 0 ? pending : took;
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                once();
                Thread.sleep(every);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    void once() {
        long begun = nanos.getAsLong();
        newest = new Newest(begun, false, newest.took());
        try {
            write.once();
        } catch (IOException answer) {
            // A disk that is full or broken does answer, and whoever needs it says so.
        }
        newest = new Newest(begun, true, Duration.ofNanos(nanos.getAsLong() - begun));
    }

    /** What one write to that folder takes, waited for as long as that is. */
    public static Duration once(Path folder) throws IOException {
        long begun = System.nanoTime();
        write(folder.resolve(FILE));
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private static void write(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(Long.BYTES).putLong(System.nanoTime()).flip());
            channel.force(false);
        }
    }

    /** Writes no more. A write that hangs is left behind. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
