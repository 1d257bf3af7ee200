package dev.holdfast.qemu.monitor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A connection to a socket of QEMU's, on which every message is a line. */
final class LineSocket implements AutoCloseable {

    private final SocketChannel channel;
    private final BufferedReader in;

    LineSocket(Path socket) throws IOException {
        channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException | RuntimeException nobodyThere) {
            channel.close();
            throw nobodyThere;
        }
        in = new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8));
    }

    void write(String line) throws IOException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\n");
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Null once the other side is gone. */
    QemuMessage read() throws IOException {
        String line = in.readLine();
        return line == null ? null : new QemuMessage(line);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
