package dev.holdfast.replication.datapath;

import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.storage.mirror.Change;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * The owner's end of one generation of a mirror. A change counts as written when the other node has confirmed it. Once the link
 * has failed, changes wait until it is released; it never comes back (rule M5). A local error never fails it, and
 * neither does time: the node says when the other one is too slow.
 */
final class MirrorLink {
    private static final Duration PING_INTERVAL = Duration.ofMillis(250);

    private record Unconfirmed(long sentAt, Runnable done) {}

    private final LinkOrder.Target target;
    private final Tunnel tunnel;
    private final Queue<Unconfirmed> unconfirmed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final Map<String, BitSet> written = new HashMap<>();
    private final Change controlChange = new Change();
    /** Flushes of QEMU that wait until the firmware's files can be read. QEMU has a limit on requests in flight. */
    private final List<Runnable> heldFlushes = new ArrayList<>();

    private FirmwareFiles firmware;
    private volatile boolean isFirmwareUnreadable;
    /** Changes are numbered from 1. */
    private long sent;
    /** The last change that a flush has to make durable. */
    private long lastWrite;
    /** The last change that is known to be durable on the other node. */
    private volatile long durable;

    private boolean released;
    private volatile boolean leaving;
    private volatile long firstConfirmedCut = Long.MAX_VALUE;
    private volatile long lastCut;
    private volatile long bytesSinceCut;

    MirrorLink(LinkOrder.Target target, Tunnel tunnel) {
        tunnel.waitWhile(() -> true);
        this.target = target;
        this.tunnel = tunnel;
        Thread.ofPlatform().daemon().name("mirror-answers").start(this::readAnswers);
        Thread.ofPlatform().daemon().name("mirror-pings").start(this::sendPings);
    }

    long generation() {
        return target.generation();
    }

    /** From now on, each flush and each ping first sends what has changed in these files. */
    synchronized void include(FirmwareFiles files) {
        firmware = files;
    }

    /** QEMU flushes its own file first, and then the relay. The other node has often synced meanwhile, and is then not asked. */
    synchronized void send(Change change, Runnable done) {
        if (change.kind() == Change.Kind.FLUSH) {
            sendFirmware();
            if (holdsFlushes()) {
                heldFlushes.add(done);
            } else if (durable >= lastWrite && !hasFailed()) {
                done.run();
            } else {
                sendFlush(done);
            }
        } else {
            transmit(change, done);
        }
        flushTunnel();
    }

    private void sendFlush(Runnable done) {
        long before = sent;
        transmit(controlChange.set(Change.Kind.FLUSH, 0), () -> {
            durable = before;
            done.run();
        });
    }

    private void flushTunnel() {
        try {
            if (!hasFailed()) {
                tunnel.out().flush();
            }
        } catch (IOException failed) {
            fail(ControlChannel.reason(failed));
        }
    }

    private void transmit(Change change, Runnable done) {
        if (released) {
            done.run();
            return;
        }
        sent++;
        if (change.kind() != Change.Kind.PING && change.kind() != Change.Kind.FLUSH) {
            lastWrite = sent;
        }
        unconfirmed.add(new Unconfirmed(System.nanoTime(), done));
        change.noteIn(written);
        bytesSinceCut += change.size();
        try {
            if (!hasFailed()) {
                tunnel.out().write(change.encoded().array(), 0, change.size());
            }
        } catch (IOException failed) {
            fail(ControlChannel.reason(failed));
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
                heldFlushes.forEach(this::sendFlush);
                heldFlushes.clear();
            }
            return hasChanged;
        } catch (IOException unreadable) {
            isFirmwareUnreadable = true;
            return false;
        }
    }

    /** Whether flushes wait because the firmware's files cannot be read. Each flush and each ping tries again. */
    private boolean holdsFlushes() {
        return isFirmwareUnreadable && !hasFailed();
    }

    /** Marks the place in the write log after which the snapshot of that sequence is taken. */
    synchronized void cut(long sequence) {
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

    /** See {@link DataPath#settle}. Call it only after the machine has stopped writing. */
    Map<String, BitSet> settle() throws IOException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        send(new Change().set(Change.Kind.FLUSH, 0), () -> done.complete(true));
        while (!done.isDone() && !hasFailed()) {
            done.copy()
                    .completeOnTimeout(false, PING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        if (hasFailed()) {
            throw new IOException(failure.get());
        }
        synchronized (this) {
            Map<String, BitSet> blocks = new HashMap<>();
            written.forEach((file, bits) -> blocks.put(file, (BitSet) bits.clone()));
            return blocks;
        }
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
        long confirmed = 0;
        try {
            while (true) {
                int answer = tunnel.in().readInt();
                switch (answer) {
                    case MirrorSession.FAILED ->
                        throw new IOException(tunnel.in().readUTF());
                    case MirrorSession.LEAVING -> leaving = true;
                    case MirrorSession.DURABLE -> durable = confirmed;
                    default -> {
                        confirmed += Math.max(0, answer);
                        confirm(answer);
                    }
                }
            }
        } catch (IOException failed) {
            fail(ControlChannel.reason(failed));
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

    /** It takes no lock, so it waits for no write. */
    RelayStatus.Link status() {
        Unconfirmed oldest = unconfirmed.peek();
        return new RelayStatus.Link(
                target,
                failure.get(),
                oldest == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - oldest.sentAt()),
                leaving,
                holdsFlushes(),
                new RelayStatus.Cuts(firstConfirmedCut, lastCut, bytesSinceCut));
    }

    private boolean hasFailed() {
        return failure.get() != null;
    }

    /** Ends the link. Unconfirmed changes go on waiting. */
    void fail(String why) {
        if (failure.compareAndSet(null, why)) {
            tunnel.close();
        }
    }

    /** Ends the link, and counts every change as written. Rule M2 says when. */
    void release() {
        fail("it was released");
        synchronized (this) {
            released = true;
            confirm(unconfirmed.size());
            heldFlushes.forEach(Runnable::run);
            heldFlushes.clear();
        }
    }
}
