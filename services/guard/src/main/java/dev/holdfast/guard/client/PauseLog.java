package dev.holdfast.guard.client;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * When Holdfast itself kept one run of a guest from answering: by a hook, a freeze, a pause, a copy or a mirror. Replication
 * writes it, and the probe reads it after a failure. They may be two processes, so it is a file: a ring of spans on
 * {@link System#nanoTime}, which on Linux is one clock for all processes.
 */
public final class PauseLog {

    /** A pause that nobody ends, because its service was killed, ends by itself after this long. */
    public static final Duration LONGEST = Duration.ofMinutes(5);

    /** Three pauses a second, for longer than the longest probe. */
    private static final int SLOTS = 256;

    /** Behind the ring are the two slots of {@link WritePause}. */
    static final int FIRST_FREE_SLOT = SLOTS;

    /** Epoch, beginning and end. */
    private static final int SLOT_BYTES = 3 * Long.BYTES;

    private static final Duration LONGEST_REST = Duration.ofSeconds(10);

    private final Path file;
    private final long epoch;
    private int nextSlot;
    private long restsUntil = System.nanoTime();

    /** Touches no file yet. */
    public PauseLog(Path runFolder, String guest, long epoch) {
        this.file = runFolder.resolve("pauses").resolve(guest);
        this.epoch = epoch;
    }

    /** A pause begins. Pauses may overlap. */
    public synchronized Entry begin() {
        Entry entry = new Entry(nextSlot, System.nanoTime());
        nextSlot = (nextSlot + 1) % SLOTS;
        entry.endWithin(LONGEST);
        return entry;
    }

    /**
     * How much longer the guest is to be left alone: a quarter of its last pause. Were it paused without a break, no
     * probe would ever count.
     */
    public synchronized Duration rest() {
        return Duration.ofNanos(Math.max(0, restsUntil - System.nanoTime()));
    }

    /** How long the guest was paused between two values of {@link System#nanoTime}; zero if the file is unreadable. */
    public Duration between(long from, long to) {
        long paused = 0;
        long counted = from;
        for (Span span : spans()) {
            long end = Math.min(span.until(), to);
            paused += Math.max(0, end - Math.max(span.from(), counted));
            counted = Math.max(counted, end);
        }
        return Duration.ofNanos(paused);
    }

    /** Whether a pause is open still, as after its service was killed. */
    public boolean isOpen() {
        long now = System.nanoTime();
        return spans().stream().anyMatch(span -> span.until() - span.from() == LONGEST.toNanos() && span.until() > now);
    }

    record Span(long from, long until) {}

    List<Span> spans() {
        ByteBuffer slots;
        try {
            slots = ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (IOException neverPaused) {
            return List.of();
        }
        List<Span> spans = new ArrayList<>();
        while (slots.remaining() >= SLOT_BYTES) {
            boolean ofThisRun = slots.getLong() == epoch;
            Span span = new Span(slots.getLong(), slots.getLong());
            if (ofThisRun) {
                spans.add(span);
            }
        }
        spans.sort(Comparator.comparingLong(Span::from));
        return spans;
    }

    /** Not through a channel: an interrupted thread has to end its pause, too. */
    void write(int slot, Span span) {
        file.getParent().toFile().mkdir();
        try (RandomAccessFile ring = new RandomAccessFile(file.toFile(), "rw")) {
            ring.seek((long) slot * SLOT_BYTES);
            ring.write(ByteBuffer.allocate(SLOT_BYTES)
                    .putLong(epoch)
                    .putLong(span.from())
                    .putLong(span.until())
                    .array());
        } catch (IOException diskFull) {
            // The snapshot is taken all the same, and probes count meanwhile.
        }
    }

    /** One pause. */
    public final class Entry {

        private final int slot;
        private final long from;
        private long until;

        private Entry(int slot, long from) {
            this.slot = slot;
            this.from = from;
            this.until = from + LONGEST.toNanos();
        }

        /** The guest runs again. */
        public void end() {
            endWithin(Duration.ZERO);
        }

        /** It is not known when the guest runs again: the pause counts for so much longer at most. */
        public void endWithin(Duration time) {
            synchronized (PauseLog.this) {
                long now = System.nanoTime();
                if (now <= until) {
                    until = Math.min(until, now + time.toNanos());
                    write(slot, new Span(from, until));
                    restsUntil = Math.max(restsUntil, now + Math.min((now - from) / 4, LONGEST_REST.toNanos()));
                }
            }
        }
    }
}
