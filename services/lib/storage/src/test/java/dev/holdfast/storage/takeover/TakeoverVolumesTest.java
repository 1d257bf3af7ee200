package dev.holdfast.storage.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.volume.Aside;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the data on the node that takes over, and on an old host that returns. The guest ran on a, and c holds copies. */
class TakeoverVolumesTest {

    private static final long EPOCHS = 1;

    @TempDir
    protected Path folder;

    private Store owner;
    private Store survivor;
    private Snapshot first;

    Store open(String node) throws IOException {
        return Store.open(folder.resolve(node));
    }

    @BeforeEach
    void replicate() throws IOException {
        owner = open("a");
        survivor = open("c");
        owner.driver.create(Store.GUEST);
        first = snapshot("one", 1);
        survivor.receiveWhole(owner.stream(Optional.empty(), first.id()));
    }

    private Snapshot snapshot(String content, long sequence) throws IOException {
        Files.writeString(owner.live().resolve("disk"), content);
        return owner.snapshot(EPOCHS, sequence).snapshot();
    }

    private GuestState ranOnA() {
        return GuestState.declared(Guests.db()).edited(edit -> {
            edit.lastWriter = new LastWriter("a", Store.LIFE, EPOCHS, Duration.ZERO, true);
            edit.liveCopies = List.of("a");
        });
    }

    private GuestState mirroredOnC(String written) throws IOException {
        MirrorStore store = new MirrorStore(survivor.driver, Store.GUEST);
        byte[] bytes = written.getBytes(StandardCharsets.UTF_8);
        try (WriteLog log = store.begin(EPOCHS, 5)) {
            log.append(new Change().set(Change.Kind.CUT, 1));
            log.append(new Change()
                    .set(
                            Change.Kind.WRITE,
                            "disk",
                            0,
                            bytes.length,
                            new DataInputStream(new ByteArrayInputStream(bytes))));
        }
        return ranOnA().edited(edit -> edit.mirror = new Mirror(EPOCHS, 5, Mirror.Stage.IN_SYNC, "c", first, null, 1));
    }

    private static LocalCopy takeOver(Store store, String node, GuestState guest) throws IOException {
        LocalCopy copy = LocalCopy.of(guest, node, store.driver, EPOCHS);
        return new CopyPromotion(store.driver, store.floors, EPOCHS + CopyPromotion.TAKEOVER_GAP)
                .run(Store.GUEST, copy);
    }

    private void returns(Store store, String node, GuestState before, Snapshot wentOnFrom) throws IOException {
        ClusterState now = ClusterState.EMPTY.withGuest(
                GuestState.declared(Guests.db()).edited(edit -> edit.promotedFrom = wentOnFrom.id()));
        new ReturningVolumes(
                        node,
                        store.driver,
                        store.floors,
                        ClusterState.EMPTY.withGuest(before).withEpoch(EPOCHS),
                        now)
                .keep(Store.GUEST);
    }

    private static List<String> branches(Store store) throws IOException {
        List<String> contents = new ArrayList<>();
        for (Aside aside : store.driver.asides(Store.GUEST)) {
            contents.add(Files.readString(
                    store.live().resolveSibling("aside").resolve(aside.name()).resolve("disk")));
        }
        return contents;
    }

    @Test
    void theOwnVolumeStaysWithItsNewestWrites() throws IOException {
        Files.writeString(owner.live().resolve("disk"), "newest");

        assertThat(takeOver(owner, "a", ranOnA())).isEqualTo(new LocalCopy.LiveVolume());

        assertThat(owner.live().resolve("disk")).hasContent("newest");
    }

    @Test
    void aMirrorIsReplayedAlsoInASecondAttempt() throws IOException {
        GuestState guest = mirroredOnC("two");
        takeOver(survivor, "c", guest);
        Files.writeString(survivor.live().resolve("disk"), "half");

        assertThat(takeOver(survivor, "c", guest)).isInstanceOf(LocalCopy.Mirrored.class);

        assertThat(survivor.live().resolve("disk")).hasContent("two");
        assertThat(branches(survivor)).isEmpty();
    }

    @Test
    void aLogIsNotReplayedOverASnapshotThatArrivedAfterItsEnd() throws IOException {
        GuestState stale = mirroredOnC("two");
        Snapshot later = snapshot("three", 2);
        survivor.receiveWhole(owner.stream(Optional.of(first.id()), later.id()));

        assertThat(takeOver(survivor, "c", stale)).isEqualTo(new LocalCopy.Replica(later));

        assertThat(survivor.live().resolve("disk")).hasContent("three");
    }

    @Test
    void aNodeWithoutACopyMakesNoEmptyVolume() throws IOException {
        Store bare = open("b");

        assertThat(takeOver(bare, "b", ranOnA())).isEqualTo(new LocalCopy.Nothing());

        assertThat(bare.driver.hasLive(Store.GUEST)).isFalse();
    }

    @Test
    void aReturningOwnerKeepsItsWritesAndANamedSnapshotAsBranchesAndTakesReplicas() throws IOException {
        Snapshot named = snapshot("named", 2);
        Files.writeString(owner.live().resolve("disk"), "newest");
        GuestState before = ranOnA().edited(edit -> edit.snapshots =
                List.of(new NamedSnapshot("one", "id", "test", Instant.EPOCH, false, named, List.of("a"))));
        takeOver(survivor, "c", ranOnA());

        returns(owner, "a", before, first);
        Snapshot next = survivor.snapshot(CopyPromotion.epochsAfterTakeover(EPOCHS) + 1, 1)
                .snapshot();
        owner.receiveWhole(survivor.stream(Optional.of(first.id()), next.id()));
        owner.driver.retain(Store.GUEST, 1, Set.of());

        assertThat(branches(owner)).containsExactlyInAnyOrder("newest", "named");
        assertThat(owner.driver.hasLive(Store.GUEST)).isFalse();
    }

    @Test
    void aReturningMirrorBecomesABranchAlsoAfterATakeoverThatItGaveUp() throws IOException {
        GuestState before = mirroredOnC("two");
        takeOver(survivor, "c", before);

        returns(survivor, "c", before, first);

        assertThat(branches(survivor)).containsExactly("two");
    }

    @Test
    void aReplicaThatTheGuestWentOnFromNeedsNoBranch() throws IOException {
        returns(survivor, "c", ranOnA(), first);

        assertThat(branches(survivor)).isEmpty();
    }
}
