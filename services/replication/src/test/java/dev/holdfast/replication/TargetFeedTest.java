package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.storage.directory.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetFeedTest {

    @TempDir
    Path folder;

    @Test
    void anUnexpectedFailureIsReportedAndEndsNoReplication() throws Exception {
        Store store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        Snapshot snapshot = store.snapshot(1, 1).snapshot();
        BlockingQueue<ReplicaReport> reports = new LinkedBlockingQueue<>();
        Function<String, Route> broken = _ -> {
            throw new UncheckedIOException(new IOException("cannot release hold"));
        };
        Duration limit = Duration.ofSeconds(30);
        SnapshotSender failing = new RoutedSender(
                "a",
                Store.LIFE,
                store.driver,
                RunAncestorsTest.ofAnyGuest(store),
                broken,
                limit,
                limit,
                Bandwidth.UNLIMITED,
                _ -> Optional.of(Store.LIFE));

        try (TargetFeed feed = new TargetFeed(
                Store.GUEST,
                new Owner("a", Store.LIFE),
                "b",
                Duration.ofSeconds(1),
                failing,
                reports::add,
                () -> Duration.ZERO)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                feed.offer(snapshot, true);
                assertThat(reports.poll(10, TimeUnit.SECONDS))
                        .isInstanceOfSatisfying(
                                ReplicaReport.ReplicationFailed.class,
                                failed -> assertThat(failed.reason()).contains("cannot release hold"));
            }
        }
    }
}
