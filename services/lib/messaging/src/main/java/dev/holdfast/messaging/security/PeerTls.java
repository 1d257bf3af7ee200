package dev.holdfast.messaging.security;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.config.ConfigDef;

/**
 * TLS 1.3 on connections that are not Kafka's, from the same files and under the same access list. The other side is known by the
 * service and node that its certificate names, not by a host name.
 */
public final class PeerTls {

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final Reloaded<TlsContext> tls;
    private final String[] applicationProtocols;

    /** @throws KafkaException if a file cannot be used */
    public PeerTls(Credentials credentials) {
        this(credentials, new String[0]);
    }

    /** For the mirror process. It names its protocol in clear (RFC 7301), and keeps the JDK's order of ciphers. */
    public PeerTls(Credentials credentials, String applicationProtocol) {
        this(credentials, new String[] {applicationProtocol});
    }

    private PeerTls(Credentials credentials, String[] applicationProtocols) {
        this.applicationProtocols = applicationProtocols;
        this.tls = TlsContext.reloaded(new ConfigDef().withClientSslSupport().parse(credentials.settings()), true);
    }

    /** As it lies beside the certificates now. */
    public AccessList list() {
        return tls.newest().list();
    }

    /**
     * Shakes hands as the client. Closing the carrier ends the connection at once, also while a write waits.
     *
     * @throws IOException also if the other side is not that service of that node
     */
    public SSLSocket connect(Socket carrier, String service, String node, Duration within) throws IOException {
        SSLSocket socket = (SSLSocket) tls.newest().context().getSocketFactory().createSocket(carrier, node, 0, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(applicationProtocols);
        socket.setSSLParameters(parameters);
        shakeHands(socket, carrier, within);
        if (peerOf(socket).filter(peer -> peer.service().equals(service) && peer.node().equals(node)).isEmpty()) {
            throw new SSLException("the other side has no certificate of " + service + " on node " + node);
        }
        return socket;
    }

    /** Shakes hands as the server. A client may come without a certificate: ask {@link #peerOf}. */
    public SSLSocket accept(Socket carrier, Duration within) throws IOException {
        SSLSocket socket = (SSLSocket) tls.newest().context().getSocketFactory().createSocket(carrier, null, true);
        socket.setWantClientAuth(true);
        if (applicationProtocols.length == 0) {
            socket.setEnabledCipherSuites(TlsContext.fastestFirst(socket.getEnabledCipherSuites()));
        }
        shakeHands(socket, carrier, within);
        return socket;
    }

    /** Empty if the other side is no service of a node. */
    public static Optional<NodeCertificate> peerOf(SSLSocket socket) {
        return OpenConnections.peerOf(socket.getSession()).stream().findFirst().flatMap(NodeCertificate::of);
    }

    /** Whether the other side's certificate names that service or user, on whichever node. */
    public static boolean isPeer(SSLSocket socket, String name) {
        return OpenConnections.peerOf(socket.getSession()).stream()
                .limit(1)
                .anyMatch(first -> first.getSubjectX500Principal().getName().startsWith("CN=" + name + ","));
    }

    private void shakeHands(SSLSocket socket, Socket carrier, Duration within) throws IOException {
        socket.setEnabledProtocols(PROTOCOLS);
        SocketDeadline deadline = new SocketDeadline(carrier, within);
        try (deadline) {
            socket.startHandshake();
        } catch (IOException failed) {
            throw deadline.hasPassed() ? new SSLException("no TLS handshake within " + within.toMillis() + " ms", failed) : failed;
        }
        OpenConnections.watch(new WatchedSocket(tls, OpenConnections.peerOf(socket.getSession()), carrier));
    }

    private record WatchedSocket(Reloaded<TlsContext> tls, List<X509Certificate> peer, Socket carrier)
            implements OpenConnections.Watched {

        @Override
        public boolean isOver() {
            return carrier.isClosed();
        }

        @Override
        public void end() {
            SocketDeadline.cut(carrier);
        }
    }
}
