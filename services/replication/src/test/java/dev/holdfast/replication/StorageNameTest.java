package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReceiveEvent;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.PipeRoute;
import dev.holdfast.storage.directory.Store;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guest shop was called db, and its volume still is. */
class StorageNameTest {

    @TempDir
    private Path folder;

    @Test
    void itsSnapshotArrivesInItsVolumeAndIsReportedUnderItsName() throws Exception {
        Store owner = Store.open(folder.resolve("a"));
        Store target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        Snapshot snapshot = owner.snapshot(3, 1).snapshot();
        List<ReceiveEvent> events = new CopyOnWriteArrayList<>();
        Duration patience = Duration.ofSeconds(30);
        InetSocketAddress here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        try (ReplicaServer server = ReplicaServer.start(
                new ReplicaServer.Config(here, "b", Store.LIFE, patience, Admission.ANYONE),
                target.driver,
                target.floors,
                new InFlightReceives(),
                events::add)) {
            SnapshotSender sender = new RoutedSender(
                    "a",
                    Store.LIFE,
                    owner.driver,
                    RunAncestorsTest.ofAnyGuest(owner),
                    node -> new PipeRoute(node, server),
                    patience,
                    patience,
                    Bandwidth.UNLIMITED,
                    _ -> Optional.of(Store.LIFE));

            assertThat(sender.from(Store.GUEST).send("shop", snapshot, "b", _ -> {}))
                    .isInstanceOf(SnapshotSender.Sent.Arrived.class);
        }

        assertThat(target.driver.guests()).containsExactly(Store.GUEST);
        assertThat(target.floors.floor(Store.GUEST)).isPresent();
        assertThat(target.floors.floor("shop")).isEmpty();
        assertThat(events)
                .anyMatch(event -> event instanceof ReceiveEvent.Stored stored
                        && stored.hello().guest().equals("shop"));
    }
}
