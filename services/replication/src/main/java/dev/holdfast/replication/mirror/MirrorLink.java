package dev.holdfast.replication.mirror;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.storage.mirror.Change;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The owner's end of one generation of a mirror. A change counts as written when the other node has confirmed it. Once the link
 * has failed, changes wait until it is released; it never comes back (rule M5). A local error never fails it.
 */
public final class MirrorLink {
    /** How long the other node may take to confirm one change. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PING_INTERVAL = Duration.ofMillis(250);

    private record Unconfirmed(long sentAt, Runnable done) {}

    private final Tunnel tunnel;
    private final Runnable wakeOwner;
    private final BooleanSupplier mustKeepWaiting;
    private final Queue<Unconfirmed> unconfirmed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final Map<String, BitSet> written = new HashMap<>();
    private final Change controlChange = new Change();
    /** Flushes of QEMU that wait until the firmware's files can be read. QEMU has a limit on requests in flight. */
    private final List<Runnable> heldFlushes = new ArrayList<>();

    private FirmwareFiles firmware;
    private volatile boolean isFirmwareUnreadable;
    /** The last flush that was sent, which a flush of QEMU can share; null if anything was sent after it. */
    private CompletableFuture<Void> lastFlush;

    private long writesSinceFlush;
    private boolean flushesEachWrite;
    private boolean released;
    private volatile boolean leaving;
    private volatile long firstConfirmedCut = Long.MAX_VALUE;
    private volatile long lastCut;
    private volatile long bytesSinceCut;

    /**
     * @param wakeOwner runs when it has failed, begins to hold flushes, or the other node wants to leave
     * @param mustKeepWaiting whether a failure would release no write at present; the link then has no timeout
     */
    public MirrorLink(Tunnel tunnel, Runnable wakeOwner, BooleanSupplier mustKeepWaiting) {
        this.mustKeepWaiting = mustKeepWaiting;
        tunnel.waitWhile(mustKeepWaiting);
        this.tunnel = tunnel;
        this.wakeOwner = wakeOwner;
        Thread.ofPlatform().daemon().name("mirror-answers").start(this::readAnswers);
        Thread.ofPlatform().daemon().name("mirror-pings").start(this::sendPings);
    }

    /** From now on, each flush and each ping first sends what has changed in these files. */
    synchronized void include(FirmwareFiles files) {
        firmware = files;
    }

    /**
     * QEMU flushes its own file first, and then the relay. So while a machine flushes after each write, as a database does, the
     * flush is sent along with the write, and both disks work at the same time.
     */
    public synchronized void send(Change change, Runnable done) {
        if (change.kind() == Change.Kind.FLUSH) {
            flushesEachWrite = writesSinceFlush == 1;
            writesSinceFlush = 0;
            sendFirmware();
            if (holdsFlushes()) {
                heldFlushes.add(done);
            } else {
                boolean isFlushedAlready = lastFlush != null && !hasFailed();
                CompletableFuture<Void> flushed = isFlushedAlready ? lastFlush : sendFlush();
                flushed.thenRun(done);
            }
        } else {
            transmit(change, done);
            writesSinceFlush++;
            if (flushesEachWrite && writesSinceFlush == 1) {
                sendFlush();
            }
        }
        flushTunnel();
    }

