package dev.holdfast.recovery.action;

import dev.holdfast.core.event.ClusterEvent.IsoOrdered;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.host.network.Duplex;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the orders about ISO images for one incarnation. An order only admits a key, so one that is read late does no harm.
 *
 * <p>On the connection travel the bytes of the image. After STORE and DELETE the node writes why it failed, or an empty text.
 */
public final class IsoOrders implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IsoOrders.class);
    private static final int MOST_WAITING = 64;

    private interface Change {
        void make() throws IOException;
    }

    private final String node;
    private final Incarnation incarnation;
    private final IsoStore store;
    private final ViewerPort viewers;
    private final Consumer<IsoReport> reports;

    /** Apart from the reader of the log, which must never wait for a disk. */
    private final ExecutorService work = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING),
            Thread.ofVirtual().name("iso-orders").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    public IsoOrders(
            String node, Incarnation incarnation, IsoStore store, ViewerPort viewers, Consumer<IsoReport> reports) {
        this.node = node;
        this.incarnation = incarnation;
        this.store = store;
        this.viewers = viewers;
        this.reports = reports;
        work.execute(() -> attempt(store::deleteDrafts));
    }

    /** Returns at once. */
    public void hear(IsoOrdered order) {
        if (order.node().equals(node) && order.incarnation().equals(incarnation)) {
            work.execute(() -> reports.accept(answer(order)));
        }
    }

    /** None if the folder cannot be read. It may wait for the disk. */
    public List<IsoImage> images() {
        try {
            return store.images();
        } catch (IOException | UncheckedIOException unreadable) {
            LOG.debug("The ISO images cannot be listed: {}", unreadable.toString());
            return List.of();
        }
    }

    private IsoReport answer(IsoOrdered order) {
        try {
            return new IsoReport(
                    node, incarnation, order.command(), true, viewers.expect(order.viewer(), content(order)));
        } catch (IOException refused) {
            return new IsoReport(node, incarnation, order.command(), false, words(refused));
        }
    }

    private ViewerPort.Content content(IsoOrdered order) throws IOException {
        return switch (order.action()) {
            case STORE -> {
                store.requireRoom(order.name(), order.bytes());
                yield peer -> confirm(peer, () -> store.store(order.name(), order.bytes(), peer.in()));
            }
            case SEND -> {
                store.require(order.name(), order.bytes());
                yield peer -> store.send(order.name(), order.bytes(), peer.out());
            }
            case DELETE -> peer -> confirm(peer, () -> store.delete(order.name()));
        };
    }

    private static void confirm(Duplex peer, Change change) throws IOException {
        new DataOutputStream(peer.out()).writeUTF(attempt(change));
        // Closed with unread bytes, the connection would be reset, and the answer lost.
        peer.in().transferTo(OutputStream.nullOutputStream());
    }

    /** Why it failed; empty if it did not. */
    private static String attempt(Change change) {
        try {
            change.make();
            return "";
        } catch (IOException failed) {
            LOG.warn("The ISO images are unchanged: {}", words(failed));
            return words(failed);
        }
    }

    /** The exceptions of files name the file alone. */
    private static String words(IOException failed) {
        return failed instanceof FileSystemException || failed.getMessage() == null
                ? failed.toString()
                : failed.getMessage();
    }

    @Override
    public void close() {
        work.shutdownNow();
    }
}
