package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.replication.datapath.ControlChannel;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;

/** Connections to one node of a test's own cluster that begin a message and never end it. They stay open until this is closed. */
@NullMarked
final class Flood implements AutoCloseable {
    /** The head of a TLS record of 16 KiB, and the word by which a mirror's handshake names itself. */
    private static final byte[] TLS =
            ("\u0016\u0003\u0001\u003f\u0000" + ControlChannel.TLS_PROTOCOL).getBytes(StandardCharsets.ISO_8859_1);

    private static final byte[] POST = ("POST /subjects/x HTTP/1.1\r\nHost: x\r\nContent-Length: 400000\r\n\r\n"
                    + "[".repeat(100_000))
            .getBytes(StandardCharsets.US_ASCII);

    /** The most connections that each port holds. */
    private static final Map<Integer, Integer> LIMITS = Map.of(
            Ports.REQUESTS,
            64,
            Ports.BROKER,
            192,
            Ports.CONTROLLER,
            32,
            Ports.REPLICATION,
            96,
            Ports.HTTP,
            128,
            Ports.USERS,
            48);

    private static final int THREADS = 8;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final AtomicInteger SOURCES = new AtomicInteger();

    private final String address;
    private final String source = "127.200.0." + (1 + SOURCES.incrementAndGet() % 200);
    private final List<Socket> open = Collections.synchronizedList(new ArrayList<>());

    Flood(String address) {
        assertThat(InetAddress.ofLiteral(address).isLoopbackAddress()).isTrue();
        this.address = address;
    }

    /** One more than that many times the limit of each port. */
    Flood allPorts(int times) {
        LIMITS.forEach((port, limit) -> repeat(
                times * limit + 1, () -> connect(port).getOutputStream().write(port == Ports.HTTP ? POST : TLS)));
        return this;
    }

    /** Each finishes TLS on the users' port, and then announces a password of that length. */
    Flood logins(int count, int bytes, Path authority) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(authority)) {
            trusted.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        repeat(
                count,
                () -> new DataOutputStream(tls.getSocketFactory()
                                .createSocket(connect(Ports.USERS), address, Ports.USERS, false)
                                .getOutputStream())
                        .write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array()));
        return this;
    }

    int connections() {
        return open.size();
    }

    private Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
        open.add(socket);
        return socket;
    }

    private interface Attempt {
        void run() throws IOException;
    }

    private static void repeat(int count, Attempt attempt) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            IntStream.range(0, count)
                    .forEach(_ -> threads.execute(() -> {
                        try {
                            attempt.run();
                        } catch (IOException _) {
                            // The node has closed it, as it should.
                        }
                    }));
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : List.copyOf(open)) {
            socket.close();
        }
    }
}