    private CompletableFuture<Void> sendFlush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        transmit(controlChange.set(Change.Kind.FLUSH, 0), () -> done.complete(null));
        lastFlush = done;
        return done;
    }

    private void flushTunnel() {
        try {
            if (!hasFailed()) {
                tunnel.out().flush();
            }
        } catch (IOException failed) {
            fail(MirrorNode.reason(failed));
        }
    }

    private void transmit(Change change, Runnable done) {
        lastFlush = null;
        if (released) {
            done.run();
            return;
        }
        unconfirmed.add(new Unconfirmed(System.nanoTime(), done));
        change.noteIn(written);
        bytesSinceCut += change.size();
        try {
            if (!hasFailed()) {
                tunnel.out().write(change.encoded().array(), 0, change.size());
            }
        } catch (IOException failed) {
            fail(MirrorNode.reason(failed));
        }
    }

    /** Returns whether a flush has to follow. */
    private boolean sendFirmware() {
        if (firmware == null || hasFailed()) {
            return false;
        }
        boolean wasUnreadable = isFirmwareUnreadable;
        try {
            boolean hasChanged = firmware.sendChanges(change -> transmit(change, () -> {}));
            isFirmwareUnreadable = false;
            if (wasUnreadable) {
                CompletableFuture<Void> flushed = sendFlush();
                heldFlushes.forEach(flushed::thenRun);
                heldFlushes.clear();
            }
            return hasChanged;
        } catch (IOException unreadable) {
            isFirmwareUnreadable = true;
            if (!wasUnreadable) {
                wakeOwner.run();
            }
            return false;
        }
    }

    /** Whether flushes wait because the firmware's files cannot be read. Each flush and each ping tries again. */
    boolean holdsFlushes() {
        return isFirmwareUnreadable && !hasFailed();
    }

    /** Marks the place in the write log after which the snapshot of that sequence is taken. */
    public synchronized void cut(long sequence) {
        if (sequence > lastCut) {
            transmit(
                    controlChange.set(Change.Kind.CUT, sequence),
                    () -> firstConfirmedCut = Math.min(firstConfirmedCut, sequence));
            flushTunnel();
            lastCut = sequence;
            bytesSinceCut = 0;
            written.clear();
            if (firmware != null) {
                firmware.forget();
            }
        }
    }

    /** Completes when all earlier changes are durable on the other node, or the link is released. */
    synchronized CompletableFuture<Void> flush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        send(controlChange.set(Change.Kind.FLUSH, 0), () -> done.complete(null));
        return done;
    }

    private void sendPings() {
        while (!hasFailed()) {
            synchronized (this) {
                boolean hasFirmwareChanged = sendFirmware();
                transmit(controlChange.set(hasFirmwareChanged ? Change.Kind.FLUSH : Change.Kind.PING, 0), () -> {});
                flushTunnel();
            }
            LockSupport.parkNanos(PING_INTERVAL.toNanos());
        }
    }

    private void readAnswers() {
        try {
            while (true) {
                int answer = tunnel.in().readInt();
                if (answer == MirrorSession.FAILED) {
                    throw new IOException(tunnel.in().readUTF());
                }
                if (answer == MirrorSession.LEAVING) {
                    leaving = true;
                    wakeOwner.run();
                }
                confirm(answer);
            }
        } catch (IOException failed) {
            fail(MirrorNode.reason(failed));
        }
    }

    private void confirm(int count) {
        for (int i = 0; i < count; i++) {
            Unconfirmed oldest = unconfirmed.poll();
            if (oldest != null) {
                oldest.done().run();
            }
        }
    }

    /** Why the link has failed; empty while it works. This call fails a link whose answer is overdue. It waits for no write. */
    public Optional<String> failure() {
        if (!hasFailed() && isOverdue() && !mustKeepWaiting.getAsBoolean()) {
            fail("no answer for " + CONFIRM_TIMEOUT.toSeconds() + " s");
        }
        return Optional.ofNullable(failure.get());
    }

    /** Whether changes wait for its release, or for longer than a mirror may take. */
    boolean holdsWrites() {
        return hasFailed() || isOverdue();
    }

    private boolean hasFailed() {
        return failure.get() != null;
    }

    private boolean isOverdue() {
        Unconfirmed oldest = unconfirmed.peek();
        return oldest != null && System.nanoTime() - oldest.sentAt() > CONFIRM_TIMEOUT.toNanos();
    }

    /** Ends the link. Unconfirmed changes go on waiting. */
    public void fail(String why) {
        if (failure.compareAndSet(null, why)) {
            tunnel.close();
            wakeOwner.run();
        }
    }

    /** Ends the link, and counts every change as written. Rule M2 says when. */
    public void release() {
        fail("it was released");
        synchronized (this) {
            released = true;
            confirm(unconfirmed.size());
            heldFlushes.forEach(Runnable::run);
            heldFlushes.clear();
        }
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Rule M3: whether the other node has all that was written since before that snapshot. */
    boolean completes(Snapshot snapshot) {
        return snapshot.sequence() >= firstConfirmedCut;
    }

    /** What a failover would replay; 0 while a newer snapshot than that one is on its way. */
    long bytesAfter(Snapshot snapshot) {
        return snapshot.sequence() == lastCut ? bytesSinceCut : 0;
    }

    /** The blocks that were written since the last cut, by file. Call it only after the machine has stopped writing. */
    synchronized Map<String, BitSet> written() {
        return written;
    }
}
