package dev.holdfast.replication.mirror;

import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.mirror.WriteLogReader;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The other end of a {@link MirrorLink}: logs its changes, and answers with how many more it has. */
public final class MirrorSession implements Runnable {
    /** An answer that the reason follows. */
    static final int FAILED = -1;
    /** An answer: this node stops soon. */
    static final int LEAVING = -2;

    private static final Logger LOG = LoggerFactory.getLogger(MirrorSession.class);
    private static final int MOST_AT_ONCE = 32;

    private final Tunnel.Request request;
    private final Tunnel tunnel;
    private final WriteLog log;
    private final CountDownLatch ended = new CountDownLatch(1);
    private TwinVolume twin;
    private volatile boolean leaving;

    public MirrorSession(Tunnel.Request request, Tunnel tunnel, MirrorStore store) throws IOException {
        this.request = request;
        this.tunnel = tunnel;
        this.log = store.begin(request.hello().epoch(), request.number());
    }

    Tunnel.Request request() {
        return request;
    }

    @Override
    public void run() {
        Change change = new Change();
        try (log) {
            while (true) {
                takeSome(change);
            }
        } catch (IOException | RuntimeException failed) {
            LOG.info("the mirror of {} here has ended: {}", request.hello().guest(), MirrorNode.reason(failed));
            refuse(MirrorNode.reason(failed));
        } finally {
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
                case PING -> log.requirePresent();
                case WRITE, ZERO, REPLACE, CUT -> append(change);
            }
            count++;
        } while (count < MOST_AT_ONCE
                && change.length() < Change.MOST_DATA
                && tunnel.in().available() > 0);
        if (flushes) {
            sync();
        }
        answer(count);
    }

    private synchronized void append(Change change) throws IOException {
        log.append(change);
        if (twin != null) {
            twin.apply(change);
        }
    }

    private synchronized void sync() throws IOException {
        log.sync();
        if (twin != null) {
            twin.sync();
        }
    }

    private void answer(int count) throws IOException {
        if (leaving) {
            leaving = false;
            tunnel.out().writeInt(LEAVING);
        }
        tunnel.out().writeInt(count);
        tunnel.out().flush();
    }

    private void refuse(String why) {
        try {
            tunnel.out().writeInt(FAILED);
            tunnel.out().writeUTF(why);
            tunnel.out().flush();
            // Closed with bytes unread, the connection would be reset, and the reason lost.
            tunnel.in().transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            LOG.debug("its owner is gone: {}", gone.toString());
        }
    }

    /**
     * From now on each change goes to that volume too.
     *
     * @param rest what the volume lacks of the log; null for nothing
     */
    synchronized void feed(TwinVolume volume, WriteLogReader rest) throws IOException {
        if (rest != null) {
            volume.catchUp(rest);
        }
        twin = volume;
    }

    /** Asks the owner to go on without it. */
    void leave() {
        leaving = true;
    }

    void cut() {
        tunnel.close();
    }

    /** Whether it writes no more by then. */
    boolean awaitEnd(Duration within) throws InterruptedException {
        return ended.await(within.toNanos(), TimeUnit.NANOSECONDS);
    }
}
