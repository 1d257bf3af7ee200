package dev.holdfast.storage.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.MirrorPromotion;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.Rollback;
import dev.holdfast.storage.promotion.VolumeGate;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.Steps;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorPromotionTest {

    @TempDir
    private Path folder;

    private Store node;
    private MirrorStore store;
    private Snapshot replica;
    private String user;

    @BeforeEach
    void mirror() throws IOException {
        Store owner = Store.open(folder.resolve("a"));
        owner.driver.create(Store.GUEST);
        Files.writeString(owner.live().resolve("disk"), "old");
        replica = owner.snapshot(1, 1).snapshot();
        node = Store.open(folder.resolve("b"));
        node.receiveWhole(owner.stream(Optional.empty(), replica.id()));
        store = new MirrorStore(node.driver, Store.GUEST);
        try (WriteLog log = store.begin(1, 5)) {
            log.append(new Change().set(Change.Kind.CUT, 1));
        }
    }

    @Test
    void theVolumeOfAMigrationIsDeletedOnlyWhenNobodyUsesIt() throws IOException {
        store.noteMigration(2);
        node.driver.promote(Store.GUEST, new LiveOrigin(2, Store.LIFE, replica.id()));
        Path disk = Files.writeString(node.live().resolve("disk"), "half");
        user = "a process";
        assertThat(promote(5, replica)).asString().contains("in use").doesNotContain(Mirror.UNUSABLE);
        assertThat(disk).hasContent("half");

        user = null;
        assertThat(promote(5, replica)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(disk).hasContent("old");
        assertThat(node.driver.asides(Store.GUEST)).isEmpty();
    }

    @Test
    void anOrderThatIsReadAgainKeepsWhatTheMachineHasWritten() throws IOException {
        promote(5, replica);
        Path disk = Files.writeString(node.live().resolve("disk"), "new");
        store.noteMigration(2);
        store.deleteBelow(3);

        promote(5, replica);

        assertThat(disk).hasContent("new");
    }

    @Test
    void anOrderThatIsReadAgainKeepsAVolumeThatWasRestoredSince() throws IOException {
        store.noteMigration(2);
        promote(5, replica);
        node.driver.discardLive(Store.GUEST);
        node.driver.create(Store.GUEST);
        Path disk = Files.writeString(node.live().resolve("disk"), "restored");

        assertThat(promote(5, replica)).asString().contains("was replaced since");

        assertThat(disk).hasContent("restored");
    }

    @Test
    void aRollbackToTheSnapshotOfAPromotedMirrorUndoesWhatItsLogAdded() throws IOException {
        try (WriteLog log = store.begin(1, 6)) {
            log.append(new Change().set(Change.Kind.CUT, 1));
            log.append(new Change()
                    .set(Change.Kind.WRITE, "disk", 0, 3, new DataInputStream(new ByteArrayInputStream(new byte[] {
                        'n', 'e', 'w'
                    }))));
        }
        promote(6, replica);
        Path disk = node.live().resolve("disk");
        assertThat(disk).hasContent("new");
        store.deleteBelow(3);
        Rollback rollback = new Rollback(node.driver, Store.GUEST);

        rollback.to(new LiveOrigin(3, Store.LIFE, replica.id()), 2);
        rollback.to(new LiveOrigin(4, Store.LIFE, replica.id()), 2);

        assertThat(disk).hasContent("old");
        assertThat(node.driver.asides(Store.GUEST)).hasSize(1);
        assertThat(node.guestFolder().resolve("aside/before-rollback/disk")).hasContent("new");
    }

    @Test
    void withoutItsLogOrItsReplicaAMirrorIsUnusableAndLeavesNoVolume() throws IOException {
        assertThat(promote(5, new Snapshot("later", 1, 2, Duration.ZERO, "a", Store.LIFE)))
                .asString()
                .contains(Mirror.UNUSABLE);
        assertThat(promote(6, replica)).asString().contains(Mirror.UNUSABLE);
        assertThat(node.driver.hasLive(Store.GUEST)).isFalse();
    }

    private Promotion.Outcome promote(long generation, Snapshot base) {
        return new MirrorPromotion(
                        store,
                        new VolumeGate(
                                Store.LIFE, node.floors, (_, _) -> true, _ -> Optional.ofNullable(user), Steps.NONE))
                .run(
                        new Promotion.Command(Store.GUEST, 3, Store.LIFE, Optional.of(base)),
                        new Mirror(1, generation, Mirror.Stage.IN_SYNC, "b", base, null, 9),
                        true);
    }
}
