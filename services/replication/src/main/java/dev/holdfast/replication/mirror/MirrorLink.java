package dev.holdfast.replication.mirror;

import dev.holdfast.core.message.Snapshot;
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
    /** For one change. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration PING_EVERY = Duration.ofMillis(250);

    private record Unconfirmed(long sentAt, Runnable done) {}

    private final Tunnel tunnel;
    private final Runnable news;
    private final BooleanSupplier isPatient;
    private final Queue<Unconfirmed> unconfirmed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final Map<String, BitSet> written = new HashMap<>();
    private final Change own = new Change();
    /** Flushes of QEMU that wait until the firmware's files can be read. QEMU has a limit on requests in flight. */
    private final List<Runnable> held = new ArrayList<>();

    private FirmwareFiles firmware;
    private volatile boolean isFirmwareUnreadable;
    /** Null if anything was sent after it. */
    private CompletableFuture<Void> lastFlush;

    private long unflushed;
    private boolean flushesEachWrite;
    private boolean released;
    private volatile boolean leaving;
    private volatile long firstCut = Long.MAX_VALUE;
    private volatile long lastCut;
    private volatile long bytesSinceCut;

    /**
     * @param news runs when it has failed, begins to hold flushes, or the other node wants to leave
     * @param isPatient whether giving up would release no write now; then no silence ends it
     */
    public MirrorLink(Tunnel tunnel, Runnable news, BooleanSupplier isPatient) {
        this.isPatient = isPatient;
        tunnel.waitWhile(isPatient);
        this.tunnel = tunnel;
        this.news = news;
        Thread.ofPlatform().daemon().name("mirror-answers").start(this::hear);
        Thread.ofPlatform().daemon().name("mirror-pings").start(this::ping);
    }

    /** From now on these are no older there than the last flush, or the last ping. */
    synchronized void include(FirmwareFiles files) {
        firmware = files;
    }

    /**
     * QEMU flushes its own file first, and then the relay. So while a machine flushes after each write, as a database does, the
     * flush is sent along with the write, and both disks work at the same time.
     */
    public synchronized void send(Change change, Runnable done) {
        if (change.kind() == Change.Kind.FLUSH) {
            flushesEachWrite = unflushed == 1;
            unflushed = 0;
            sendFirmware();
            if (holdsFlushes()) {
                held.add(done);
            } else {
                (lastFlush == null || failure.get() != null ? sendFlush() : lastFlush).thenRun(done);
            }
        } else {
            transmit(change, done);
            if (++unflushed == 1 && flushesEachWrite) {
                sendFlush();
            }
        }
        push();
    }

    private CompletableFuture<Void> sendFlush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        transmit(own.set(Change.Kind.FLUSH, 0), () -> done.complete(null));
        lastFlush = done;
        return done;
    }

    private void push() {
        try {
            if (failure.get() == null) {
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
            if (failure.get() == null) {
                tunnel.out().write(change.encoded().array(), 0, change.size());
            }
        } catch (IOException failed) {
            fail(MirrorNode.reason(failed));
        }
    }

    /** Returns whether a flush has to follow. */
    private boolean sendFirmware() {
        if (firmware == null || failure.get() != null) {
            return false;
        }
        boolean wasUnreadable = isFirmwareUnreadable;
        try {
            boolean hasChanged = firmware.sendChanges(change -> transmit(change, () -> {}));
            isFirmwareUnreadable = false;
            if (wasUnreadable) {
                CompletableFuture<Void> flushed = sendFlush();
                held.forEach(flushed::thenRun);
                held.clear();
            }
            return hasChanged;
        } catch (IOException unreadable) {
            isFirmwareUnreadable = true;
            if (!wasUnreadable) {
                news.run();
            }
            return false;
        }
    }

    /** Whether flushes wait because the firmware's files cannot be read. Each flush and each ping tries again. */
    boolean holdsFlushes() {
        return isFirmwareUnreadable && failure.get() == null;
    }

    /** The snapshot of that sequence is taken after this. */
    public synchronized void cut(long sequence) {
        if (sequence > lastCut) {
            transmit(own.set(Change.Kind.CUT, sequence), () -> firstCut = Math.min(firstCut, sequence));
            push();
            lastCut = sequence;
            bytesSinceCut = 0;
            written.clear();
            Optional.ofNullable(firmware).ifPresent(FirmwareFiles::forget);
        }
    }

    /** Done once all before it is durable there, or the link is released. */
    synchronized CompletableFuture<Void> flush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        send(own.set(Change.Kind.FLUSH, 0), () -> done.complete(null));
        return done;
    }

    private void ping() {
        while (failure.get() == null) {
            synchronized (this) {
                transmit(own.set(sendFirmware() ? Change.Kind.FLUSH : Change.Kind.PING, 0), () -> {});
                push();
            }
            LockSupport.parkNanos(PING_EVERY.toNanos());
        }
    }

    private void hear() {
        try {
            while (true) {
                int answer = tunnel.in().readInt();
                if (answer == MirrorSession.FAILED) {
                    throw new IOException(tunnel.in().readUTF());
                }
                if (answer == MirrorSession.LEAVING) {
                    leaving = true;
                    news.run();
                }
                confirm(answer);
            }
        } catch (IOException failed) {
            fail(MirrorNode.reason(failed));
        }
    }

    private void confirm(int count) {
        for (int i = 0; i < count; i++) {
            Optional.ofNullable(unconfirmed.poll())
                    .ifPresent(oldest -> oldest.done().run());
        }
    }

    /** Why it has failed; empty while it works. Asking ends one that is too slow, and waits for no write. */
    public Optional<String> failure() {
        if (failure.get() == null && isOverdue() && !isPatient.getAsBoolean()) {
            fail("no answer for " + PATIENCE.toSeconds() + " s");
        }
        return Optional.ofNullable(failure.get());
    }

    /** Whether changes wait for its release, or for longer than a mirror may take. */
    boolean holdsWrites() {
        return failure.get() != null || isOverdue();
    }

    private boolean isOverdue() {
        Unconfirmed oldest = unconfirmed.peek();
        return oldest != null && System.nanoTime() - oldest.sentAt() > PATIENCE.toNanos();
    }

    /** Ends it, and confirms nothing. */
    public void fail(String why) {
        if (failure.compareAndSet(null, why)) {
            tunnel.close();
            news.run();
        }
    }

    /** Ends it, and counts every change as written. Rule M2 says when. */
    public void release() {
        fail("it was released");
        synchronized (this) {
            released = true;
            confirm(unconfirmed.size());
            held.forEach(Runnable::run);
            held.clear();
        }
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Rule M3: whether the other node has all that was written since before that snapshot. */
    boolean completes(Snapshot snapshot) {
        return snapshot.sequence() >= firstCut;
    }

    /** What a failover would replay; 0 while a newer snapshot than that one is on its way. */
    long bytesAfter(Snapshot snapshot) {
        return snapshot.sequence() == lastCut ? bytesSinceCut : 0;
    }

    /** The blocks that were written since the last cut, by file. To be asked when no more are. */
    synchronized Map<String, BitSet> written() {
        return written;
    }
}
