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

    /** Far above QEMU's answers. */
    static final int LONGEST_LINE = 4 << 20;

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
        String line = readLine(LONGEST_LINE);
        return line == null ? null : new QemuMessage(line);
    }

    /** Null once the other side is gone. */
    String readLine(int longest) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            if (line.length() == longest) {
                throw new IOException("a message has more than " + longest + " characters");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
