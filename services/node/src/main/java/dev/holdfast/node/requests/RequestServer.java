package dev.holdfast.node.requests;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.Submission;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one request on each TLS connection to {@link Ports#REQUESTS}. */
public final class RequestServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestServer.class);
    private static final int MOST_CONNECTIONS = 64;
    /** So that one stranger does not take them all. */
    private static final int MOST_OF_ONE_ADDRESS = 8;
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final InetSocketAddress address;
    private final PeerTls tls;
    private final RequestWriter writer;
    private final List<InetAddress> open = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("requests").unstarted(this::run);

    public RequestServer(NodeConfig config, NodeSecrets secrets, Codecs codecs) {
        ClientSettings clients = new ClientSettings(config.cluster().brokers(), config.node(), secrets.of(ServiceName.BROKER));
        this.address = new InetSocketAddress(config.address(), Ports.REQUESTS);
        this.tls = new PeerTls(clients.credentials());
        this.writer = new RequestWriter(
                codecs, new Source(config.cluster().name(), config.node(), "requests"),
                () -> new KafkaProducer<>(clients.producer("requests", Submission.WRITE_WITHIN)));
    }

    public void start() {
        thread.start();
    }

    /** A port that is taken does not stop the node: the other voters take requests too. */
    private void run() {
        while (!thread.isInterrupted()) {
            try (ServerSocketChannel listening = ServerSocketChannel.open().bind(address)) {
                while (true) {
                    take(listening.accept().socket());
                }
            } catch (ClosedByInterruptException closed) {
                return;
            } catch (IOException failed) {
                LOG.warn("cannot accept requests at {}: {}", address, failed.getMessage());
                LockSupport.parkNanos(AFTER_FAILURE.toNanos());
            }
        }
    }

    private void take(Socket carrier) throws IOException {
        InetAddress from = carrier.getInetAddress();
        if (open.size() >= MOST_CONNECTIONS || Collections.frequency(open, from) >= MOST_OF_ONE_ADDRESS) {
            carrier.close();
            return;
        }
        open.add(from);
        Thread.ofPlatform().daemon().name("request").start(() -> {
            try (carrier) {
                serve(carrier);
            } catch (IOException noRequest) {
                LOG.debug("no request came from {}", carrier.getRemoteSocketAddress());
            } finally {
                open.remove(from);
            }
        });
    }

    private void serve(Socket carrier) throws IOException {
        SSLSocket socket = tls.accept(carrier, Submission.ASK_WITHIN);
        Submission asked;
        try (SocketDeadline _ = new SocketDeadline(carrier, Submission.ASK_WITHIN)) {
            asked = Submission.read(new DataInputStream(socket.getInputStream()));
        }
        Outcome outcome = requester(socket, asked)
                .map(requester -> writer.write(requester, asked))
                .orElse(new Outcome.Refused("the name or the password is wrong"));
        if (outcome instanceof Outcome.Refused(String reason)) {
            LOG.info("a request from {} was refused: {}", carrier.getRemoteSocketAddress(), reason);
        }
        outcome.write(new DataOutputStream(new BufferedOutputStream(socket.getOutputStream())));
    }

    private Optional<Requester> requester(SSLSocket socket, Submission asked) {
        return PeerTls.peerOf(socket)
                .filter(peer -> peer.service().equals(ServiceName.RECOVERY.toString()))
                .<Requester>map(peer -> new Requester.Machine(peer.node()))
                .or(() -> Optional.ofNullable(tls.list().people().get(asked.user()))
                        .filter(person -> person.hasPassword(asked.password()))
                        .map(person -> new Requester.User(asked.user(), person.role())));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
