package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.names.NodeNames;
import dev.holdfast.cluster.security.Access;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;

/**
 * The way to one cluster's topics. Clients are made when they are first needed; whoever asks for a reader closes it.
 *
 * <p>Which schemas are in force is read from the log before anything else is read or written, once; a registry is not
 * asked.
 *
 * <p>A consumer or producer that meets another cluster at these addresses stops for good, see {@link ClusterIdCheck}.
 */
public final class ClusterAccess implements AutoCloseable {

    /** Environment variables that name the user, and the file with the password. */
    public static final String USER_VARIABLE = Login.USER;

    public static final String PASSWORD_FILE_VARIABLE = Login.PASSWORD_FILE;

    /** How long a record of an operator is tried before it counts as not written. */
    private static final Duration WRITE_WITHIN = Duration.ofSeconds(10);

    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(1);
    private static final int NAMED_WITHIN_MS = 3_000;
    /** An admin client reports no update of its metadata, so the id is asked for again after this time. */
    private static final Duration PROOF_LASTS = Duration.ofSeconds(5);
    /** At the end of a topic a consumer has one fetch under way, and is closed only when that is answered. */
    private static final int FETCH_WAIT_MS = 20;

    private final ClusterConfig cluster;
    private final ClientSettings settings;
    private final CurrentBrokers current;
    private final int port;
    private final SchemaIds ids;
    private final Codecs codecs;
    private Admin admin;
    private final AtomicReference<Producer<byte[], byte[]>> producer = new AtomicReference<>();
    private Supplier<MissingVoters> missing;
    private volatile boolean isTheCluster;
    private long provenAtNanos;
    private boolean isNode;
    private Optional<WarmNode> warm = Optional.empty();
    private final SpareConsumers spare = new SpareConsumers();
    private Supplier<String> ticket = () -> "";

    /**
     * To a cluster wherever its nodes are; whether any answers shows when something is asked. In one with access control as
     * the user that {@link Login} names.
     *
     * @param folder of the cluster's file
     * @throws Failure if the user's password is not there
     */
    public static ClusterAccess to(ClusterConfig cluster, ClusterFolder folder) {
        return to(cluster, folder, System.getenv(), Optional.empty());
    }

    /** The same for a caller with that environment, whose command may run in a node's process. */
    public static ClusterAccess to(ClusterConfig cluster, ClusterFolder folder, Map<String, String> environment, Optional<WarmNode> node) {
        if (node.isPresent() && !node.get().clusterId().equals(cluster.clusterId())) {
            throw Failure.noAnswer("this node is of another cluster");
        }
        Credentials credentials = cluster.secure() ? Login.of(cluster, folder, environment) : new Credentials.None();
        ClusterAccess access = node.map(warm -> sharing(cluster, credentials, warm.codecs())).orElseGet(() -> as(cluster, credentials));
        access.warm = node;
        access.person().ifPresent(name -> access.withTicket(TicketFile.of(folder, name, environment)::read));
        return access;
    }

    /** Empty unless this is in a node's process. */
    Optional<WarmNode> warm() {
        return warm;
    }

    /** With these credentials, whatever the environment names. */
    public static ClusterAccess as(ClusterConfig cluster, Credentials credentials) {
        return new ClusterAccess(cluster, credentials);
    }

    /** Whether the folder holds a certificate of the administrator, its own or that of its node. */
    public static boolean mayAdminister(ClusterConfig cluster, ClusterFolder folder) {
        return Login.mayAdminister(cluster, folder);
    }

    /**
     * As the administrator, for what nobody else may do: topics, access rules, passwords, votes among the brokers.
     *
     * @param folder of the cluster's file
     * @throws Failure if it does not hold the administrator's certificate, or that has expired
     */
    public static ClusterAccess asAdministrator(ClusterConfig cluster, ClusterFolder folder) {
        return cluster.secure()
                ? new ClusterAccess(cluster, Login.administrator(cluster, folder))
                : to(cluster, folder);
    }

    /** For a node's own process, which has these codecs already, and follows the schemas in force. */
    public static ClusterAccess sharing(ClusterConfig cluster, Credentials credentials, Codecs codecs) {
        return new ClusterAccess(cluster, credentials, codecs);
    }

    private ClusterAccess(ClusterConfig cluster, Credentials credentials) {
        this(cluster, credentials, new Codecs(SchemaIds.awaited(SchemaCatalogue.load())));
    }

    private ClusterAccess(ClusterConfig cluster, Credentials credentials, Codecs codecs) {
        NodeNames.use(cluster);
        this.cluster = cluster;
        this.missing = () -> MissingVoters.ask(cluster);
        this.port = credentials instanceof Credentials.NameAndPassword ? Ports.USERS : Ports.BROKER;
        this.settings = new ClientSettings(cluster.brokers(cluster.voters(), port), "cli-" + ProcessHandle.current().pid(), credentials);
        this.current = new CurrentBrokers(cluster);
        this.ids = codecs.ids();
        this.codecs = codecs;
    }

