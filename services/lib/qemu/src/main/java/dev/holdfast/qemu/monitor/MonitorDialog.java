package dev.holdfast.qemu.monitor;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Asks QEMU's monitor (QMP), one question at a time, and waits for each answer; what happens meanwhile is not heard. For one
 * thread.
 */
public final class MonitorDialog implements Closeable {

    private static final int LONGEST_ANSWER = 16 << 20;
    private static final String ENDED = "the machine has ended";

    private final Duration patience;
    private final SocketChannel channel;
    private final Selector readable;
    private final ByteBuffer received = ByteBuffer.allocate(1 << 16).limit(0);

    /**
     * @param socket   on which QEMU has no other client: it would not answer before that one has left
     * @param patience how long an answer may take
     * @throws IOException if nobody listens there
     */
    public MonitorDialog(Path socket, Duration patience) throws IOException {
        this.patience = patience;
        this.channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        this.readable = Selector.open();
        try {
            connect(socket);
            channel.configureBlocking(false);
            channel.register(readable, SelectionKey.OP_READ);
            // Its greeting. Until this command every other one is refused.
            line();
            ask("qmp_capabilities", "{}");
        } catch (IOException | RuntimeException notThere) {
            close();
            throw notThere;
        }
    }

    private void connect(Path socket) throws IOException {
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (SocketException refused) {
            // Its name stays when a machine is killed.
            throw new IOException(ENDED, refused);
        }
    }

    /**
     * @param arguments a JSON object
     * @throws Refused if QEMU does not do it
     * @throws IOException if it does not answer in time, or has ended
     */
    public QemuMessage ask(String command, String arguments) throws IOException {
        ByteBuffer question = StandardCharsets.UTF_8.encode(
                "{\"execute\":\"%s\",\"arguments\":%s}\n".formatted(command, arguments));
        try {
            while (question.hasRemaining()) {
                channel.write(question);
            }
        } catch (IOException brokenPipe) {
            throw new IOException(ENDED, brokenPipe);
        }
        QemuMessage answer = new QemuMessage(line());
        while (answer.event().isPresent()) {
            answer = new QemuMessage(line());
        }
        if (answer.error().isPresent()) {
            throw new Refused(answer.error().get());
        }
        return answer;
    }

    /** For what may have happened already: a refusal does not count. */
    public void tell(String command, String arguments) throws IOException {
        try {
            ask(command, arguments);
        } catch (Refused notAnyMore) {
            // Or it is found again at the next look.
        }
    }

    /** QEMU's reason for not doing what it was asked for. */
    public static final class Refused extends IOException {
        private Refused(String reason) {
            super("QEMU: " + reason);
        }
    }

    private String line() throws IOException {
        long end = System.nanoTime() + patience.toNanos();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (line.size() < LONGEST_ANSWER) {
            while (received.hasRemaining()) {
                byte next = received.get();
                if (next == '\n') {
                    return line.toString(StandardCharsets.UTF_8);
                }
                line.write(next);
            }
            receive(end);
        }
        throw new IOException("QEMU's answer is too long");
    }

    private void receive(long end) throws IOException {
        long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
        if (left <= 0) {
            // Its answer would be taken for that to the next question.
            close();
            throw new SocketTimeoutException("QEMU has not answered within " + patience.toSeconds() + " s");
        }
        readable.select(left);
        readable.selectedKeys().clear();
        received.clear();
        int read = channel.read(received);
        received.flip();
        if (read < 0) {
            throw new EOFException(ENDED);
        }
    }

    /** A text as it stands in JSON, with its quotation marks. */
    public static String quoted(String text) {
        return new TextNode(text).toString();
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            readable.close();
        }
    }
}
