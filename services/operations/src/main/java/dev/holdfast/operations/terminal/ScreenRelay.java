package dev.holdfast.operations.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Lets VNC viewers of this host reach the screen of a machine, which has a socket that no viewer opens by itself. */
public final class ScreenRelay implements AutoCloseable {

    /** Viewers count displays from here on. */
    private static final int FIRST_PORT = 5900;
    private static final int PORTS = 100;

    private final Path socket;
    private final ServerSocket viewers;

    /** @throws IOException if the machine is not there, or no port is free */
    public ScreenRelay(Path socket) throws IOException {
        this.socket = socket;
        screen().close();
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
        try (viewer; SocketChannel screen = screen()) {
            Thread keys = Thread.ofVirtual().start(() -> copy(viewer, screen));
            InputStream in = Channels.newInputStream(screen);
            in.transferTo(viewer.getOutputStream());
            keys.interrupt();
        } catch (IOException gone) {
            // The viewer was closed, or the machine is off.
        }
    }

    private static void copy(Socket viewer, SocketChannel screen) {
        try (OutputStream out = Channels.newOutputStream(screen)) {
            viewer.getInputStream().transferTo(out);
        } catch (IOException gone) {
            // The other direction ends as well.
        }
    }

    private SocketChannel screen() throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    @Override
    public void close() throws IOException {
        viewers.close();
    }
}