    /** As recovery of one node, to have that node drained from its own machine. */
    public static ClusterAccess asNode(NodeConfig node, NodeFolder folder) {
        if (node.isVoter() && !Files.exists(folder.secrets().issuer())) {
            // In a cluster of the first release nobody may take requests yet.
            return as(node.cluster(), Access.of(node, folder, ServiceName.BROKER));
        }
        ClusterAccess access = as(node.cluster(), Access.of(node, folder, ServiceName.RECOVERY));
        access.isNode = node.cluster().secure();
        return access;
    }

    /** Where requests go if the brokers do not take them from this user; empty if they do. */
    public Optional<RequestClient> requests() {
        warm.ifPresent(WarmNode::beforeWrite);
        return person().isPresent() || isNode ? Optional.of(new RequestClient(cluster, credentials(), ticket.get())) : Optional.empty();
    }

    /** The name, if this is somebody with a name of their own. */
    public Optional<String> person() {
        return credentials() instanceof Credentials.NameAndPassword user && !ClusterSecrets.USERS.contains(user.user())
                ? Optional.of(user.user())
                : Optional.empty();
    }

    public Credentials credentials() {
        return settings.credentials();
    }

    /** The same access, whose requests show what a code of the second factor was traded for. */
    public ClusterAccess withTicket(Supplier<String> present) {
        ticket = present;
        return this;
    }

    /** The same access, for a caller who knows which voters are missing without asking them. */
    public ClusterAccess withMissingVoters(Supplier<MissingVoters> known) {
        missing = known;
        return this;
    }

    /** The cluster that this leads to. */
    public ClusterConfig cluster() {
        return cluster;
    }

    /** As whom the brokers are asked, for people. */
    public String user() {
        return switch (settings.credentials()) {
            case Credentials.NameAndPassword user -> user.user();
            case Credentials.Certificate certificate -> "the owner of " + certificate.identity();
            case Credentials.None nobody -> "anybody";
        };
    }

    /**
     * A reader of these topics, committed records only; it stands nowhere until it is told where.
     *
     * @throws Failure if the schema ids have to be read first and cannot be
     */
    public TopicTail tail(Topic... topics) {
        needIds();
        return open(topics);
    }

    /**
     * As {@link #tail}, for a reader that stays and waits for what comes. A record reaches it as soon, but it asks twice a second
     * instead of fifty times, and closing it takes up to half a second.
     */
    public TopicTail follow(Topic... topics) {
        needIds();
        return new TopicTail(consumer(Map.of()), new RecordDecoder(codecs), List.of(topics), missing);
    }

    private TopicTail open(Topic... topics) {
        if (warm.isEmpty()) {
            return new TopicTail(consumer(), new RecordDecoder(codecs), List.of(topics), missing);
        }
        SpareConsumers.Loan loan = spare.lend(this::consumer);
        return new TopicTail(loan.consumer(), new RecordDecoder(codecs), List.of(topics), missing).endingWith(loan::giveBack);
    }

    /** A consumer of committed records; closed by the caller. */
    public KafkaConsumer<byte[], byte[]> consumer() {
        return consumer(Map.of(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS));
    }

