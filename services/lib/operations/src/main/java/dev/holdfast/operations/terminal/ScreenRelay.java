package dev.holdfast.operations.terminal;

import dev.holdfast.host.network.Duplex;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Lets VNC viewers of this host reach the screen of a machine, which has a socket that no viewer opens by itself. */
public final class ScreenRelay implements AutoCloseable {

    /** Viewers count displays from here on. */
    private static final int FIRST_PORT = 5900;
    private static final int PORTS = 100;

    /** Connects to the machine, once for each viewer. */
    public interface Source {
        Duplex open() throws IOException;
    }

    private final Source screen;
    private final ServerSocket viewers;

    /** @throws IOException if the machine is not there, or no port is free */
    public ScreenRelay(Source screen) throws IOException {
        this.screen = screen;
        screen.open().close();
        this.viewers = listen();
    }

    private static ServerSocket listen() throws IOException {
        for (int port = FIRST_PORT; port < FIRST_PORT + PORTS; port++) {
            try {
                return new ServerSocket(port, 5, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                // The next one.
            }
        }
        throw new IOException("no port from " + FIRST_PORT + " to " + (FIRST_PORT + PORTS - 1) + " is free");
    }

    public int port() {
        return viewers.getLocalPort();
    }

    /** Serves viewers until this is closed. */
    public void serve() throws IOException {
        while (!viewers.isClosed()) {
            Socket viewer = viewers.accept();
            Thread.ofVirtual().start(() -> join(viewer));
        }
    }

    private void join(Socket viewer) {
        try (viewer) {
            Duplex.of(viewer).join(screen.open());
        } catch (IOException | Failure gone) {
            // The viewer was closed, or the machine is off.
        }
    }

    @Override
    public void close() throws IOException {
        viewers.close();
    }
}
