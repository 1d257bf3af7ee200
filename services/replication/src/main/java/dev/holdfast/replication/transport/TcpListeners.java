package dev.holdfast.replication.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes connections on one port of some addresses, which may change while it runs. */
public final class TcpListeners implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TcpListeners.class);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(200);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(5);

    private record Listener(ServerSocket socket, Thread thread) {}

    private final int port;
    private final PipeRoute.Taker taker;
    private final Map<String, Listener> sockets = new HashMap<>();
    private final Set<String> unusable = new HashSet<>();
    private boolean closed;

    public TcpListeners(int port, PipeRoute.Taker taker) {
        this.port = port;
        this.taker = taker;
    }

    /** Listens on exactly those IPv4 addresses. Connections stay. What fails is tried again with the next call. */
    public synchronized void listenOn(List<String> addresses) {
        for (String address : Set.copyOf(sockets.keySet())) {
            if (!addresses.contains(address)) {
                end(sockets.remove(address));
            }
        }
        unusable.retainAll(addresses);
        for (String address : addresses) {
            if (!closed && !sockets.containsKey(address)) {
                listen(address);
            }
        }
    }

    private void listen(String address) {
        try {
            ServerSocket socket = new ServerSocket(port, 0, InetAddress.ofLiteral(address));
            Thread thread =
                    Thread.ofPlatform().daemon().name("replica-listener").start(() -> accept(socket));
            sockets.put(address, new Listener(socket, thread));
            unusable.remove(address);
            LOG.info("Replication also listens on {}:{}", address, port);
        } catch (IOException failed) {
            if (unusable.add(address)) {
                LOG.warn("Replication cannot listen on {}:{}, retrying: {}", address, port, failed.getMessage());
            }
        }
    }

    private void accept(ServerSocket socket) {
        while (!socket.isClosed()) {
            try {
                pass(socket.accept());
            } catch (IOException closedOrOutOfFiles) {
                if (!socket.isClosed()) {
                    LockSupport.parkNanos(AFTER_FAILURE.toNanos());
                }
            }
        }
    }

    private void pass(Socket accepted) {
        try {
            taker.take(TcpConnection.of(accepted));
        } catch (IOException notTaken) {
            close(accepted);
        }
    }

    /** The kernel keeps a closed socket, and takes connections on it, until the thread that waits there has left it. */
    private static void end(Listener listener) {
        close(listener.socket());
        try {
            listener.thread().join(ENDS_WITHIN);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException failed) {
            LOG.debug("A socket did not close: {}", failed.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        listenOn(List.of());
    }
}