    /** A consumer with some settings of its own; closed by the caller. It throws {@link Failure} at another cluster. */
    public KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> own) {
        requireUnlessWarm();
        Map<String, Object> all = settings.reader("reader");
        all.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, currentBrokers());
        all.putAll(own);
        ClusterIdCheck check = new ClusterIdCheck(cluster, foreign -> {
            isTheCluster = false;
            // A consumer does its I/O on the caller's thread: this also ends a call that reads no record.
            throw foreign;
        });
        return new KafkaConsumer<>(all, check, check);
    }

    private synchronized String currentBrokers() {
        List<String> live = warm.map(WarmNode::liveVoters).orElse(List.of()).stream().filter(cluster::isVoter).toList();
        if (!live.isEmpty()) {
            return cluster.brokers(live, port);
        }
        return cluster.brokers(isTheCluster ? current.voters(admin) : cluster.voters(), port);
    }

    /** A node is in touch with its own cluster, and each client checks the cluster's id again. */
    private void requireUnlessWarm() {
        if (warm.isEmpty()) {
            requireTheCluster();
        }
    }

    /**
     * Uses these schemas and ids, which are about to be put in force, instead of reading them from the log.
     *
     * @throws IllegalArgumentException if an id could stand for two schemas
     */
    public void use(RegisteredSchemas registered) {
        ids.learn(registered);
    }

    /**
     * The schemas in force, as it stands on the log now; empty if the cluster is only being made.
     *
     * @throws Failure if the log does not answer
     */
    public Optional<RegisteredSchemas> registeredSchemas() {
        List<RegisteredSchemas> found = new ArrayList<>();
        boolean[] isMade = {false};
        try (TopicTail tail = open(TopicCatalogue.CLUSTER_SETTINGS).fromBeginning()) {
            tail.readToEnd(received -> {
                if (received instanceof Received.Message message && message.body() instanceof RegisteredSchemas ids) {
                    found.add(ids);
                }
                isMade[0] |= received instanceof Received.Message message && message.body() instanceof ClusterSettings;
            });
        }
        return found.stream()
                .max(Comparator.comparing(RegisteredSchemas::version))
                .or(() -> isMade[0] ? Optional.of(RegisteredSchemas.ofFirstRelease(SchemaCatalogue.load())) : Optional.empty());
    }

    private synchronized void needIds() {
        if (ids.areKnown()) {
            return;
        }
        RegisteredSchemas registered = registeredSchemas().orElseThrow(() -> Failure.noAnswer(
                "the log has no registered schemas, because the first start of the cluster did not finish. Run './holdfast "
                        + "up' to finish it"));
        try {
            ids.learn(registered);
        } catch (IllegalArgumentException unusable) {
            throw Failure.failed(unusable.getMessage(), unusable);
        }
    }

    /** @throws Failure if those who answer are of another cluster */
    public synchronized Admin admin() {
        if (isTheCluster && System.nanoTime() - provenAtNanos > PROOF_LASTS.toNanos()) {
            isTheCluster = false;
        }
        requireTheCluster();
        return admin;
    }

    /**
     * Addresses prove nothing: on one host another cluster may have taken this one's network, and elsewhere a file may be
     * old. Whoever does not answer is not judged; whatever is asked next says so.
     */
    private synchronized void requireTheCluster() {
        if (isTheCluster) {
            return;
        }
        if (admin == null) {
            admin = Admin.create(settings.admin("admin"));
        }
        try {
            String found = admin.describeCluster(new DescribeClusterOptions().timeoutMs(NAMED_WITHIN_MS)).clusterId().get();
            if (!found.equals(cluster.clusterId())) {
                throw ClusterIdCheck.foreign(cluster, found);
            }
            isTheCluster = true;
            provenAtNanos = System.nanoTime();
        } catch (ExecutionException | KafkaException noAnswer) {
            ClosedMeanwhile.refuse(cluster);
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    /** @throws Failure if those who answer are of another cluster */
    public synchronized Producer<byte[], byte[]> producer() {
        warm.ifPresent(WarmNode::beforeWrite);
        requireUnlessWarm();
        Producer<byte[], byte[]> kept = producer.get();
        return kept != null ? kept : producer(settings.producer("writer", WRITE_WITHIN), producer);
    }

    /** A producer with some settings of its own; closed by the caller. */
    public Producer<byte[], byte[]> producer(Map<String, Object> own) {
        warm.ifPresent(WarmNode::beforeWrite);
        requireTheCluster();
        Map<String, Object> all = new HashMap<>(settings.producer("own-writer", WRITE_WITHIN));
        all.putAll(own);
        return producer(all, new AtomicReference<>());
    }

    /** @param holder holds the producer until that meets another cluster */
    private Producer<byte[], byte[]> producer(
            Map<String, Object> all, AtomicReference<Producer<byte[], byte[]>> holder) {
        // Closed at once: records that wait in its buffer have passed the serializer and would be sent.
        ClusterIdCheck check = new ClusterIdCheck(cluster, _ -> {
            isTheCluster = false;
            Optional.ofNullable(holder.getAndSet(null)).ifPresent(misled -> misled.close(Duration.ZERO));
        });
        Producer<byte[], byte[]> made = new KafkaProducer<>(all, check, check);
        holder.set(made);
        return made;
    }

    /**
     * Makes records in the name of the command line on this machine.
     *
     * @throws Failure if the schema ids have to be read first and cannot be
     */
    public RecordEncoder encoder() {
        needIds();
        return new RecordEncoder(codecs, new Source(cluster.name(), Host.name(), "cli"), InstantSource.system());
    }

    /**
     * What reads and writes values of this cluster.
     *
     * @throws Failure if the schema ids have to be read first and cannot be
     */
    public Codecs codecs() {
        needIds();
        return codecs;
    }

    @Override
    public synchronized void close() {
        spare.close();
        if (admin != null) {
            // Its only open calls are those that CurrentBrokers no longer waits for.
            admin.close(Duration.ZERO);
        }
        Optional.ofNullable(producer.get()).ifPresent(kept -> kept.close(CLOSE_WITHIN));
    }
}
