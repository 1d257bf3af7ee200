package dev.holdfast.host.socket;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.NativeCalls;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A stream socket by its descriptor. One thread reads, another may write, and any may close it. An interrupt does not end a call
 * that waits.
 */
public final class NativeSocket implements Closeable {
    private static final int BUFFER = 64 << 10;

    private final int descriptor;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Input input = new Input();
    private final Output output = new Output();

    private NativeSocket(int descriptor) {
        this.descriptor = descriptor;
    }

    public static NativeSocket connect(Path socket) throws IOException {
        return new NativeSocket(SocketCalls.connect(socket));
    }

    public static NativeSocket listen(Path socket) throws IOException {
        return new NativeSocket(SocketCalls.listen(socket));
    }

    public NativeSocket accept() throws IOException {
        synchronized (input) {
            return new NativeSocket(SocketCalls.accept(open()));
        }
    }

    /** Hands a TCP connection to the process at the other end of this Unix socket, and closes it here. */
    public void handOver(Socket connection) throws IOException {
        int copy = SocketCalls.duplicate(descriptorOf(connection));
        try {
            // Unless it lingers for no time, Java shuts a socket down as it closes it, and with it every copy.
            connection.setSoLinger(true, 0);
            connection.close();
            SocketCalls.resetOptions(copy);
            synchronized (output) {
                SocketCalls.sendDescriptor(open(), copy);
            }
        } finally {
            NativeCalls.close(copy);
        }
    }

    /** Takes what the other end {@linkplain #handOver hands over}. */
    public NativeSocket takeOver() throws IOException {
        synchronized (input) {
            return new NativeSocket(SocketCalls.receiveDescriptor(open()));
        }
    }

    /** Java does not tell it, so it is found by the addresses of its two ends. */
    private static int descriptorOf(Socket connection) throws IOException {
        return FileTree.children(Path.of("/proc/self/fd")).stream()
                .map(file -> Integer.valueOf(file.getFileName().toString()))
                .filter(each -> SocketCalls.connects(
                        each, connection.getLocalSocketAddress(), connection.getRemoteSocketAddress()))
                .findFirst()
                .orElseThrow(() -> new SocketException("the connection has ended"));
    }

    /** It reads no more than it is asked for. */
    public InputStream input() {
        return input;
    }

    public OutputStream output() {
        return output;
    }

    public void endOutput() throws IOException {
        synchronized (output) {
            SocketCalls.shutdown(open(), SocketCalls.SHUT_WR);
        }
    }

    /** To be used under the lock of the input or the output, so that the number is not given to another file meanwhile. */
    private int open() throws SocketException {
        if (closed.get()) {
            throw new SocketException("the socket is closed");
        }
        return descriptor;
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        try {
            SocketCalls.shutdown(descriptor, SocketCalls.SHUT_RDWR);
        } catch (IOException notConnected) {
            // Then no call waits on it.
        }
        synchronized (input) {
            synchronized (output) {
                NativeCalls.close(descriptor);
            }
        }
    }

    /** Its memory is taken on first use, and grows with the largest call: most connections carry a few bytes. */
    private static MemorySegment roomFor(int bytes, MemorySegment present) {
        int wanted = Math.min(bytes, BUFFER);
        return present.byteSize() >= wanted ? present : Arena.ofAuto().allocate(Integer.highestOneBit(2 * wanted - 1));
    }

    private final class Input extends InputStream {
        private MemorySegment buffer = MemorySegment.NULL;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            buffer = roomFor(length, buffer);
            int read = SocketCalls.receive(open(), buffer, Math.min(length, BUFFER));
            MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, into, offset, read);
            return read == 0 ? -1 : read;
        }
    }

    private final class Output extends OutputStream {
        private MemorySegment buffer = MemorySegment.NULL;

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            buffer = roomFor(length, buffer);
            int sent = 0;
            while (sent < length) {
                int piece = Math.min(length - sent, BUFFER);
                MemorySegment.copy(bytes, offset + sent, buffer, ValueLayout.JAVA_BYTE, 0, piece);
                sent += SocketCalls.send(open(), buffer.asSlice(0, piece));
            }
        }
    }
}
