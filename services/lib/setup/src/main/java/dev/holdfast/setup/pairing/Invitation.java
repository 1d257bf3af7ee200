package dev.holdfast.setup.pairing;

import dev.holdfast.messaging.security.ConnectionPlaces;
import dev.holdfast.messaging.security.SocketDeadline;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Listens for machines that know a new code. The code lives in this object alone, and ends when that is closed or its time is up. */
public final class Invitation implements AutoCloseable {

    /** Open only while a command waits for other machines. */
    public static final int PORT = 19090;

    private static final int MOST_CONNECTIONS = 64;
    private static final int MOST_WARNINGS = 10;

    private final JoinCode code = JoinCode.random();
    private final CodeTls tls = CodeTls.server(code);
    private final BlockingQueue<Channel> proven = new ArrayBlockingQueue<>(MOST_CONNECTIONS);
    private final ConnectionPlaces handshakes = new ConnectionPlaces(MOST_CONNECTIONS);
    private final Semaphore warnings = new Semaphore(MOST_WARNINGS);
    private final ServerSocket server;
    private final Consumer<String> warn;
    private final long endNanos;

    /** @throws Failure if it cannot listen there */
    public Invitation(InetSocketAddress at, Duration valid, Consumer<String> warn) {
        this.warn = warn;
        this.endNanos = System.nanoTime() + valid.toNanos();
        try {
            server = new ServerSocket(at.getPort(), MOST_CONNECTIONS, at.getAddress());
        } catch (IOException taken) {
            throw Failure.failed("cannot listen on %s:%d (%s). See which program has the port: ss -ltnp 'sport = :%2$d'"
                    .formatted(at.getHostString(), at.getPort(), taken.getMessage()), taken);
        }
        Thread.ofVirtual().name("invitation").start(this::accept);
    }

    public JoinCode code() {
        return code;
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    /**
     * Waits for the next machine that proves the code.
     *
     * @throws Failure once the code has expired
     */
    public Channel next() {
        try {
            long left = endNanos - System.nanoTime();
            Channel next = left > 0 ? proven.poll(left, TimeUnit.NANOSECONDS) : null;
            if (next == null) {
                close();
                throw Failure.failed("the code has expired, and nothing was changed. Run the command again to get a new code");
            }
            return next;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while waiting for other hosts");
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                ConnectionPlaces.Place place = handshakes.take(socket);
                Thread.ofVirtual().name("handshake").start(() -> verify(socket, place));
            } catch (IOException closedOrAborted) {
                Waiting.pause(Duration.ofMillis(100));
            }
        }
    }

    /** The deadline is for the whole handshake: a stranger who sends a byte now and then keeps no place. */
    private void verify(Socket socket, ConnectionPlaces.Place place) {
        try (SocketDeadline _ = new SocketDeadline(() -> Channel.close(socket), Channel.HANDSHAKE)) {
            offer(new Channel(tls.handshake(socket)));
        } catch (IOException stranger) {
            Channel.close(socket);
            if (warnings.tryAcquire()) {
                warn.accept("Refused " + socket.getInetAddress().getHostAddress() + ": it did not give the correct code.");
            }
        } finally {
            place.close();
        }
    }

    private synchronized void offer(Channel channel) {
        if (server.isClosed() || !proven.offer(channel)) {
            channel.close();
        }
    }

    /** Channels that {@link #next} has returned stay open. */
    @Override
    public synchronized void close() {
        try {
            server.close();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot close port " + server.getLocalPort(), failed);
        }
        proven.forEach(Channel::close);
        proven.clear();
    }
}
