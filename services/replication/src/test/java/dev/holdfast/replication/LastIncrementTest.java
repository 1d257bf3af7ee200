package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.event.GuestEvent.GuestDeclared;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.FolderInUse;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.replication.transfer.Progress;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The last increment of a stopped guest, whatever this incarnation has heard of it. */
class LastIncrementTest {

    private static final Incarnation NOW = new Incarnation(1, 2);

    @TempDir
    private Path folder;

    private Store store;
    private LastIncrement increment;
    private final List<Snapshot> sent = new ArrayList<>();
    private final List<ReplicaReport> reports = new ArrayList<>();
    private final Deque<Boolean> runs = new ArrayDeque<>(List.of(false, false));

    @BeforeEach
    void open() throws IOException {
        open(DirectoryDriver.open(folder.resolve("volumes")));
    }

    private void open(VolumeDriver driver) throws IOException {
        store = Store.of(folder.resolve("a"), driver);
        store.driver.create(Store.GUEST);
        SnapshotSender sender = (guest, snapshot, target, progress) -> {
            sent.add(snapshot);
            return new SnapshotSender.Sent.Arrived(1);
        };
        increment = new LastIncrement(
                new Owner("a", NOW), store.driver, () -> Duration.ofSeconds(9), sender, reports::add, folder);
    }

    @Test
    void aVolumeThatAnEarlierIncarnationWroteIsHandedOverToo() throws Exception {
        store.snapshot(4, 7);

        carryOut(4, null);

        assertThat(sent).singleElement().satisfies(last -> {
            assertThat(last.epoch()).isEqualTo(4);
            assertThat(last.sequence()).isEqualTo(8);
            assertThat(last.ownerIncarnation()).isEqualTo(NOW);
        });
        assertThat(reports).singleElement().isEqualTo(
                new ReplicaReport.SnapshotTaken(Store.GUEST, "a", NOW, sent.getFirst(), 0, true));
    }

    @Test
    void aStartUnderWhichNothingRanIsNoObstacle() throws Exception {
        store.snapshot(4, 7);

        carryOut(6, start(6));

        assertThat(sent).singleElement().satisfies(last -> assertThat(last.epoch()).isEqualTo(6));
    }

    @Test
    void anOrderOfBeforeTheNewestStartIsNoneAnyMore() throws Exception {
        carryOut(4, start(6));

        refusedWith("its newest start here is of epoch 6, not 4");
    }

    @Test
    void nothingIsTakenOfAGuestThatMayRun() throws Exception {
        runs.addFirst(true);
        carryOut(4, start(4));

        refusedWith("it may still run here");
    }

    @Test
    void whatWasReadWhileTheGuestWasStartedIsNotHandedOver() throws Exception {
        runs.clear();
        runs.addAll(List.of(false, true));
        carryOut(4, start(4));

        refusedWith("it was started meanwhile");
    }

    @Test
    void aTransferGivesWayToAStartAtItsNextPieceAndIsNotTriedAgain() throws Exception {
        List<Integer> pieces = new ArrayList<>();
        SnapshotSender endless = (guest, snapshot, target, progress) -> {
            try {
                for (int piece = 0; piece < 100; piece++) {
                    pieces.add(piece);
                    progress.accept(new Progress(piece, Duration.ZERO, OptionalLong.empty()));
                }
                return new SnapshotSender.Sent.Arrived(1);
            } catch (RuntimeException ended) {
                return new SnapshotSender.Sent.Failed(ended.toString());
            }
        };
        GuestState known = GuestState.declared(start(4).spec());

        new LastIncrement(new Owner("a", NOW), store.driver, () -> Duration.ZERO, endless, reports::add, folder)
                .carryOut(new ReplicateFinal(Store.GUEST, 4, "a", NOW, "b", NOW), null, known, () -> false, () -> pieces.size() >= 2);

        assertThat(pieces).containsExactly(0, 1);
        assertThat(reports).singleElement().isInstanceOf(ReplicaReport.SnapshotTaken.class);
    }

    /** Until all nodes run this release, a name that is not UTF-8 is in no copy. */
    @Test
    void aGuestDoesNotLeaveFilesBehind() throws Exception {
        open(DirectoryDriver.open(folder.resolve("older"), Steps.NONE, () -> false));
        Process touch = new ProcessBuilder("sh", "-c", "touch \"$(printf 'latin\\374')\"").directory(store.live().toFile()).start();
        assertThat(touch.waitFor()).isZero();

        carryOut(4, start(4));

        refusedWith("see 'schemas register')");
    }

