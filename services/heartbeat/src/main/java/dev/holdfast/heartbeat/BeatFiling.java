package dev.holdfast.heartbeat;

import dev.holdfast.core.agent.DiskRule;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.message.Heartbeat;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files the beats that one incarnation knows, its own and those of the others: when any node has begun a new incarnation, then
 * once a minute, and at its end.
 */
public final class BeatFiling implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BeatFiling.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration STUCK = Duration.ofSeconds(60);

    private final String node;
    private final BeatsFile file;
    private final Supplier<Optional<KnownBeat>> own;
    private final LongSupplier unacknowledged;
    private final SeenBeats others;
    private final Ticks ticks = new Ticks("beats-filed", () -> LOOK, this::look);
    private KnownBeats filed;
    private boolean closed;
    private volatile long filedSeq;
    private volatile long doneAt = System.nanoTime();

    /** @param own the newest beat of this incarnation that the log took; empty before the first */
    public BeatFiling(String node, BeatsFile file, Supplier<Optional<KnownBeat>> own, LongSupplier unacknowledged, SeenBeats others) {
        this.node = node;
        this.file = file;
        this.own = own;
        this.unacknowledged = unacknowledged;
        this.others = others;
    }

    public void begin() {
        ticks.begin();
    }

    synchronized void look() {
        if (!closed) {
            file(false);
        }
    }

    private void file(boolean isLast) {
        try {
            KnownBeats before = filed == null ? file.read() : filed;
            KnownBeats known = own.get().map(newest -> before.with(node, newest)).orElse(before);
            for (Map.Entry<String, Heartbeat.Seen> seen : others.now().entrySet()) {
                known = known.with(seen.getKey(), new KnownBeat(
                        seen.getValue().incarnation(), seen.getValue().seq(), seen.getValue().offset()));
            }
            boolean isDropped = false;
            if (unacknowledged.getAsLong() > DiskRule.OVERDUE) {
                // A disarmed node in a long cut: its next beat on the log would prove that this disk went back.
                known = known.without(node);
                isDropped = before.of(node).isPresent();
            }
            boolean isDue = isDropped || known.isNewsAfter(before);
            if (isDue || isLast && !known.equals(before)) {
                file.write(known);
            }
            filed = isDue ? known : before;
            doneAt = System.nanoTime();
            filedSeq = own.get().isPresent() ? filed.of(node).map(KnownBeat::seq).orElse(0L) : 0;
        } catch (ClosedByInterruptException interrupted) {
            LOG.debug("Interrupted while saving the latest known heartbeats. The file on disk is whole.");
        } catch (IOException failed) {
            if (filedSeq != Long.MAX_VALUE) {
                LOG.warn("Cannot save the latest known heartbeats to disk, retrying: {}", failed.getMessage());
                forget();
            }
        }
    }

    /** What was filed before would soon prove that this disk went back. */
    private void forget() {
        try {
            file.forget();
            filed = KnownBeats.NONE;
            filedSeq = Long.MAX_VALUE;
        } catch (IOException stuck) {
            LOG.warn("Cannot delete the outdated file of known heartbeats: {}", stuck.getMessage());
        }
    }

    /**
     * Whether the disk has taken nothing for so long that this incarnation must end: the log would know more of it than its own
     * disk, as if that had gone back. Takes no lock.
     */
    public boolean isOverdue() {
        return System.nanoTime() - doneAt > STUCK.toNanos()
                && own.get().filter(newest -> newest.seq() - DiskRule.OVERDUE > filedSeq).isPresent();
    }

    @Override
    public synchronized void close() {
        ticks.endNow();
        closed = true;
        // A node is stopped by an interrupt, and an interrupted thread cannot write to a channel.
        boolean wasInterrupted = Thread.interrupted();
        file(true);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
