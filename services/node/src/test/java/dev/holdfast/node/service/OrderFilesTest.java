package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guest runs for months, and the log has deleted its orders when a new process of the node reads them again. */
class OrderFilesTest {
    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final TopicPartition COMMANDS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final Codecs CODECS = Codecs.derivingIds();

    private final RecordDecoder decoder = new RecordDecoder(CODECS);
    private final RecordEncoder encoder =
            new RecordEncoder(CODECS, new Source("test", "a", "recovery"), InstantSource.system());
    private final List<StartGuest> log =
            List.of(start("db", 1, "a"), start("web", 2, "a"), start("db", 3, "a"), start("web", 4, "b"));

    @TempDir
    private Path folder;

    @Test
    void theNextProcessGetsTheNewestStartOfEachGuestOfItsNode() throws IOException {
        read(LIFE, 0);

        assertThat(read(LIFE, log.size())).containsExactly(log.get(1), log.get(2));
    }

    @Test
    void aStartThatTheLogStillHasIsReadOnceAndInItsTurn() throws IOException {
        read(LIFE, 0);

        assertThat(read(LIFE, 2)).containsExactly(log.get(1), log.get(2), log.get(3));
    }

    @Test
    void theNextIncarnationDeletesTheFiles() throws IOException {
        read(LIFE, 0);

        assertThat(read(new Incarnation(1, 2), log.size())).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aDamagedFileCostsOnlyItsOwnOrder() throws IOException {
        read(LIFE, 0);
        Files.writeString(folder.resolve("web.start"), "guest.commands 1");

        assertThat(read(LIFE, log.size())).containsExactly(log.get(2));
    }

    /** What a new process reads from offset 0, when the log begins at that offset. */
    private List<Record> read(Incarnation incarnation, int oldest) throws IOException {
        OrderFiles files = new OrderFiles(folder, "a", incarnation, encoder, decoder, Runnable::run);
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.assign(List.of(COMMANDS));
        consumer.updateBeginningOffsets(Map.of(COMMANDS, (long) oldest));
        consumer.seek(COMMANDS, 0);
        for (int offset = oldest; offset < log.size(); offset++) {
            consumer.addRecord(record(offset, log.get(offset)));
        }
        if (oldest == log.size()) {
            consumer.setPollException(new OffsetOutOfRangeException(Map.of(COMMANDS, 0L)));
        }
        TopicReader reader = new TopicReader(consumer, decoder);
        return Stream.concat(
                        reader.pollKept(Duration.ZERO, files).stream(), reader.pollKept(Duration.ZERO, files).stream())
                .map(received -> ((Received.Message) received).body())
                .toList();
    }

    private ConsumerRecord<byte[], byte[]> record(int offset, StartGuest start) {
        return new ConsumerRecord<>(
                COMMANDS.topic(),
                0,
                offset,
                RecordEncoder.keyBytes(start.guest()),
                encoder.value(TopicCatalogue.GUEST_COMMANDS, start));
    }

    private static StartGuest start(String guest, long epoch, String node) {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, guest)
                .set(GuestSpec::command, List.of("/bin/db"))
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        return new StartGuest(guest, epoch, node, LIFE, false, spec);
    }
}
