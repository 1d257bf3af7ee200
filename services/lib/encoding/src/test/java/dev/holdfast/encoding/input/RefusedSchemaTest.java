package dev.holdfast.encoding.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.Unreadable;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the decision maker could not read since it did not know the schema, a later release that knows it refuses as well. */
class RefusedSchemaTest {

    private static final Codecs CODECS = Codecs.derivingIds();
    private static final byte[] REPORT = CODECS.of(TopicCatalogue.FENCE_REPORTS)
            .encode(new FenceReport("a", new Incarnation(1, 1), true, "b", "off"));

    private final InputReader reader = new InputReader(CODECS);

    @Test
    void aRecordIsJournalledWithTheReasonForWhichItsSchemaWasRefused() {
        byte[] newer = REPORT.clone();
        ByteBuffer.wrap(newer).putInt(1, 4711);
        Reading live = reader.read(record(newer));
        assertThat(live.input().body()).isInstanceOf(Unreadable.class);

        Consumed journalled = InputReader.journalled(record(newer), live);

        // To a release that knows the schema the value says something, as this one does to us.
        Consumed known = new Consumed(journalled.at(), journalled.recordedAt(), journalled.key(), REPORT, journalled.headers());
        assertThat(reader.read(record(REPORT)).input().body()).isInstanceOf(FenceReport.class);
        assertThat(reader.read(known).input()).isEqualTo(live.input());
    }

    @Test
    void aRecordThatWasReadIsJournalledAsItStands() {
        Consumed record = record(REPORT);
        assertThat(InputReader.journalled(record, reader.read(record))).isSameAs(record);
    }

    private static Consumed record(byte[] value) {
        return new Consumed(
                new Position(TopicCatalogue.FENCE_REPORTS.name(), 3), Instant.EPOCH, "a".getBytes(StandardCharsets.UTF_8), value,
                Map.of());
    }
}
