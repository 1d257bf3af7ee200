package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.replication.transport.TlsRoute;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.Assertions;

/** Asks each port of a node with everything that somebody has, and says what it answered in the words of docs/security.md. */
final class PortTable {

    private static final String NOTHING = "nothing";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final ClusterConfig config;
    private final String node;
    private final Credentials guessed;

    /** @param guessed a wrong password, which everybody has */
    PortTable(TestCluster cluster, String node, Credentials guessed) {
        this.cluster = cluster;
        this.config = cluster.machines().config();
        this.node = node;
        this.guessed = guessed;
    }

    /** The cells of the page's table, by caller and port. */
    static Map<String, Map<Integer, String>> documented() throws IOException {
        List<String[]> rows = Files.readAllLines(Path.of("../docs/security.md")).stream()
                .filter(line -> line.matches("\\| (port|190\\d\\d) .*"))
                .map(line -> line.substring(2).split(" *\\| *"))
                .toList();
        Map<String, Map<Integer, String>> cells = new TreeMap<>();
        for (String[] row : rows.subList(1, rows.size())) {
            for (int column = 1; column < row.length; column++) {
                cells.computeIfAbsent(rows.getFirst()[column], _ -> new TreeMap<>())
                        .put(Integer.valueOf(row[0].split(" ")[0]), row[column]);
            }
        }
        return cells;
    }

    Map<Integer, String> answersTo(List<Credentials> owned) throws IOException {
        List<Credentials> all = Stream.concat(owned.stream(), Stream.of(guessed)).toList();
        List<Credentials> passwords = all.stream().filter(Credentials.NameAndPassword.class::isInstance).toList();
        return new TreeMap<>(Map.of(
                Ports.GUARD, guardToStranger(),
                Ports.REQUESTS, most(all, this::requests),
                Ports.BROKER, most(all, credentials -> log(Ports.BROKER, credentials)),
                Ports.CONTROLLER, most(all, this::quorum),
                Ports.REPLICATION, most(all, this::copies),
                Ports.HTTP, http(),
                Ports.USERS, most(passwords, credentials -> log(Ports.USERS, credentials))));
    }

    /** No file holds a guard's key, so this is all that credentials get. The datagram has the size of a real one. */
    private String guardToStranger() throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            // Connected, so that a port on which nobody listens fails the test.
            socket.connect(new InetSocketAddress(config.addressOf(node), Ports.GUARD));
            socket.setSoTimeout(500);
            DatagramPacket packet = new DatagramPacket(new byte[92], 92);
            socket.send(packet);
            socket.receive(packet);
            return "an answer";
        } catch (SocketTimeoutException silent) {
            return NOTHING;
        }
    }

    private static String most(List<Credentials> owned, Function<Credentials, String> ask) {
        return owned.stream().map(ask).filter(answer -> !answer.equals(NOTHING)).max(Comparator.comparing(String::length)).orElse(NOTHING);
    }

    /** The guest is started already. */
    private ProducerRecord<byte[], byte[]> command() {
        return cluster.access().encoder().record(TopicCatalogue.OPERATOR_COMMANDS, cluster.database(), new OperatorCommand(
                UUID.randomUUID().toString(), "table", "", Instant.now(), new OperatorCommand.RequestStart(cluster.database())));
    }

    private String requests(Credentials credentials) {
        return switch (new RequestClient(config, credentials).submit(command())) {
            case Outcome.Written _ -> "its role";
            case Outcome.Refused(String reason) when reason.endsWith("may only ask for its own drain") -> "own drain";
            case Outcome.Refused _, Outcome.OutOfTime _, Outcome.Unknown _ -> NOTHING;
        };
    }

    private String log(int port, Credentials credentials) {
        Map<String, Object> settings = settings(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, port, credentials);
        try (Admin admin = Admin.create(settings)) {
            if (!isAllowed(() -> admin.describeTopics(List.of(TopicCatalogue.CLUSTER_STATE.name())).allTopicNames())) {
                return NOTHING;
            }
        }
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            return isAllowed(() -> producer.send(command())) ? "reads, changes" : "reads";
        }
    }

    private String quorum(Credentials credentials) {
        try (Admin admin = Admin.create(settings(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, Ports.CONTROLLER, credentials))) {
            // Kafka names its controllers only to whoever may change the cluster (ControllerApis.handleDescribeCluster).
            return isAllowed(() -> admin.createAcls(List.of(AccessRules.all().getFirst())).all()) ? "reads, changes" : NOTHING;
        }
    }

    private Map<String, Object> settings(String bootstrap, int port, Credentials credentials) {
        Map<String, Object> settings = new HashMap<>(credentials.settings());
        settings.put(bootstrap, config.hostOf(node) + ":" + port);
        return settings;
    }

    /** Silence is no refusal: it fails the test. */
    private static boolean isAllowed(Supplier<Future<?>> request) {
        try {
            request.get().get();
            return true;
        } catch (ExecutionException | KafkaException failed) {
            assertThat(Stream.<Throwable>iterate(failed, Objects::nonNull, Throwable::getCause))
                    .anyMatch(cause -> cause instanceof AuthenticationException || cause instanceof AuthorizationException);
            return false;
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    /** With TLS and without. Only whoever is listened to learns that the hello is meant for another node. */
    private String copies(Credentials credentials) {
        Route plain = new TcpRoute(new InetSocketAddress(config.addressOf(node), Ports.REPLICATION));
        Incarnation first = new Incarnation(1, 1);
        Tunnel.Request question = new Tunnel.Request(new Hello("db", 1, "a", first, "z", first, "", List.of()), Tunnel.Kind.MIRROR, 1);
        return Stream.of(plain, new TlsRoute(plain, new PeerTls(credentials), node, PATIENCE))
                .map(route -> Assertions.catchIOException(() -> Tunnel.open(route, question, PATIENCE)).getMessage())
                .anyMatch(answer -> answer.startsWith("meant for z")) ? "copies" : NOTHING;
    }

    private String http() throws IOException {
        boolean reads = status("GET", "/live") == 200 && status("GET", "/metrics") == 200 && status("GET", "/subjects") == 200;
        boolean isRefused = Set.of(401, 403).contains(status("POST", "/quorum/resume"));
        return (reads ? "health" : NOTHING) + (isRefused ? "" : ", changes");
    }

    private int status(String method, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + config.addressOf(node) + ":" + Ports.HTTP + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setReadTimeout((int) PATIENCE.toMillis());
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
