package dev.holdfast.replication.transport;

import dev.holdfast.messaging.security.NodeCertificate;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** TLS between the replication of two nodes, on whatever carries it. */
public final class TlsConnection implements Connection {

    private static final String SERVICE = "replication";
    /** How every TLS connection begins (RFC 8446, 5.1), and no hello. */
    private static final int HANDSHAKE = 22;

    private final Connection carrier;
    private final ConnectionSocket below;
    private final SSLSocket socket;
    private final InputStream input;
    private final OutputStream output;

    private TlsConnection(Connection carrier, ConnectionSocket below, SSLSocket socket) throws IOException {
        this.carrier = carrier;
        this.below = below;
        this.socket = socket;
        this.input = socket.getInputStream();
        this.output = socket.getOutputStream();
    }

    /** The owner's side. The carrier is closed if this fails. */
    static Connection connect(Connection carrier, PeerTls tls, String node, Duration within) throws IOException {
        ConnectionSocket below = new ConnectionSocket(carrier);
        try {
            return new TlsConnection(carrier, below, tls.connect(below, SERVICE, node, within));
        } catch (IOException failed) {
            try (below) {
                throw new IOException(carrier.complaint().orElse(failed.getMessage()), failed);
            }
        }
    }

    /** The target's side. A connection that does not begin with TLS goes on without, and has no {@link #provenNode}. */
    public static Connection accept(Connection carrier, PeerTls tls, Duration within) throws IOException {
        BufferedConnection buffered = new BufferedConnection(carrier);
        try (SocketDeadline _ = new SocketDeadline(carrier, within)) {
            if (buffered.peek() != HANDSHAKE) {
                return buffered;
            }
        }
        ConnectionSocket below = new ConnectionSocket(buffered);
        return new TlsConnection(carrier, below, tls.accept(below, within));
    }

    /** Whether these first bytes of a connection are those of TLS. */
    public static boolean begins(byte[] first) {
        return first.length > 0 && first[0] == HANDSHAKE;
    }

    @Override
    public Optional<String> provenNode() {
        return PeerTls.peerOf(socket).filter(peer -> peer.service().equals(SERVICE)).map(NodeCertificate::node);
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
        return carrier.name();
    }

    @Override
    public Optional<String> complaint() {
        return carrier.complaint();
    }

    /** Not by TLS, which would wait for a write that is under way. */
    @Override
    public void close() {
        below.close();
    }
}
