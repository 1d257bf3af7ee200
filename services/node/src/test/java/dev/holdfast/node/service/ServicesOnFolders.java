package dev.holdfast.node.service;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Received;
import dev.holdfast.replication.SnapshotSender;
import dev.holdfast.replication.transfer.Admission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The services of node a alone. A test gives the orders, and reads the reports. */
final class ServicesOnFolders implements AutoCloseable {
    static final Incarnation LIFE = GuardedServices.LIFE;
    private static final int LATE_BY_LOOKS = 40;

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final List<Record> reports = new ArrayList<>();
    private final GuardedServices services;
    private final AtomicInteger looksUntilState = new AtomicInteger();
    private volatile ClusterState state = ClusterState.EMPTY;

    ServicesOnFolders(NodeFolder folder, Storage storage) throws IOException {
        services = new GuardedServices(
                "a",
                folder,
                storage,
                new GuardedServices.Log(this::readState, producer, () -> Duration.ZERO),
                new GuardedServices.Network(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Admission.ANYONE,
                        (_, _, _, _) -> new SnapshotSender.Sent.Arrived(0),
                        _ -> null,
                        _ -> null,
                        Optional.empty()));
    }

    void give(GuestOrder order) {
        if (order instanceof StartGuest start) {
            state = Fold.apply(Fold.apply(state, new GuestEvent.GuestDeclared(start.guest(), start.spec())), start);
        }
        services.give(order);
    }

    /** The services find no state when they first look for it. */
    void giveBeforeState(GuestOrder order, GuestState late) {
        looksUntilState.set(LATE_BY_LOOKS);
        state = state.withGuest(late);
        services.give(order);
    }

    private ClusterState readState() {
        return looksUntilState.getAndDecrement() > 0 ? ClusterState.EMPTY : state;
    }

    /** As new processes of both services do, in the same incarnation. */
    void readAllAgain() throws IOException {
        services.readAllAgain();
    }

    <T> List<T> reports(Class<T> kind) {
        producer.history().stream()
                .skip(reports.size())
                .map(sent -> GuardedServices.DECODER.decode(
                        new ConsumerRecord<>(sent.topic(), 0, 0, sent.key(), sent.value())))
                .forEach(read -> reports.add(((Received.Message) read).body()));
        return reports.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T> T awaitReport(Class<T> kind, Predicate<T> wanted) {
        GuardedServices.await(
                () -> kind.getSimpleName() + " after " + reports,
                () -> reports(kind).stream().anyMatch(wanted));
        return reports(kind).stream().filter(wanted).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        services.close();
    }
}
