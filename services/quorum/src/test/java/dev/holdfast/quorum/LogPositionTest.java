package dev.holdfast.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

/** A position beyond the log's end freezes the cluster, so it matters which broker has named that end. */
class LogPositionTest {
    private static final int EPOCH = 5;
    private static final OffsetAndMetadata POSITION = new OffsetAndMetadata(244, Optional.of(EPOCH), "");

    @Test
    void aLaterLeaderWithAShorterLogHasLostRecords() {
        assertThat(LogPosition.isTruncated(POSITION, end(243, EPOCH + 1))).isTrue();
        assertThat(LogPosition.isTruncated(POSITION, end(244, EPOCH + 1))).isFalse();
    }

    @Test
    void anEarlierLeaderProvesNothing() {
        assertThat(LogPosition.isTruncated(POSITION, end(215, EPOCH - 1))).isFalse();
    }

    @Test
    void theLeaderThatWroteTheRecordsMayNotHaveLearntThatTheyWereCopied() {
        assertThat(LogPosition.isTruncated(POSITION, end(243, EPOCH))).isFalse();
    }

    @Test
    void aPositionThatWasSetByHandIsJudgedByItsOffset() {
        assertThat(LogPosition.isTruncated(new OffsetAndMetadata(244), end(215, EPOCH)))
                .isTrue();
    }

    private static ListOffsetsResultInfo end(long offset, int leaderEpoch) {
        return new ListOffsetsResultInfo(offset, -1, Optional.of(leaderEpoch));
    }
}
