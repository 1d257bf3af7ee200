package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.volume.VolumeLayout;
import java.nio.file.Path;
import java.util.List;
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
}
