package dev.holdfast.heartbeat;

import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the crashes of the node's process (rule V8). Each process that has run for a few seconds adds its start to the file
 * {@code run/starts}, and takes it out when it ends in order. What the next process finds there has crashed.
 */
@NullMarked
public final class CrashLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrashLog.class);

    private final Path file;
    private final String bootId;
    private final Supplier<Duration> clock;
    private final List<Duration> crashed;
    private boolean isNoted;
    private boolean isClosed;

    /** @param clock is the same for all processes of one boot */
    public CrashLog(Path runFolder, String bootId, Supplier<Duration> clock) {
        this.file = runFolder.resolve("starts");
        this.bootId = bootId;
        this.clock = clock;
        this.crashed = read();
    }

    private List<Duration> read() {
        try {
            List<String> lines = Files.readAllLines(file);
            return lines.isEmpty() || !lines.getFirst().equals(bootId)
                    ? List.of()
                    : lines.stream()
                            .skip(1)
                            .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
                            .filter(start -> CrashCount.isRecent(start, clock.get()))
                            .toList();
        } catch (IOException | NumberFormatException none) {
            return List.of();
        }
    }

    /** Does not block. */
    public int crashes() {
        return CrashCount.of(crashed, clock.get());
    }

    /** The process has sent a heartbeat. Does not block. */
    public void noteLater() {
        CompletableFuture.delayedExecutor(
                        CrashCount.COUNTS_AFTER.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(this::note);
    }

    /** From now on, an end without {@link #close} is a crash. */
    synchronized void note() {
        if (!isNoted && !isClosed) {
            isNoted = true;
            write(Stream.concat(crashed.stream(), Stream.of(clock.get())));
        }
    }

    private void write(Stream<Duration> starts) {
        try {
            AtomicFile.replaceUnsynced(
                    file,
                    starts.map(start -> start.toMillis() + "\n").collect(Collectors.joining("", bootId + "\n", "")));
        } catch (IOException diskFull) {
            LOG.warn("Cannot count the crashes of this process: {}", diskFull.toString());
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (isNoted) {
            write(crashed.stream());
        }
    }
}
