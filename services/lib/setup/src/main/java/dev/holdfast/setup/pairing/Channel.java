package dev.holdfast.setup.pairing;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;

/** A connection whose other end has proven the code. A message is a map of texts, sent as properties behind their length. */
public final class Channel implements AutoCloseable {

    static final Duration HANDSHAKE = Duration.ofSeconds(30);

    private static final Duration CONNECT = Duration.ofSeconds(8);
    private static final int MOST_BYTES = 4 << 20;

    private final Socket socket;

    Channel(SSLSocket socket) {
        this.socket = socket;
    }

    /** @throws SSLException if the other side has another code */
    public static Channel connect(InetSocketAddress to, JoinCode code) throws IOException {
        CodeTls tls = CodeTls.client(code);
        Socket plain = new Socket();
        try {
            plain.connect(to, (int) CONNECT.toMillis());
            plain.setSoTimeout((int) HANDSHAKE.toMillis());
            return new Channel(tls.handshake(plain));
        } catch (IOException failed) {
            plain.close();
            throw failed;
        }
    }

    public String localAddress() {
        return socket.getLocalAddress().getHostAddress();
    }

    public String remoteAddress() {
        return socket.getInetAddress().getHostAddress();
    }

    public void send(Map<String, String> message) throws IOException {
        Properties fields = new Properties();
        fields.putAll(message);
        StringWriter text = new StringWriter();
        fields.store(text, null);
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array());
    }

    /** Control characters other than line ends arrive as question marks: texts may be shown on a terminal. */
    public Map<String, String> receive(Duration within) throws IOException {
        socket.setSoTimeout((int) within.toMillis());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > MOST_BYTES) {
            throw new IOException("a message has " + length + " bytes, and the limit is " + MOST_BYTES);
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        Properties fields = new Properties();
        fields.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
        return fields.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, key -> fields.getProperty(key).replaceAll("[\\p{Cc}&&[^\n]]", "?")));
    }

    @Override
    public void close() {
        close(socket);
    }

    static void close(Socket socket) {
        try (socket) {
            // TLS would wait that long for the other side's goodbye.
            socket.setSoTimeout(1);
        } catch (IOException gone) {
            // Closed already.
        }
    }
}
