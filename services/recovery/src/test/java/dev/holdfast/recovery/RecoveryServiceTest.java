package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.Frames;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.action.ViewerPort;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guests live only while recovery tells the guard that it reads its orders. */
class RecoveryServiceTest {

    private static final TopicPartition COMMANDS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final Incarnation LIFE = new Incarnation(1, 1);

    @TempDir
    private Path folder;

    private final CountDownLatch checkedIn = new CountDownLatch(1);

    @Test
    void aProcessThatBeginsAnewLongAfterItsNodeKeepsTheGuestsAlive() throws Exception {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.updateBeginningOffsets(Map.of(COMMANDS, 500L));
        consumer.schedulePollTask(
                () -> consumer.addRecord(new ConsumerRecord<>(COMMANDS.topic(), COMMANDS.partition(), 500, null, new byte[1])));

        try (ServerSocketChannel _ = guard();
                GuardClient client = GuardClient.connect(folder, "recovery", new GuardListener() { });
                RecoveryService service = new RecoveryService(
                        node(), client, consumer, new RecordDecoder(Codecs.derivingIds()), null, new RunningGuests(),
                        () -> Duration.ZERO, Duration.ofMillis(10), new ViewerPort(null))) {
            service.begin(3);

            assertThat(checkedIn.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aGuestThatComesAndGoesWhileTheLogIsAwayIsReportedAsItIsInTheEnd() throws Exception {
        MockProducer<byte[], byte[]> away = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
        RecordEncoder encoder = new RecordEncoder(Codecs.derivingIds(), new Source("demo", "a", "recovery"), InstantSource.system());
        try (ReportWriter<GuestReport> reports = new ReportWriter<>(
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, away, encoder), GuestReport::guest, RecoveryService::subjectOf, "test")) {
            reports.file(new GuestReport.GuestStarted("db", 1, "a", LIFE, Duration.ZERO, 1));
            for (int round = 0; round < 10_000; round++) {
                reports.file(new GuestReport.GuestAlive("db", 1, "a", LIFE, Duration.ZERO, LifeSign.WORKS, ""));
                reports.file(new GuestReport.GuestHealth("db", 1, "a", LIFE, Duration.ZERO, false, "silent"));
                reports.file(new GuestReport.GuestHealth("db", 1, "a", LIFE, Duration.ZERO, true, "answered"));
            }
            while (!reports.isDone()) {
                away.completeNext();
                Thread.sleep(1);
            }
        }

        assertThat(away.history()).hasSize(3);
        assertThat(new String(away.history().getLast().value(), StandardCharsets.ISO_8859_1)).contains("answered");
    }

    private NodeFacts node() {
        return new NodeFacts(
                "a", LIFE, folder, null, folder, "machine", folder, start -> null, guest -> Optional.empty(), List::of, () -> true);
    }

    /** A guard that says yes to everything. */
    private ServerSocketChannel guard() throws IOException {
        Path socket = folder.resolve("guard.sock");
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        Files.writeString(folder.resolve("guard.endpoint"), socket + "\n");
        Thread.ofPlatform().daemon().start(() -> {
            try (SocketChannel client = server.accept()) {
                DataInputStream in = new DataInputStream(Channels.newInputStream(client));
                while (true) {
                    ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                    client.write(Frames.frame(body.getLong(), answer(Frames.request(body))));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
        return server;
    }

    private Reply answer(Request request) {
        if (request instanceof Request.CheckIn) {
            checkedIn.countDown();
        }
        return request instanceof Request.Hello
                ? new Reply.Welcome(Frames.VERSION, "a", "machine", ProcessIdentity.self(), Reply.Welcome.KIND)
                : new Reply.Done();
    }
}
