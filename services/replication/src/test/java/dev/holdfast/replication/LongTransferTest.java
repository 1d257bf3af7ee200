package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Progress;
import dev.holdfast.storage.directory.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What is said of a transfer while it is under way. Time is what the test says it is. */
class LongTransferTest {

    private static final Snapshot SNAPSHOT = new Snapshot("1-1-abc", 1, 1, Duration.ZERO, "a", Store.LIFE);

    private final List<ReplicaReport> reports = new ArrayList<>();
    private Duration now = Duration.ofSeconds(100);
    private final LongTransfer transfer = new LongTransfer(
            "db", new Owner("a", Store.LIFE), "b", SNAPSHOT, reports::add, () -> now);

    @Test
    void aShortOneIsNotSpokenOf() {
        sent(1, 4.9, OptionalLong.empty());

        assertThat(reports).isEmpty();
    }

    @Test
    void aLongOneIsReportedEveryFewSecondsHoweverManyPiecesItHas() {
        for (int tenth = 1; tenth <= 120; tenth++) {
            sent(tenth, tenth / 10.0, tenth < 100 ? OptionalLong.empty() : OptionalLong.of(1_000));
        }

        assertThat(reports).containsExactly(
                new TransferUnderWay(
                        "db", "a", Store.LIFE, "b", SNAPSHOT, 50, 0, Duration.ofSeconds(5), Duration.ofSeconds(105)),
                new TransferUnderWay(
                        "db", "a", Store.LIFE, "b", SNAPSHOT, 100, 1_000, Duration.ofSeconds(10),
                        Duration.ofSeconds(110)));
    }

    private void sent(long bytes, double after, OptionalLong total) {
        Duration took = Duration.ofMillis(Math.round(after * 1_000));
        now = Duration.ofSeconds(100).plus(took);
        transfer.accept(new Progress(bytes, took, total));
    }
}
