package dev.holdfast.node.requests;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.factor.FactorFile;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.cluster.wire.FactorPeers;
import dev.holdfast.cluster.wire.Inquiry;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.Submission;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.NodeCertificate;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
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
    private static final Duration BETWEEN_CATCH_UPS = Duration.ofSeconds(5);
    /** A login waits twice for the other voters, and its client for 20 s. */
    private static final Duration PEER_WITHIN = Duration.ofSeconds(5);

    private final InetSocketAddress address;
    private final PeerTls tls;
    private final RequestWriter writer;
    private final CodeGate codes;
    private final Supplier<Optional<String>> whyNoWrites;
    private final List<InetAddress> open = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("requests").unstarted(this::run);
    private final Thread factors = Thread.ofPlatform().daemon().name("factors").unstarted(this::keepFactors);

    /** @param whyNoWrites empty once the schemas in force are known; codes are checked before that too */
    public RequestServer(NodeConfig config, NodeSecrets secrets, Codecs codecs, Supplier<Optional<String>> whyNoWrites) {
        ClientSettings clients = new ClientSettings(config.cluster().brokers(), config.node(), secrets.of(ServiceName.BROKER));
        this.address = new InetSocketAddress(config.address(), Ports.REQUESTS);
        this.tls = new PeerTls(clients.credentials());
        this.writer = new RequestWriter(
                codecs, new Source(config.cluster().name(), config.node(), "requests"),
                () -> new KafkaProducer<>(clients.producer("requests", Submission.WRITE_WITHIN)));
        this.whyNoWrites = whyNoWrites;
        ClusterConfig cluster = config.cluster();
        // A machine's address may change while this node runs, and the node's hosts file follows it.
        FactorPeers peers = new FactorPeers(tls, cluster.reach() instanceof Addresses ? cluster::hostOf : cluster::addressOf, PEER_WITHIN);
        List<String> others = cluster.voters().stream().filter(voter -> !voter.equals(config.node())).toList();
        this.codes = new CodeGate(config.node(), others, peers::exchange, new FactorFile(secrets.factors()), InstantSource.system());
    }

    public void start() {
        thread.start();
        factors.start();
    }

    private void keepFactors() {
        boolean isBehind = true;
        while (!factors.isInterrupted()) {
            try {
                isBehind = codes.catchUp(tls.list(), isBehind);
            } catch (IOException unwritable) {
                LOG.warn("the second factors cannot be kept: {}", unwritable.toString());
            }
            LockSupport.parkNanos(BETWEEN_CATCH_UPS.toNanos());
        }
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
        Inquiry inquiry;
        try (SocketDeadline _ = new SocketDeadline(carrier, Submission.ASK_WITHIN)) {
            inquiry = Inquiry.read(new DataInputStream(socket.getInputStream()));
        }
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        switch (inquiry) {
            case Submission asked -> {
                Outcome outcome = submit(socket, asked);
                if (outcome instanceof Outcome.Refused(String reason)) {
                    LOG.info("a request from {} was refused: {}", carrier.getRemoteSocketAddress(), reason);
                }
                outcome.write(out);
            }
            case Inquiry.CodeLogin login -> logIn(login, carrier.getRemoteSocketAddress()).write(out);
            case Inquiry.FactorExchange exchange -> {
                if (PeerTls.isPeer(socket, ServiceName.BROKER.toString()) || PeerTls.isPeer(socket, ServiceName.ADMINISTRATOR.toString())) {
                    codes.exchange(exchange.factors()).write(out);
                }
            }
        }
    }

    private Admission logIn(Inquiry.CodeLogin login, SocketAddress from) {
        Admission answer = codes.logIn(tls.list(), login);
        if (answer instanceof Admission.Granted granted) {
            LOG.info("{} logged in with a code from {}; recovery codes left: {}", login.user(), from, granted.recoveryCodesLeft());
        } else if (answer instanceof Admission.Refused(String reason)) {
            LOG.warn("{} gave the right password from {}, and was refused: {}", login.user(), from, reason);
        }
        return answer;
    }

    private Outcome submit(SSLSocket socket, Submission asked) {
        Optional<String> waiting = whyNoWrites.get();
        if (waiting.isPresent()) {
            return new Outcome.Unknown(waiting.get());
        }
        Optional<NodeCertificate> node = PeerTls.peerOf(socket).filter(peer -> peer.service().equals(ServiceName.RECOVERY.toString()));
        if (node.isPresent()) {
            return writer.write(new Requester.Machine(node.get().node()), asked);
        }
        AccessList list = tls.list();
        Person person = list.people().get(asked.user());
        if (person == null || !person.hasPassword(asked.password())) {
            return new Outcome.Refused("the name or the password is wrong");
        }
        return codes.refusal(list, asked.user(), asked.ticket())
                .orElseGet(() -> writer.write(new Requester.User(asked.user(), person.role()), asked));
    }

    @Override
    public void close() {
        thread.interrupt();
        factors.interrupt();
    }
}
