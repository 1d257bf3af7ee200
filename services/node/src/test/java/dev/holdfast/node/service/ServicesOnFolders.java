package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.NodeFacts;
import dev.holdfast.recovery.RecoveryService;
import dev.holdfast.recovery.action.ViewerPort;
import dev.holdfast.replication.Owner;
import dev.holdfast.replication.ReplicationService;
import dev.holdfast.replication.SnapshotSender;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.promotion.ReplicaFloors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Recovery and replication of node a, with a real guard and real folders. Kafka's in-memory clients stand for the log. */
final class ServicesOnFolders implements AutoCloseable {
    static final Incarnation LIFE = new Incarnation(1, 1);
    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final Duration WD = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final TopicPartition STARTS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final TopicPartition ORDERS = new TopicPartition(TopicCatalogue.REPLICA_COMMANDS.name(), 0);

    private final NodeFolder folder;
    private final Storage storage;
    private final String machine = "orders-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final Process guardProcess;
    private final GuardClient guard;
    private final ScheduledExecutorService feeding = Executors.newSingleThreadScheduledExecutor();
    private final Codecs codecs = Codecs.derivingIds();
    private final RecordDecoder decoder = new RecordDecoder(codecs);
    private final RecordEncoder encoder =
            new RecordEncoder(codecs, new Source("test", "a", "recovery"), InstantSource.system());
    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final List<Record> reports = new ArrayList<>();
    private final List<GuestOrder> given = new ArrayList<>();
    private final Map<String, GuestState> known = new ConcurrentHashMap<>();
    private ClusterState state = ClusterState.EMPTY;
    private MockConsumer<byte[], byte[]> ofRecovery;
    private MockConsumer<byte[], byte[]> ofReplication;
    private long startsEnd;
    private RecoveryService recovery;
    private ReplicationService replication;

    ServicesOnFolders(NodeFolder folder, Storage storage) throws IOException {
        this.folder = folder;
        this.storage = storage;
        for (Path each : List.of(folder.run(), folder.logs(), folder.machine())) {
            Files.createDirectories(each);
        }
        guardProcess = new ProcessBuilder(SmallJvm.command(
                        Path.of(System.getProperty("java.home")),
                        System.getProperty("java.class.path"),
                        GuardMain.class,
                        List.of(
                                "--name",
                                "a",
                                "--machine",
                                machine,
                                "--run",
                                folder.run().toString())))
                .redirectErrorStream(true)
                .redirectOutput(folder.logs().resolve("guard.log").toFile())
                .start();
        await("the guard", () -> Files.exists(folder.run().resolve("guard.endpoint")));
        guard = GuardClient.connect(folder.run(), "test", new GuardListener() {});
        LeaseClock clock = LeaseClock.startingNow(SystemClock.INSTANCE);
        TimeLeft lease = clock.until(clock.now().plusHours(1));
        await("an armed guard", () -> guard.arm(LIFE, lease, WD).refusal().isEmpty());
        // A guard that expires kills the process that armed it.
        feeding.scheduleWithFixedDelay(() -> guard.feed(LIFE, lease, WD), 1, 1, TimeUnit.SECONDS);
        begin();
    }

    private void begin() throws IOException {
        startsEnd = 0;
        ofRecovery = consumer();
        ofReplication = consumer();
        NodeFacts facts = new NodeFacts(
                "a",
                LIFE,
                folder.machine(),
                storage,
                folder.run(),
                machine,
                folder.logs(),
                this::placeholders,
                this::known,
                List::of,
                () -> true);
        recovery = new RecoveryService(
                facts,
                guard,
                ofRecovery,
                decoder,
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, producer, encoder),
                new RunningGuests(),
                () -> Duration.ZERO,
                Duration.ofSeconds(1),
                new ViewerPort(null));
        replication = new ReplicationService(
                new Owner("a", LIFE),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Admission.ANYONE,
                PATIENCE,
                guard,
                storage.driver(),
                ReplicaFloors.open(folder.machine().resolve("replica-floors")),
                (_, _, _, _) -> new SnapshotSender.Sent.Arrived(0),
                null,
                List::of,
                new TopicWriter<>(TopicCatalogue.REPLICA_REPORTS, producer, encoder),
                () -> Duration.ZERO,
                this::placeholders,
                this::known,
                ofReplication,
                decoder);
        recovery.begin(0);
        replication.begin(Map.of(STARTS.topic(), 0L, ORDERS.topic(), 0L));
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
        return new Placeholders(
                start.guest(), live, "127.0.0.1", start.spec().port(), "a", start.epoch(), "java", "lib", null);
    }

    private Optional<GuestState> known(String guest) {
        return Optional.ofNullable(known.get(guest));
    }

    void give(GuestOrder order) {
        if (order instanceof StartGuest start) {
            state = Fold.apply(Fold.apply(state, new GuestEvent.GuestDeclared(start.guest(), start.spec())), start);
            known.putAll(state.guests());
        }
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
                topic.name(), 0, offset, RecordEncoder.keyBytes(order.guest()), encoder.value(topic, (Record) order));
        if (isForRecovery) {
            ofRecovery.addRecord(record);
            startsEnd = offset + 1;
        } else {
            // An order about a run comes after its start, and one poll would mix the two topics.
            await("the starts to be read", () -> ofReplication.position(STARTS) >= startsEnd);
        }
        ofReplication.addRecord(record);
    }

    <T> List<T> reports(Class<T> kind) {
        producer.history().stream()
                .skip(reports.size())
                .map(sent -> decoder.decode(new ConsumerRecord<>(sent.topic(), 0, 0, sent.key(), sent.value())))
                .forEach(read -> reports.add(((Received.Message) read).body()));
        return reports.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T> T awaitReport(Class<T> kind, Predicate<T> wanted) {
        await(kind.getSimpleName(), () -> reports(kind).stream().anyMatch(wanted));
        return reports(kind).stream().filter(wanted).findFirst().orElseThrow();
    }

    private void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() < deadline)
                    .as(() -> what + " after " + reports)
                    .isTrue();
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    @Override
    public void close() {
        recovery.close();
        replication.close();
        guard.list().orThrow().forEach(left -> guard.stop(left.guest(), left.epoch(), Duration.ZERO));
        feeding.shutdown();
        guard.disarm(LIFE);
        guard.close();
        guardProcess.destroy();
        guardProcess.onExit().join();
    }
}
