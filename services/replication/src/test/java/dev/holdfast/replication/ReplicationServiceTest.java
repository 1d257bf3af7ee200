package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.GuestDeclared;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.directory.Store;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicationServiceTest {

    private static final TopicPartition ORDERS = new TopicPartition(TopicCatalogue.REPLICA_COMMANDS.name(), 0);
    private static final TopicPartition STARTS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);

    @TempDir
    private Path folder;

    private Map<String, ReplicationPolicy> specified = Map.of();

    @Test
    void aGuestIsSentToItsPresentTargetsOnly() throws Exception {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.updateBeginningOffsets(Map.of(ORDERS, 0L, STARTS, 0L));
        consumer.updateEndOffsets(Map.of(ORDERS, 0L, STARTS, 0L));
        CountDownLatch read = new CountDownLatch(1);
        consumer.schedulePollTask(read::countDown);

        try (ReplicationService service = service(consumer)) {
            service.begin(Map.of(ORDERS.topic(), 0L, STARTS.topic(), 0L));
            assertThat(read.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(service.policies().targets("db")).containsExactly("b", "c");

            specified = Map.of("db", ReplicationPolicy.DEFAULT.with(ReplicationPolicy::targets, List.of("a", "c")));

            assertThat(service.policies().targets("db")).containsExactly("c");
        }
    }

    @Test
    void aProcessThatBeginsAnewLongAfterItsNodeReadsTheOrdersThatAreKept() throws Exception {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.updateBeginningOffsets(Map.of(ORDERS, 500L, STARTS, 500L));
        consumer.updateEndOffsets(Map.of(ORDERS, 501L, STARTS, 500L));
        CountDownLatch read = new CountDownLatch(1);
        consumer.schedulePollTask(() -> {
            consumer.addRecord(new ConsumerRecord<>(ORDERS.topic(), ORDERS.partition(), 500, null, new byte[1]));
            lookForEnd(consumer, read);
        });

        try (ReplicationService service = service(consumer)) {
            service.begin(Map.of(ORDERS.topic(), 3L, STARTS.topic(), 500L));

            assertThat(read.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void whereTheLastStartIsTooLongAgoAsManyCopiesStayAsAreSpecified() throws Exception {
        ReplicationPolicy many = ReplicationPolicy.builder()
                .set(ReplicationPolicy::keep, 48)
                .set(ReplicationPolicy::keepTargets, 48)
                .build();
        specified = Map.of("db", many);

        try (ReplicationService service = service(new MockConsumer<>("none"))) {
            assertThat(service.policies().of("db")).contains(many);
            assertThat(service.policies().of("not-read-yet")).isEmpty();
        }
    }

    private static void lookForEnd(MockConsumer<byte[], byte[]> consumer, CountDownLatch read) {
        if (consumer.position(ORDERS) == 501) {
            read.countDown();
        } else {
            consumer.schedulePollTask(() -> lookForEnd(consumer, read));
        }
    }

    private static GuestState guest(ReplicationPolicy policy) {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("db"))
                .set(GuestSpec::port, 1)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::replication, policy)
                .set(GuestSpec::stopGrace, Duration.ZERO)
                .build();
        return Fold.apply(ClusterState.EMPTY, new GuestDeclared("db", spec)).guests().get("db");
    }

    private ReplicationService service(MockConsumer<byte[], byte[]> consumer) throws Exception {
        Store store = Store.open(folder.resolve("a"));
        return new ReplicationService(
                new Owner("a", new Incarnation(1, 1)), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Admission.ANYONE, Duration.ofSeconds(5), null, store.driver, store.floors, null, null,
                new MirrorProcess(new MirrorLaunch(folder, new Incarnation(1, 1), Optional.empty(), _ -> { })),
                () -> List.of("b", "c"),
                null, () -> Duration.ZERO,
                start -> null, guest -> Optional.ofNullable(specified.get(guest)).map(ReplicationServiceTest::guest), consumer,
                new RecordDecoder(Codecs.derivingIds()));
    }
}
