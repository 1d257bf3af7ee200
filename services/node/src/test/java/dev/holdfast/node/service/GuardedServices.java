package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.recovery.ReadinessWatch;
import dev.holdfast.recovery.RecoveryService;
import dev.holdfast.recovery.action.ViewerPort;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.replication.Owner;
import dev.holdfast.replication.ReplicationService;
import dev.holdfast.replication.SnapshotSender;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.mirror.Peers;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.promotion.ReplicaFloors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** Recovery and replication of one node, with a real guard and real storage. Orders reach them through Kafka's in-memory consumer. */
final class GuardedServices implements AutoCloseable {
    static final Incarnation LIFE = new Incarnation(1, 1);
    /** On an emulated host, a Java may need minutes to start. */
    static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("holdfast.patience", 50));

    static final Codecs CODECS = Codecs.derivingIds();
    static final RecordDecoder DECODER = new RecordDecoder(CODECS);
    static final RecordEncoder ENCODER =
            new RecordEncoder(CODECS, new Source("test", "a", "recovery"), InstantSource.system());
    private static final Duration LEASE = Duration.ofHours(2);
    private static final Duration WD = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final TopicPartition STARTS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final TopicPartition ORDERS = new TopicPartition(TopicCatalogue.REPLICA_COMMANDS.name(), 0);

    /** What stands for the log. */
    record Log(Supplier<ClusterState> state, Producer<byte[], byte[]> reports, Supplier<Duration> clock) {
        Optional<GuestState> guest(String name) {
            return Optional.ofNullable(state.get().guests().get(name));
        }
    }

    /** How its replication is reached, and reaches that of the other nodes. */
    record Network(
            InetSocketAddress listen,
            Admission admission,
            SnapshotSender sender,
            Function<String, Route> routes,
            Function<String, MirrorRoute> mirrorRoutes,
            Optional<Credentials.Certificate> certificate) {}

    private final String node;
    private final NodeFolder folder;
    private final Storage storage;
    private final Log log;
    private final Network network;
    private final String machine = "orders-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final Process guardProcess;
    private final GuardClient guard;
    private final List<GuestOrder> given = new ArrayList<>();
    private MockConsumer<byte[], byte[]> ofRecovery;
    private MockConsumer<byte[], byte[]> ofReplication;
    private final Thread heartbeats = Thread.ofPlatform().daemon().unstarted(this::acknowledgeHeartbeats);
    private long startsEnd;
    private volatile RecoveryService recovery;
    private ReplicationService replication;

    GuardedServices(String node, NodeFolder folder, Storage storage, Log log, Network network) throws IOException {
        this.node = node;
        this.folder = folder;
        this.storage = storage;
        this.log = log;
        this.network = network;
        for (Path each : List.of(folder.run(), folder.logs(), folder.machine())) {
            Files.createDirectories(each);
        }
        guardProcess = new ProcessBuilder(SmallJvm.command(
                        Path.of(System.getProperty("java.home")),
                        System.getProperty("java.class.path"),
                        GuardMain.class,
                        List.of(
                                "--name",
                                node,
                                "--machine",
                                machine,
                                "--run",
                                folder.run().toString())))
                .redirectErrorStream(true)
                .redirectOutput(folder.logs().resolve("guard.log").toFile())
                .start();
        await(() -> "the guard", () -> Files.exists(folder.run().resolve("guard.endpoint")));
        guard = connect();
        await(() -> "an armed guard", () -> guard.isArmed(LIFE) || arm());
        begin();
        heartbeats.start();
    }

    /** No mirror begins while the guard takes the log for silent. */
    private void acknowledgeHeartbeats() {
        for (long seq = 2; !Thread.currentThread().isInterrupted(); seq++) {
            guard.beforeHeartbeat(
                    LIFE, new HeartbeatNotice(seq, seq - 1, LEASE, new PromiseTimes(LEASE, LEASE, LEASE, WD)));
            guard.feed(LIFE, new TimeLeft(SystemClock.INSTANCE.read(), LEASE), WD);
            LockSupport.parkNanos(Timing.FAST.beat().toNanos());
        }
    }

    /** One lease outlasts the test. A guard whose lease ends kills the process that armed it. */
    private boolean arm() {
        guard.begin(new PresentIncarnation(LIFE, SystemClock.INSTANCE.read(), Map.of()));
        guard.beforeHeartbeat(LIFE, new HeartbeatNotice(1, 1, LEASE, new PromiseTimes(LEASE, LEASE, LEASE, WD)));
        return guard.arm(LIFE, new TimeLeft(SystemClock.INSTANCE.read(), LEASE), WD)
                .isGiven();
    }

    /** As a node does, it asks again a guard that is still loading its classes. */
    private GuardClient connect() throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return GuardClient.connect(folder.run(), "test", new GuardListener() {
                    @Override
                    public void guestExited(Reply.GuestExited news) {
                        recovery.guestExited(news);
                    }
                });
            } catch (IOException slow) {
                if (System.nanoTime() > deadline) {
                    throw slow;
                }
            }
        }
    }

    private void begin() throws IOException {
        startsEnd = 0;
        ofRecovery = consumer();
        ofReplication = consumer();
        recovery = new RecoveryService(
                facts(),
                guard,
                ofRecovery,
                DECODER,
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, log.reports(), ENCODER),
                new RunningGuests(),
                log.clock(),
                Duration.ofSeconds(1),
                new ViewerPort(null));
        replication = new ReplicationService(
                new Owner(node, LIFE),
                network.listen(),
                network.admission(),
                PATIENCE,
                guard,
                storage.driver(),
                ReplicaFloors.open(folder.machine().resolve("replica-floors")),
                network.sender(),
                new Peers(
                        this::nodes,
                        () -> log.state().get().guests().values(),
                        network.routes(),
                        network.mirrorRoutes(),
                        PATIENCE,
                        0),
                new MirrorProcess(new MirrorLaunch(
                        folder.run(),
                        LIFE,
                        network.certificate(),
                        process -> guard.addHelper(process).orThrow())),
                () -> nodes().stream()
                        .map(NodeState::name)
                        .filter(other -> !other.equals(node))
                        .toList(),
                new TopicWriter<>(TopicCatalogue.REPLICA_REPORTS, log.reports(), ENCODER),
                log.clock(),
                this::placeholders,
                log::guest,
                ofReplication,
                DECODER);
        recovery.begin(0);
        replication.begin(Map.of(STARTS.topic(), 0L, ORDERS.topic(), 0L));
    }

    /** Begins to report its processor, and which guests it can start. */
    ReadinessWatch watchReadiness() {
        ReadinessWatch watch = ReadinessWatch.begin(
                facts(),
                () -> log.state().get().guests().values(),
                guard,
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, log.reports(), ENCODER),
                log.clock());
        recovery.keepUpToDate(watch);
        return watch;
    }

    private NodeFacts facts() {
        return new NodeFacts(
                node,
                LIFE,
                folder.machine(),
                storage.volumes(),
                folder.run(),
                machine,
                folder.logs(),
                this::placeholders,
                log::guest,
                this::nodes,
                () -> true);
    }

    private Collection<NodeState> nodes() {
        return log.state().get().nodes().values();
    }

    private static MockConsumer<byte[], byte[]> consumer() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none") {
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                LockSupport.parkNanos(LOOK.toNanos());
                return super.poll(timeout);
            }
        };
        consumer.updateBeginningOffsets(Map.of(STARTS, 0L, ORDERS, 0L));
        consumer.updateEndOffsets(Map.of(STARTS, 0L, ORDERS, 0L));
        return consumer;
    }

    private Placeholders placeholders(StartGuest start) {
        String live = storage.live(start.guest()).toString();
        String address = Objects.requireNonNullElse(start.spec().address(), "127.0.0.1");
        return new Placeholders(
                start.guest(), live, address, start.spec().port(), node, start.epoch(), "java", "lib", null);
    }

    void give(GuestOrder order) {
        given.add(order);
        deliver(given.size() - 1);
    }

    /** As new processes of both services do, in the same incarnation. */
    void readAllAgain() throws IOException {
        recovery.close();
        replication.close();
        begin();
        IntStream.range(0, given.size()).forEach(this::deliver);
    }

    private void deliver(int offset) {
        GuestOrder order = given.get(offset);
        boolean isForRecovery = order instanceof GuestEvent.GuestCommand;
        Topic topic = isForRecovery ? TopicCatalogue.GUEST_COMMANDS : TopicCatalogue.REPLICA_COMMANDS;
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                topic.name(), 0, offset, RecordEncoder.keyBytes(order.guest()), ENCODER.value(topic, (Record) order));
        if (isForRecovery) {
            ofRecovery.addRecord(record);
            startsEnd = offset + 1;
        } else {
            // An order about a run comes after its start, and one poll would mix the two topics.
            await(() -> "the starts to be read", () -> ofReplication.position(STARTS) >= startsEnd);
        }
        ofReplication.addRecord(record);
    }

    static void await(Supplier<String> what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() < deadline).as(what).isTrue();
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    @Override
    public void close() {
        heartbeats.interrupt();
        recovery.close();
        replication.close();
        guard.list().orThrow().forEach(left -> guard.stop(left.guest(), left.epoch(), Duration.ZERO));
        guard.disarm(LIFE);
        guard.close();
        guardProcess.destroy();
        guardProcess.onExit().join();
    }
}
