package dev.holdfast.replication;

import static dev.holdfast.storage.directory.Store.GUEST;
import static dev.holdfast.storage.directory.Store.LIFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.PipeRoute;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.NewerReplica;
import dev.holdfast.storage.volume.Aside;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guest ran on a under epoch 1. Its last snapshot has the row "newest", and b and c hold the one before. Now b runs it. */
class RunAncestorsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final GuestSpec SPEC = GuestSpec.builder()
            .set(GuestSpec::name, GUEST)
            .set(GuestSpec::command, List.of("db"))
            .set(GuestSpec::port, 1)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    @TempDir
    private Path folder;

    private Store before;
    private Store owner;
    private Store target;
    private byte[] newest;
    private GuestState guest = GuestState.declared(SPEC);

    static RunAncestors ofAnyGuest(Store store) {
        return new RunAncestors(
                store.driver, store.folder.resolve("ancestors"), _ -> Optional.of(GuestState.declared(SPEC)));
    }

    @BeforeEach
    void anEarlierRun() throws IOException {
        before = Store.open(folder.resolve("a"));
        owner = Store.open(folder.resolve("b"));
        target = Store.open(folder.resolve("c"));
        byte[] older =
                before.stream(Optional.empty(), write(before, "older", 1, 1).id());
        newest = before.stream(Optional.empty(), write(before, "newest", 1, 2).id());
        owner.receiveWhole(older);
        target.receiveWhole(older);
    }

    @Test
    void theReplicasOfARemovedGuestBecomeABranchThoughTheNewOwnerHasThemToo() throws IOException {
        owner.receiveWhole(newest);
        target.receiveWhole(newest);
        mayBeEarlierOn("c");

        sender().begins(start(2, true));
        send(write(owner, "restored", 2, 1));

        assertThat(branch(target, "2-newer")).hasContent("newest");
    }

    @Test
    void soTheyDoOnANodeThatWasAwayUntilALaterRun() throws IOException {
        target.receiveWhole(newest);
        mayBeEarlierOn("c");
        sender().begins(start(2, true));
        write(owner, "restored", 2, 1);

        sender().begins(start(3, false));
        send(write(owner, "later", 3, 1));

        assertThat(branch(target, "3-newer")).hasContent("newest");
    }

    @Test
    void aFreshGuestReplacesThem() throws IOException {
        target.receiveWhole(newest);

        sender().begins(start(2, true));
        send(write(owner, "fresh", 2, 1));

        assertThat(target.driver.asides(GUEST)).isEmpty();
    }

    @Test
    void aNodeWithTheRemovedGuestsVolumeGetsReplicasAndKeepsThatVolume() throws IOException {
        target.promote(2);
        write(target, "last", 2, 1);
        mayBeEarlierOn("c");

        sender().begins(start(3, true));
        send(write(owner, "restored", 3, 1));

        assertThat(target.live().resolve("row")).hasContent("last");
    }

    @Test
    void theOwnerKeepsItsOwnNewestReplicaOnce() throws IOException {
        owner.receiveWhole(newest);

        for (int attempt = 0; attempt < 2; attempt++) {
            owner.driver.create(GUEST);
            new NewerReplica(owner.driver).keepBeforeRestore(GUEST);
        }

        assertThat(owner.driver.asides(GUEST)).extracting(Aside::name).containsExactly("before-restore");
        assertThat(branch(owner, "before-restore")).hasContent("newest");
        new NewerReplica(before.driver).keepBeforeRestore(GUEST);
        assertThat(before.driver.asides(GUEST)).as("beside a volume with files").isEmpty();
    }

    @Test
    void anOwnerWhoseServiceWasRestartedStillHasANewerReplicaKept() throws IOException {
        target.receiveWhole(newest);
        owner.promote(2);

        send(afterARestartOfTheService());

        assertThat(branch(target, "2-newer")).hasContent("newest");
    }

    @Test
    void butNoneThatItsVolumeGoesBackTo() throws IOException {
        owner.receiveWhole(newest);
        owner.promote(2);

        send(afterARestartOfTheService());

        assertThat(target.driver.asides(GUEST)).isEmpty();
    }

    @Test
    void anOwnerThatNeverNotedItsStartHasItKeptToo() throws IOException {
        target.receiveWhole(newest);
        owner.promote(2);

        send(write(owner, "of the run", 2, 1));

        assertThat(branch(target, "2-newer")).hasContent("newest");
    }

    private Snapshot afterARestartOfTheService() throws IOException {
        sender().begins(start(2, false));
        Snapshot snapshot = write(owner, "of the run", 2, 1);
        owner.driver.retain(GUEST, 1, Set.of());
        sender().begins(start(2, false));
        return snapshot;
    }

    private void mayBeEarlierOn(String node) {
        guest = guest.edited(edit -> edit.volumes = edit.volumes.withEarlierOn(List.of(node)));
    }

    private void send(Snapshot snapshot) throws IOException {
        InetSocketAddress here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ReplicaServer server = ReplicaServer.start(
                new ReplicaServer.Config(here, "c", LIFE, PATIENCE, Admission.ANYONE),
                target.driver,
                target.floors,
                new InFlightReceives(),
                _ -> {})) {
            assertThat(sender(server).send(GUEST, snapshot, "c", _ -> {}))
                    .isInstanceOf(SnapshotSender.Sent.Arrived.class);
        }
        target.driver.retain(GUEST, 1, Set.of());
    }

    private SnapshotSender sender() {
        return sender(null);
    }

    /** Each is that of a new process. */
    private SnapshotSender sender(ReplicaServer server) {
        RunAncestors ancestors =
                new RunAncestors(owner.driver, owner.folder.resolve("ancestors"), _ -> Optional.of(guest));
        return new RoutedSender(
                "b",
                LIFE,
                owner.driver,
                ancestors,
                node -> new PipeRoute(node, server),
                PATIENCE,
                PATIENCE,
                Bandwidth.UNLIMITED,
                _ -> Optional.of(LIFE));
    }

    private static StartGuest start(long epoch, boolean isNew) {
        return new StartGuest(GUEST, epoch, "b", LIFE, isNew, SPEC);
    }

    private static Snapshot write(Store store, String row, long epoch, long sequence) throws IOException {
        store.driver.create(GUEST);
        Files.writeString(store.live().resolve("row"), row);
        return store.snapshot(epoch, sequence).snapshot();
    }

    private static Path branch(Store store, String name) {
        return store.guestFolder().resolve("aside").resolve(name).resolve("row");
    }
}
