package dev.holdfast.replication.mirror;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.datapath.ControlChannel;
import dev.holdfast.replication.datapath.TwinFeed;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.mirror.VolumeWriter;
import dev.holdfast.storage.mirror.WriteLogReader;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The live volume on the idle node of a live migration. It gets each write of the other one, and no machine boots from it. */
final class TwinVolume {
    private final MirrorStore store;
    private final Snapshot base;
    private final Closeable lock;
    private final VolumeWriter writer;
    private final BooleanSupplier wanted;
    private boolean isClosed;
    private boolean isKnown;

    /** Until the log has ended the migration to that epoch. It has to show it already. */
    TwinVolume(MirrorNode node, String guest, String volume, long epoch, Snapshot base) throws IOException {
        this.store = node.store(volume);
        this.base = base;
        this.writer = new VolumeWriter(node.driver().livePath(volume));
        this.wanted = () -> node.migration(guest, epoch).isPresent();
        store.noteMigration(epoch);
        this.lock = node.sockets(guest).lockVolume();
        if (lock == null) {
            throw new IOException("its volume is in use");
        }
    }

    boolean isWanted() {
        return wanted.getAsBoolean();
    }

    /** It differs from its snapshot in these blocks, and nobody else writes to it any more. */
    synchronized void differsIn(Map<String, BitSet> blocks) {
        writer.written().putAll(blocks);
        isKnown = true;
    }

    /** Returns the bytes that it lacked. */
    synchronized long catchUp(WriteLogReader log) throws IOException {
        if (isClosed) {
            throw new IOException("it is given up");
        }
        long bytes = log.replay(writer);
        writer.sync();
        return bytes;
    }

    /**
     * Applies each further change of a session. Those wait meanwhile.
     *
     * @param rest what the volume lacks of the session's log; null for nothing
     */
    void follow(ControlChannel feed, WriteLogReader rest) throws IOException {
        TwinFeed.Twin taker = _ -> false;
        try {
            if (rest != null) {
                catchUp(rest);
            }
            taker = this::take;
        } finally {
            TwinFeed.Twin chosen = taker;
            Thread.ofPlatform().daemon().name("twin").start(() -> TwinFeed.apply(feed, chosen));
        }
    }

    private synchronized boolean take(Change change) throws IOException {
        if (isClosed) {
            return false;
        }
        writer.apply(change);
        if (change.kind() == Change.Kind.FLUSH) {
            writer.sync();
        }
        return true;
    }

    /** The machine here takes it. Returns where it differs from its snapshot. */
    synchronized Map<String, BitSet> takeOver() throws IOException {
        isKnown = false;
        close();
        return writer.written();
    }

    synchronized void close() throws IOException {
        boolean notes = isKnown && !isClosed;
        isClosed = true;
        try (lock;
                writer) {
            if (notes) {
                store.noteWritten(base, writer.written());
            }
        }
    }
}
