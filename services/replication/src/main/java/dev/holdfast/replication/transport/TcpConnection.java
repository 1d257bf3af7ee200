package dev.holdfast.replication.transport;

import dev.holdfast.host.socket.NativeSocket;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;

/** A connected socket. */
public final class TcpConnection implements Connection {

    private static final int MOST_PEEKED = 2048;

    private final Socket socket;
    private InputStream input;
    private byte[] peeked;
    private final OutputStream output;

    private TcpConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.input = socket.getInputStream();
        this.output = socket.getOutputStream();
        socket.setTcpNoDelay(true);
    }

    /** @param socket connected; from now on closed by the connection */
    public static Connection of(Socket socket) throws IOException {
        return new TcpConnection(socket);
    }

    /** The bytes that arrive first, which stay to be read. None if nothing arrives in time. */
    public byte[] peek(Duration within) throws IOException {
        peeked = peeked == null ? readFirst(within) : peeked;
        return peeked;
    }

    private byte[] readFirst(Duration within) throws IOException {
        byte[] first = new byte[MOST_PEEKED];
        input = new BufferedInputStream(input, MOST_PEEKED);
        input.mark(MOST_PEEKED);
        socket.setSoTimeout(Math.toIntExact(within.toMillis()));
        try {
            int length = Math.max(0, input.read(first));
            input.reset();
            return Arrays.copyOf(first, length);
        } catch (SocketTimeoutException silent) {
            return new byte[0];
        } finally {
            socket.setSoTimeout(0);
        }
    }

    /** Gives it to the process at the other end of that socket, without what was peeked. It is closed here. */
    public void handOverThrough(NativeSocket unix) throws IOException {
        unix.handOver(socket);
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public String name() {
        return String.valueOf(socket.getRemoteSocketAddress());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed as far as it can be.
        }
    }
}
