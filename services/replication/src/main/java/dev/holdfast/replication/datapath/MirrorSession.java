package dev.holdfast.replication.datapath;

import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.WriteLog;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The other end of a {@link MirrorLink}: logs its changes, and answers with how many more it has. While the machine flushes often, a
 * second thread syncs ahead, so that this disk works at the same time as the owner's.
 */
final class MirrorSession {
    /** An answer that the reason follows. */
    static final int FAILED = -1;
    /** An answer: this node stops soon. */
    static final int LEAVING = -2;
    /** An answer: all that was confirmed is durable. An owner of 0.4 passes over it. */
    static final int DURABLE = -3;

    private static final int MOST_AT_ONCE = 32;
    /** After so many writes without a flush, none is expected. */
    private static final int FLUSH_EXPECTED_WITHIN = 64;
    /** So that no flush has much to do. */
    private static final long SYNC_AFTER_BYTES = 8L << 20;

    private final Tunnel tunnel;
    private final WriteLog log;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread syncer =
            Thread.ofPlatform().daemon().name("mirror-syncs").unstarted(this::syncAhead);
    private volatile @Nullable TwinFeed twin;
    private volatile boolean leaving;
    private volatile boolean isOver;
    private volatile long heardAt = System.nanoTime();
    /** Changes that a sync has to make durable. Each is counted after it is in the log, and before it is confirmed. */
    private volatile long appended;

    private long appendedAtFlush = -FLUSH_EXPECTED_WITHIN;

    MirrorSession(Tunnel tunnel, WriteLog log) {
        tunnel.waitWhile(() -> true);
        this.tunnel = tunnel;
        this.log = log;
    }

    /** Returns why it has ended. */
    String run() {
        Change change = new Change();
        syncer.start();
        try (log) {
            while (true) {
                takeSome(change);
            }
        } catch (IOException | RuntimeException failed) {
            isOver = true;
            refuse(ControlChannel.reason(failed));
            return ControlChannel.reason(failed);
        } finally {
            LockSupport.unpark(syncer);
            synchronized (this) {
                cut();
            }
            ended.countDown();
        }
    }

    /** What has arrived together shares one flush. What came before the first flush is answered at once. */
    private void takeSome(Change change) throws IOException {
        boolean flushes = false;
        int count = 0;
        do {
            switch (change.read(tunnel.in()).kind()) {
                case FLUSH -> {
                    if (!flushes && count > 0) {
                        answer(count);
                        count = 0;
                    }
                    flushes = true;
                }
                case PING -> {
                    log.requirePresent();
                    feedTwin(change);
                }
                case WRITE, ZERO, REPLACE, CUT -> append(change);
            }
            heardAt = System.nanoTime();
            count++;
        } while (count < MOST_AT_ONCE
                && change.length() < Change.MOST_DATA
                && tunnel.in().available() > 0);
        if (flushes) {
            appendedAtFlush = appended;
            log.sync();
            feedTwin(change.set(Change.Kind.FLUSH, 0));
        }
        answer(count);
        long unsynced = log.unsyncedBytes();
        if (unsynced > SYNC_AFTER_BYTES || unsynced > 0 && appended - appendedAtFlush < FLUSH_EXPECTED_WITHIN) {
            LockSupport.unpark(syncer);
        }
    }

    private synchronized void append(Change change) throws IOException {
        log.append(change);
        feedTwin(change);
        appended++;
    }

    private synchronized void feedTwin(Change change) throws IOException {
        TwinFeed feed = twin;
        if (feed != null && !feed.send(change)) {
            twin = null;
            feed.end();
        }
    }

    private void syncAhead() {
        try {
            while (!isOver) {
                LockSupport.park();
                long before = appended;
                log.sync();
                synchronized (tunnel) {
                    if (appended == before && twin == null && !isOver) {
                        tunnel.out().writeInt(DURABLE);
                        tunnel.out().flush();
                    }
                }
            }
        } catch (IOException failed) {
            // The log keeps a failure for the next flush, and the session's own thread notices a closed connection.
        }
    }

    private void answer(int count) throws IOException {
        synchronized (tunnel) {
            if (leaving) {
                leaving = false;
                tunnel.out().writeInt(LEAVING);
            }
            tunnel.out().writeInt(count);
            tunnel.out().flush();
        }
    }

    private void refuse(String why) {
        try {
            synchronized (tunnel) {
                tunnel.out().writeInt(FAILED);
                tunnel.out().writeUTF(why);
                tunnel.out().flush();
            }
            // Closed with bytes unread, the connection would be reset, and the reason lost.
            tunnel.in().transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // Its owner needs no reason any more.
        }
    }

    /** From now on each change goes there too. False if the session is over. */
    synchronized boolean feed(TwinFeed feed) throws IOException {
        if (isOver) {
            return false;
        }
        feed.begin();
        TwinFeed earlier = twin;
        twin = feed;
        if (earlier != null) {
            earlier.end();
        }
        return true;
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - heardAt);
    }

    /** Asks the owner to go on without it. */
    void leave() {
        leaving = true;
    }

    void cut() {
        tunnel.close();
        TwinFeed feed = twin;
        if (feed != null) {
            feed.end();
        }
    }

    /** Whether it writes no more by then. */
    boolean awaitEnd(Duration within) {
        try {
            return ended.await(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
