package dev.holdfast.recovery.action;

import dev.holdfast.cluster.security.PinnedTls;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.messaging.security.ConnectionPlaces;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port at which people connect to guests. It admits each key that the log has named once, and is open only while one is expected. */
public final class ViewerPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ViewerPort.class);
    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(30);
    private static final Duration HANDSHAKE_WITHIN = Duration.ofSeconds(10);
    /** As long as a login lasts. */
    private static final Duration LONGEST_VIEW = Duration.ofHours(8);

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);
    private static final int MOST_VIEWERS = 64;

    /** What a viewer gets. */
    interface Content {
        void serve(Duplex viewer) throws IOException;
    }

    private final InetSocketAddress address;
    private final LongSupplier accessVersion;
    private final ConnectionPlaces unproven = new ConnectionPlaces(MOST_VIEWERS);
    private final Map<String, Expected> expected = new ConcurrentHashMap<>();
    private final Set<Socket> connected = ConcurrentHashMap.newKeySet();
    private KeyPair key;
    private ServerSocket listener;

    /** @param accessVersion of the list under which the viewer was allowed */
    private record Expected(Content content, long accessVersion) {}

    public ViewerPort(InetSocketAddress address) {
        this(address, () -> 0);
    }

    /** @param accessVersion of the access list. Each change of it ends all viewers, because a node does not know whose they are */
    public ViewerPort(InetSocketAddress address, LongSupplier accessVersion) {
        this.accessVersion = accessVersion;
        this.address = address;
    }

    /** Returns where the viewer connects to, and the pin of this side's key. */
    synchronized String expect(String viewer, Content content) throws IOException {
        if (expected.size() + connected.size() >= MOST_VIEWERS) {
            throw new IOException("this node has " + MOST_VIEWERS + " viewers, which is the limit; close one");
        }
        if (listener == null) {
            key = PinnedTls.newKey();
            PinnedTls tls = new PinnedTls(key, expected::containsKey);
            ServerSocket opened = new ServerSocket(address.getPort(), MOST_VIEWERS, address.getAddress());
            listener = opened;
            Thread.ofVirtual().name("viewers").start(() -> accept(opened, tls));
        }
        expected.put(viewer, new Expected(content, accessVersion.getAsLong()));
        CompletableFuture.delayedExecutor(CONNECTS_WITHIN.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> forget(viewer));
        return "open at %s port %d, key %s"
                .formatted(
                        address.getAddress().getHostAddress(), listener.getLocalPort(), PinnedTls.pin(key.getPublic()));
    }

    private synchronized void forget(String viewer) {
        expected.remove(viewer);
        if (expected.isEmpty() && listener != null) {
            end(listener);
            listener = null;
        }
    }

    private void accept(ServerSocket opened, PinnedTls tls) {
        try {
            while (true) {
                Socket plain = opened.accept();
                ConnectionPlaces.Place place = unproven.take(plain);
                Thread.ofVirtual().name("viewer").start(() -> serve(plain, place, tls));
            }
        } catch (IOException closed) {
            // Nobody is expected any more.
        }
    }

    private void serve(Socket plain, ConnectionPlaces.Place place, PinnedTls tls) {
        try (plain;
                place) {
            Duplex.keepAlive(plain);
            SSLSocket secured;
            try (SocketDeadline _ = new SocketDeadline(plain, HANDSHAKE_WITHIN)) {
                secured = tls.handshake(plain, false);
            }
            place.proven();
            connected.add(plain);
            Expected viewer = expected.remove(
                    PinnedTls.pin(secured.getSession().getPeerCertificates()[0].getPublicKey()));
            if (viewer != null && isAllowed(viewer)) {
                Thread.ofVirtual().name("viewer-rights").start(() -> endWithRights(plain, viewer));
                viewer.content().serve(new Duplex(secured.getInputStream(), secured.getOutputStream(), plain));
            }
        } catch (IOException ended) {
            LOG.debug("a viewer's connection has ended: {}", ended.getMessage());
        } finally {
            connected.remove(plain);
        }
    }

    private boolean isAllowed(Expected viewer) {
        return accessVersion.getAsLong() == viewer.accessVersion();
    }

    private void endWithRights(Socket plain, Expected viewer) {
        long endNanos = System.nanoTime() + LONGEST_VIEW.toNanos();
        try {
            while (!plain.isClosed() && isAllowed(viewer) && System.nanoTime() - endNanos < 0) {
                LockSupport.parkNanos(BETWEEN_CHECKS.toNanos());
            }
        } finally {
            end(plain);
        }
    }

    private static void end(Closeable socket) {
        try {
            socket.close();
        } catch (IOException closedAlready) {
            LOG.debug("a viewer's socket did not close: {}", closedAlready.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        expected.clear();
        forget("");
        connected.forEach(ViewerPort::end);
    }
}
