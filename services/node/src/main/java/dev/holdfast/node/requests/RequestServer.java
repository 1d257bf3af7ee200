package dev.holdfast.node.requests;

import dev.holdfast.alerts.LoginAlerts;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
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
import dev.holdfast.messaging.security.ConnectionPlaces;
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
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one request on each TLS connection to {@link Ports#REQUESTS}. */
public final class RequestServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestServer.class);
    private static final int MOST_UNPROVEN = 64;
    /** Of people who gave the right password. Each request has a Kafka client, and each login asks the other voters. */
    private static final int MOST_AT_WORK = 32;
    private static final String BUSY = "it works on " + MOST_AT_WORK + " requests already";
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
    private static final Duration BETWEEN_CATCH_UPS = Duration.ofSeconds(5);
    /** A login waits twice for the other voters, and its client for 20 s. */
    private static final Duration PEER_WITHIN = Duration.ofSeconds(5);

    private final InetSocketAddress address;
    private final PeerTls tls;
    private final RequestWriter writer;
    private final CodeGate codes;
    private final Supplier<Optional<String>> whyNoWrites;
    private final ConnectionPlaces unproven = new ConnectionPlaces(MOST_UNPROVEN);
    private final Semaphore atWork = new Semaphore(MOST_AT_WORK);
    private final LoginAlerts alerts;
    private final Thread thread = Thread.ofPlatform().daemon().name("requests").unstarted(this::run);
    private final Thread factors = Thread.ofPlatform().daemon().name("factors").unstarted(this::keepFactors);

    /** @param whyNoWrites empty once the schemas in force are known; codes are checked before that too */
    public RequestServer(NodeConfig config, NodeFolder folder, Codecs codecs, Supplier<Optional<String>> whyNoWrites) {
        NodeSecrets secrets = folder.secrets();
        this.alerts = new LoginAlerts(config.cluster().name(), config.node(), folder);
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
        this.codes = new CodeGate(config.node(), others, peers::exchange, new FactorFile(secrets.factors()), InstantSource.system(), alerts::raise);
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

    private void take(Socket carrier) {
        ConnectionPlaces.Place place = unproven.take(carrier);
        Thread.ofPlatform().daemon().name("request").start(() -> {
            try (carrier; place) {
                serve(carrier, place);
            } catch (IOException noRequest) {
                LOG.debug("no request came from {}", carrier.getRemoteSocketAddress());
            }
        });
    }

    private void serve(Socket carrier, ConnectionPlaces.Place place) throws IOException {
        SSLSocket socket = tls.accept(carrier, Submission.ASK_WITHIN);
        Inquiry inquiry;
        try (SocketDeadline _ = new SocketDeadline(carrier, Submission.ASK_WITHIN)) {
            inquiry = Inquiry.read(new DataInputStream(socket.getInputStream()));
        }
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        switch (inquiry) {
            case Submission asked -> {
                Outcome outcome = submit(socket, asked, place);
                if (outcome instanceof Outcome.Refused(String reason)) {
                    LOG.info("a request from {} was refused: {}", carrier.getRemoteSocketAddress(), reason);
                }
                outcome.write(out);
            }
            case Inquiry.CodeLogin login -> logIn(login, carrier.getInetAddress(), place).write(out);
            case Inquiry.FactorExchange exchange -> {
                if (PeerTls.isPeer(socket, ServiceName.BROKER.toString()) || PeerTls.isPeer(socket, ServiceName.ADMINISTRATOR.toString())) {
                    place.proven();
                    codes.exchange(exchange.factors()).write(out);
                }
            }
        }
    }

    private Admission logIn(Inquiry.CodeLogin login, InetAddress from, ConnectionPlaces.Place place) {
        AccessList list = tls.list();
        if (proven(list, login.user(), login.password(), from).isEmpty()) {
            return new Admission.WrongPassword();
        }
        place.proven();
        Admission answer = limited(() -> codes.logIn(list, login), new Admission.Unknown(BUSY));
        if (answer instanceof Admission.Granted granted) {
            LOG.info("{} logged in with a code from {}; recovery codes left: {}", login.user(), from, granted.recoveryCodesLeft());
        } else if (answer instanceof Admission.Refused(String reason)) {
            LOG.warn("{} gave the right password from {}, and was refused: {}", login.user(), from, reason);
        }
        return answer;
    }

    /** An unknown name is not logged, because it may be a password that was typed in the wrong place. */
    private Optional<Person> proven(AccessList list, String name, String password, InetAddress from) {
        Optional<Person> person = Optional.ofNullable(list.people().get(name));
        if (person.filter(known -> known.hasPassword(password)).isPresent()) {
            return person;
        }
        LOG.warn("a wrong password for {} came from {}", person.isPresent() ? name : "an unknown name", from.getHostAddress());
        person.ifPresent(_ -> alerts.wrongPassword(name));
        return Optional.empty();
    }

    private <T> T limited(Supplier<T> work, T busy) {
        if (!atWork.tryAcquire()) {
            return busy;
        }
        try {
            return work.get();
        } finally {
            atWork.release();
        }
    }

    private Outcome submit(SSLSocket socket, Submission asked, ConnectionPlaces.Place place) {
        Optional<String> waiting = whyNoWrites.get();
        if (waiting.isPresent()) {
            return new Outcome.Unknown(waiting.get());
        }
        Optional<NodeCertificate> node = PeerTls.peerOf(socket).filter(peer -> peer.service().equals(ServiceName.RECOVERY.toString()));
        if (node.isPresent()) {
            place.proven();
            return limited(() -> writer.write(new Requester.Machine(node.get().node()), asked), new Outcome.Unknown(BUSY));
        }
        AccessList list = tls.list();
        Optional<Person> person = proven(list, asked.user(), asked.password(), socket.getInetAddress());
        if (person.isEmpty()) {
            return new Outcome.Refused("the name or the password is wrong");
        }
        place.proven();
        Requester user = new Requester.User(asked.user(), person.get().role());
        return codes.refusal(list, asked.user(), asked.ticket())
                .orElseGet(() -> limited(() -> writer.write(user, asked), new Outcome.Unknown(BUSY)));
    }

    @Override
    public void close() {
        thread.interrupt();
        factors.interrupt();
        alerts.close();
    }
}