    @Test
    void aVolumeThatLostItsFilesIsNotHandedOver() throws Exception {
        Path row = Files.writeString(store.live().resolve("row"), "acknowledged");
        store.snapshot(4, 7);
        Files.delete(row);

        carryOut(4, start(4));

        refusedWith("is empty, but its newest snapshot has files");
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);
    }

    /** An empty snapshot would become the newest, so the next start would take the empty volume for sound. */
    @Test
    void aVolumeThatLosesItsFilesDuringTheSnapshotGetsNone() throws Exception {
        List<Path> doomed = new ArrayList<>();
        open(DirectoryDriver.open(folder.resolve("emptied"), _ -> doomed.forEach(FileTree::discard), () -> true));
        Path row = Files.writeString(store.live().resolve("row"), "acknowledged");
        store.snapshot(4, 7);
        doomed.add(row);

        carryOut(4, start(4));

        refusedWith("is empty, but its newest snapshot has files");
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);
    }

    /** The deletion may go on. The next start would then find an empty volume, and promote the remnant as if nothing was lost. */
    @Test
    void aVolumeThatLosesSomeOfItsFilesDuringTheSnapshotGetsNone() throws Exception {
        List<Path> doomed = new ArrayList<>();
        open(DirectoryDriver.open(folder.resolve("emptied"), _ -> doomed.forEach(FileTree::discard), () -> true));
        Files.writeString(store.live().resolve("index"), "stays");
        Path row = Files.writeString(store.live().resolve("row"), "acknowledged");
        store.snapshot(4, 7);
        doomed.add(row);

        carryOut(4, start(4));

        refusedWith("files were deleted or replaced while it was read");
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);
    }

    @Test
    void aFolderThatTakesThePlaceOfTheVolumeAfterItsCheckGetsNoSnapshot() throws Exception {
        Files.writeString(store.live().resolve("row"), "acknowledged");
        Pause pause = new ExpectedContent(store.driver, Store.GUEST).whileNothingIsLost(List.of());
        Files.move(store.live(), folder.resolve("away"));
        Files.writeString(Files.createDirectory(store.live()).resolve("row"), "older");

        assertThat(store.driver.snapshot(store.request(4, 1, pause))).isInstanceOfSatisfying(SnapshotOutcome.Dropped.class,
                dropped -> assertThat(dropped.reason()).isEqualTo(SnapshotOutcome.Reason.PAUSE_BROKEN));
    }

    @Test
    void nothingIsHandedOverWhileItIsUnknownWhatTheVolumeShouldHold() throws Exception {
        carryOut(4, null, null);

        refusedWith("has not read the guest's state yet");
    }

    @Test
    void aStoppedVolumeThatWentBackGetsNoSnapshotThatWouldHideThat() throws Exception {
        store.snapshot(4, 7);
        Snapshot replica = new Snapshot("later", 4, 8, Duration.ZERO, "a", NOW);
        GuestState stopped = GuestState.declared(start(4).spec()).edited(edit -> {
            edit.requested = RequestedState.STOPPED;
            edit.lastWriter = new LastWriter("a", NOW, 4, null, true);
            edit.replicas = Map.of("b", replica);
        });

        carryOut(4, null, stopped);

        refusedWith("it is older than a replica");
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);
    }

    @Test
    void aGuestThatMovesDoesNotTakeAVolumeAlongThatWentBack() throws Exception {
        store.snapshot(4, 7);

        carryOut(4, null, movingWithReplicaOf(8));

        refusedWith(GuestReport.StartFailed.DAMAGED_VOLUME + store.live() + " went back, and is older than a replica");
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);
    }

    @Test
    void aGuestMovesWhenItsReplicaIsAsNewAsItsNewestSnapshot() throws Exception {
        store.snapshot(4, 7);

        carryOut(4, null, movingWithReplicaOf(7));

        assertThat(sent).singleElement().satisfies(last -> assertThat(last.sequence()).isEqualTo(8));
    }

    @Test
    void aVolumeWhoseSnapshotsWereDeletedStillOutranksItsReplica() throws Exception {
        Files.writeString(store.live().resolve("row"), "acknowledged");

        carryOut(4, null, movingWithReplicaOf(7));

        assertThat(sent).extracting(Snapshot::sequence).containsExactly(8L);
    }

    @Test
    void aFolderThatTookThePlaceOfALostOneIsHandedOverOnlyAfterAPersonsWord() throws Exception {
        store.snapshot(4, 7);
        FolderNote note = new FolderNote(folder, Store.GUEST, 4);
        note.write(store.live());
        Files.move(store.live(), folder.resolve("away"));
        assertThatThrownBy(() -> new FolderInUse(store.live(), note).requirePresent(List.of(), List.of())).isInstanceOf(Damage.class);
        Files.writeString(Files.createDirectory(store.live()).resolve("pid"), "made anew by the program");

        carryOut(4, null, movingWithReplicaOf(7).edited(edit -> edit.volumes = edit.volumes.withDamage("a", "missing")));
        refusedWith(GuestReport.StartFailed.DAMAGED_VOLUME + store.live() + " is not the folder in which the guest ran");

        runs.add(false);
        carryOut(4, null, movingWithReplicaOf(7));
        assertThat(sent).hasSize(1);
    }

    @Test
    void theLastCopyOfAVolumeOnAFullDiskIsHandedOver() throws Exception {
        store.snapshot(4, 7);
        new FolderNote(folder, Store.GUEST, 4).write(store.live());

        carryOut(4, null, movingWithReplicaOf(7).edited(edit -> edit.volumes = edit.volumes.withDamage("a", "full")));

        assertThat(sent).hasSize(1);
    }

    @Test
    void aReinstatedVolumeIsNotExpectedToHoldTheRunThatWasLost() throws Exception {
        store.snapshot(4, 7);
        GuestState lost = movingWithReplicaOf(7).edited(edit -> {
            edit.replicas = Map.of("c", new Snapshot("of-b", 5, 1, Duration.ZERO, "b", NOW));
            edit.outage = Outage.beginning(LogTimer.startingAfter(0));
        });
        ClusterState reinstated = Fold.apply(
                Fold.apply(ClusterState.EMPTY, new GuestDeclared(Store.GUEST, lost.spec())).withGuest(lost),
                new VolumeEvent.VolumeReinstated(Store.GUEST, "a", 6, Duration.ZERO));

        carryOut(6, null, reinstated.guests().get(Store.GUEST));

        assertThat(sent).as("%s", reports).extracting(Snapshot::epoch).containsExactly(6L);
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTED", "STOPPED"})
    void aSnapshotThatCannotBeReadIsNoSignThatTheVolumeWentBack(RequestedState requested) throws Exception {
        store.snapshot(4, 7);
        Snapshot copied = store.snapshot(4, 8).snapshot();
        Files.writeString(store.guestFolder().resolve("snapshots/" + copied.id() + "/manifest"), "rotten");
        open();
        assertThat(store.driver.snapshots(Store.GUEST)).hasSize(1);

        carryOut(4, null, movingWithReplicaOf(8).edited(edit -> {
            edit.requested = requested;
            edit.replicas = Map.of("b", copied);
        }));

        assertThat(sent).as("%s", reports).extracting(Snapshot::sequence).containsExactly(9L);
    }

    @Test
    void aStoppedVolumeThatWentBackBehindAnotherNodesRunGetsNoSnapshot() throws Exception {
        store.snapshot(3, 7);
        GuestState stopped = movingWithReplicaOf(1).edited(edit -> {
            edit.requested = RequestedState.STOPPED;
            edit.replicas = Map.of("b", new Snapshot("of-b", 4, 1, Duration.ZERO, "b", NOW));
        });

        carryOut(5, null, stopped);

        refusedWith("went back, and is older than a replica");
    }

    private static GuestState movingWithReplicaOf(long sequence) {
        return GuestState.declared(start(4).spec()).edited(edit -> {
            edit.requested = RequestedState.STARTED;
            edit.lastWriter = new LastWriter("a", NOW, 4, null, true);
            edit.replicas = Map.of("b", new Snapshot("replica", 4, sequence, Duration.ZERO, "a", NOW));
        });
    }

    private void refusedWith(String reason) {
        assertThat(sent).isEmpty();
        assertThat(reports).singleElement().isInstanceOfSatisfying(ReplicaReport.ReplicationFailed.class, failed ->
                assertThat(failed.reason()).endsWith(reason));
    }

    private void carryOut(long epoch, StartGuest heard) throws InterruptedException {
        carryOut(epoch, heard, Fold.apply(ClusterState.EMPTY, new GuestDeclared(Store.GUEST, start(epoch).spec())).guests().get(Store.GUEST));
    }

    private void carryOut(long epoch, StartGuest heard, GuestState known) throws InterruptedException {
        increment.carryOut(
                new ReplicateFinal(Store.GUEST, epoch, "a", NOW, "b", new Incarnation(1, 1)), heard, known, runs::poll, () -> false);
    }

    private static StartGuest start(long epoch) {
        return start(epoch, null);
    }

    private static StartGuest start(long epoch, MachineSpec machine) {
        return new StartGuest(Store.GUEST, epoch, "a", NOW, false, GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, machine == null ? List.of("x") : List.of())
                .set(GuestSpec::address, "127.0.0.1")
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                .set(GuestSpec::machine, machine)
                .build());
    }
}
