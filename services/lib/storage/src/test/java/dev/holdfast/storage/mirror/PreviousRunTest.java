package dev.holdfast.storage.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.MirrorPromotion;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.VolumeGate;
import dev.holdfast.storage.volume.Steps;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Run 1 on a was mirrored on b, and has crashed. Run 2 began in place. */
class PreviousRunTest {

    @TempDir
    private Path folder;

    private Store owner;
    private Store node;
    private MirrorStore store;
    private Snapshot base;
    private Mirror mirror;
    private Path log;
    private Path disk;

    @BeforeEach
    void mirror() throws IOException {
        owner = Store.open(folder.resolve("a"));
        node = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        base = replicate(1, "snapshot");
        store = new MirrorStore(node.driver, Store.GUEST);
        try (WriteLog writing = store.begin(1, 5)) {
            byte[] row = "mirrored".getBytes(StandardCharsets.US_ASCII);
            writing.append(new Change().set(Change.Kind.CUT, 1));
            writing.append(new Change()
                    .set(Change.Kind.WRITE, "disk", 0, row.length, new DataInputStream(new ByteArrayInputStream(row))));
        }
        mirror = new Mirror(1, 5, Mirror.Stage.IN_SYNC, "b", base, null, 9);
        log = node.driver.mirrors().resolve(Store.GUEST, "1-5");
        disk = node.live().resolve("disk");
    }

    @Test
    void itsLogStaysUntilThisNodeHasAReplicaOfALaterRun() throws IOException {
        Snapshot later = new Snapshot("later", 2, 1, Duration.ZERO, "a", Store.LIFE);

        store.tidy("b", guest(Map.of("b", base), true), List.of());
        store.tidy("b", guest(Map.of("b", base, "c", later), true), List.of());
        store.deleteNeverReplayed(guest(Map.of("b", base), true), List.of());
        assertThat(log).exists();

        store.tidy("b", guest(Map.of("b", later), true), List.of());
        assertThat(log).doesNotExist();
    }

    @Test
    void aLogThatNoPromotionCanNameGoesOnlyForANewerReplica() throws IOException {
        GuestState guest = guest(Map.of("b", base), false);

        store.tidy("b", guest, List.of());
        store.deleteNeverReplayed(guest, List.of(5L));
        assertThat(log).exists();

        store.deleteNeverReplayed(guest, List.of());
        assertThat(log).doesNotExist();
    }

    @Test
    void eachPromotionReplaysItAndKeepsWhatTheRunBeforeWrote() throws IOException {
        promote(3);
        assertThat(disk).hasContent("mirrored");
        Files.writeString(disk, "of run 3");

        promote(4);

        assertThat(disk).hasContent("mirrored");
        assertThat(node.guestFolder().resolve("aside/4-replaced/disk")).hasContent("of run 3");
    }

    @Test
    void aSnapshotOfALaterRunIsPromotedWithoutIt() throws IOException {
        replicate(2, "of run 2");

        promote(3);
        assertThat(disk).hasContent("of run 2");

        store.deleteBelow(2);
        promote(4);
        assertThat(disk).hasContent("of run 2");
        assertThat(store.addedWrites(4)).isFalse();
    }

    @Test
    void theNoteOfAnOldMigrationDeletesNoVolumeOfALaterRun() throws IOException {
        store.noteMigration(1);
        node.promote(3);
        Files.writeString(disk, "of run 3");

        promote(4);

        assertThat(node.guestFolder().resolve("aside/4-replaced/disk")).hasContent("of run 3");
    }

    private Snapshot replicate(long epoch, String content) throws IOException {
        Files.writeString(owner.live().resolve("disk"), content);
        return node.receiveWhole(
                        owner.stream(Optional.empty(), owner.snapshot(epoch, 1).id()))
                .snapshot();
    }

    private void promote(long epoch) {
        VolumeGate gate = new VolumeGate(Store.LIFE, node.floors, (_, _) -> true, _ -> Optional.empty(), Steps.NONE);
        Promotion.Command command = new Promotion.Command(Store.GUEST, epoch, Store.LIFE, Optional.of(base));
        assertThat(new MirrorPromotion(store, gate).run(command, mirror, false))
                .isInstanceOf(Promotion.Outcome.Promoted.class);
    }

    private GuestState guest(Map<String, Snapshot> replicas, boolean wasInSync) {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, List.of("db"))
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        PreviousCopy previous = new PreviousCopy("b", 1, mirror, new Runner("a", Store.LIFE, 2), Duration.ZERO, 0);
        return new GuestState(
                Store.GUEST,
                spec,
                RequestedState.STARTED,
                false,
                new GuestPhase.Idle(),
                List.of(),
                List.of(),
                new LastWriter("a", Store.LIFE, 2, null, true),
                replicas,
                List.of("a"),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE,
                null,
                null,
                Map.of(),
                null,
                null,
                List.of(),
                null,
                null,
                Map.of(),
                null,
                VolumeStatus.NONE.withPrevious(wasInSync ? previous : null),
                List.of());
    }
}
