package dev.holdfast.host.network;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import jdk.net.ExtendedSocketOptions;

/** Both directions of a connection. Closing it ends a read that waits. */
public record Duplex(InputStream in, OutputStream out, Closeable connection) implements Closeable {

    public static Duplex ofUnixSocket(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        return new Duplex(Channels.newInputStream(channel), Channels.newOutputStream(channel), channel);
    }

    public static Duplex of(Socket socket) throws IOException {
        return new Duplex(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    /** For a TCP connection that may be silent for hours: finds a peer that has lost its power within ten seconds. */
    public static void keepAlive(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 4);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
    }

    /** Copies both ways until either side ends, and closes both. */
    public void join(Duplex other) {
        Thread.ofVirtual().start(() -> other.copyTo(this));
        copyTo(other);
    }

    private void copyTo(Duplex other) {
        try (this;
                other) {
            in.transferTo(other.out);
        } catch (IOException ended) {
            // One side has gone, which is how every such connection ends.
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
