package dev.holdfast.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/**
 * One address for the clients of a guest that has none of its own: what they open goes to where the guest runs, as the
 * log says. Stands for whatever does that in a network: a name, a balancer.
 */
final class AddressRelay implements AutoCloseable {

    static final String ADDRESS = "127.0.0.1";

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final int CONNECT_WITHIN_MS = 1_000;

    private final ServerSocket server;
    private final Runnable look;
    private final int port;
    private String target;
    private long epoch;
    private volatile boolean closed;

    private AddressRelay(ServerSocket server, Runnable look, int port) {
        this.server = server;
        this.look = look;
        this.port = port;
    }

    /** @param look reads the log and calls {@link #follow} if the guest runs; done now and then, whoever else does it */
    static AddressRelay to(Runnable look, int port) {
        try {
            AddressRelay relay =
                    new AddressRelay(new ServerSocket(0, 50, InetAddress.getByName(ADDRESS)), look, port);
            Thread.ofPlatform().daemon().name("relay-look").start(relay::lookNowAndThen);
            Thread.ofPlatform().daemon().name("relay-accept").start(relay::accept);
            return relay;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Makes a port of one host answer at the address of another. */
    static AddressRelay from(String address, String host, int port) throws IOException {
        AddressRelay relay = new AddressRelay(new ServerSocket(port, 50, InetAddress.getByName(address)), () -> { }, port);
        relay.follow(host, 0);
        Thread.ofPlatform().daemon().name("relay-accept").start(relay::accept);
        return relay;
    }

    int port() {
        return server.getLocalPort();
    }

    /**
     * Every connection from now on goes there. A test that has seen on the log where the guest runs must not be sent to
     * where it ran before, so an older run never takes the place of a newer one, whoever reads slower.
     */
    synchronized void follow(String host, long epochThere) {
        if (epochThere >= epoch) {
            target = host;
            epoch = epochThere;
        }
    }

    private synchronized String target() throws IOException {
        if (target == null) {
            throw new IOException("nobody knows yet where the guest runs");
        }
        return target;
    }

    private void lookNowAndThen() {
        try {
            while (!closed) {
                look.run();
                Thread.sleep(BETWEEN_LOOKS);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() {
        while (!closed) {
            try {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> relay(client));
            } catch (IOException closing) {
                return;
            }
        }
    }

    private void relay(Socket client) {
        try (client; Socket guest = new Socket()) {
            guest.connect(new InetSocketAddress(target(), port), CONNECT_WITHIN_MS);
            Thread back = Thread.ofVirtual().start(() -> pump(guest, client));
            pump(client, guest);
            back.join();
        } catch (IOException noGuest) {
            // The client sees the end of its connection.
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Until either ends; then both do. */
    private static void pump(Socket from, Socket to) {
        try (from; to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            in.transferTo(out);
        } catch (IOException ended) {
            // As above.
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            server.close();
        } catch (IOException alreadyGone) {
            // Nothing listens any more.
        }
    }
}
