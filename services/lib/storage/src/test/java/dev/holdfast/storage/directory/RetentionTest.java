package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionTest {

    @TempDir
    Path folder;

    @Test
    void aSnapshotThatBecomesCommonDuringRetentionStays() throws Exception {
        Store owner = Store.open(folder);
        owner.driver.create(Store.GUEST);
        String sent = owner.snapshot(1, 1).id();
        String unsent = owner.snapshot(1, 2).id();
        owner.snapshot(1, 3);
        GuestVolume volume = new GuestVolume(VolumeLayout.of(folder.resolve("volumes"), Store.GUEST));
        FutureTask<List<String>> deleted = new FutureTask<>(() -> new Retention(volume).retain(1, Set.of()));

        synchronized (volume) {
            volume.use(sent);
            Thread retention = Thread.ofPlatform().start(deleted);
            while (retention.isAlive() && retention.getState() != Thread.State.BLOCKED) {
                Thread.sleep(1);
            }
            new Retention(volume).noteCommon("b", sent);
            volume.release(sent);
        }

        assertThat(deleted.get()).containsExactly(unsent);
    }

    @Test
    void theLastCompleteSnapshotAndReplicaStayUntilThereIsAnother() throws Exception {
        Store owner = Store.open(folder.resolve("a"));
        Store target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        replicate(owner, target, 1);
        String complete = replicate(owner, target, 2);
        addWhatCannotBeCopied(owner.live());
        replicate(owner, target, 3);
        String incomplete = replicate(owner, target, 4);

        for (Store node : List.of(owner, target)) {
            assertThat(node.driver.bases(Store.GUEST, incomplete)).containsExactly(incomplete, complete);
        }

        assertThat(new ProcessBuilder("sh", "-c", "rm -r ddd*")
                        .directory(owner.live().toFile())
                        .start()
                        .waitFor())
                .isZero();
        String mended = owner.snapshot(1, 5).id();
        owner.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(owner.driver.bases(Store.GUEST, mended)).containsExactly(mended);
    }

    private static String replicate(Store owner, Store target, long sequence) throws IOException {
        String id = owner.snapshot(1, sequence).id();
        target.receiveWhole(owner.stream(Optional.empty(), id));
        owner.driver.retain(Store.GUEST, 1, Set.of());
        target.driver.retain(Store.GUEST, 1, Set.of());
        return id;
    }

    /** A path that is too long. Unlike a closed folder, it is left out for root too. */
    private static void addWhatCannotBeCopied(Path live) throws Exception {
        String script = "d=$(printf 'd%.0s' $(seq 250)); for i in $(seq 15); do mkdir $d; cd $d; done;"
                + " e=$(printf 'e%.0s' $(seq 230)); mkdir $e; echo 2 > $e/deep-down";
        assertThat(new ProcessBuilder("sh", "-ec", script)
                        .directory(live.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
