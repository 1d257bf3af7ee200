package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backup reads a clone of a replica, and is in nobody's way. */
@Tag("long")
class ZfsReadTest extends OwnerAndTarget {

    private StoredSnapshot first;

    @BeforeEach
    void aReplicaWithAChild() throws IOException {
        Pools.zfs("create", pools.dataset("a", "live/log"));
        first = write(1, "first");
        target.receiveWhole(stream(Optional.empty(), first));
    }

    private StoredSnapshot write(long sequence, String text) throws IOException {
        Files.writeString(owner.live().resolve("file"), text);
        Files.writeString(owner.live().resolve("log/wal"), text);
        return owner.snapshot(1, sequence);
    }

    private List<String> clones() throws IOException {
        return Pools.zfs("list", "-H", "-r", "-o", "name", pools.pool("b")).stream()
                .filter(name -> name.contains("backup:"))
                .toList();
    }

    @Test
    void itShowsOneSnapshotWithItsChildrenWhileNewerOnesArrive() throws IOException {
        // With these restic tells that a file is unchanged, whichever node made the backup before.
        var unchanged = Files.readAttributes(owner.live().resolve("file"), "unix:ino,ctime,lastModifiedTime");
        try (ReadableSnapshot read = target.driver.read(Store.GUEST, first.id())) {
            target.receiveWhole(stream(Optional.of(first), write(2, "second")));

            assertThat(target.driver.retain(Store.GUEST, 1, Set.of())).isEmpty();
            assertThat(target.driver.guests()).containsExactly(Store.GUEST);
            assertThat(read.folder().resolve("file")).hasContent("first");
            assertThat(read.folder().resolve("log/wal")).hasContent("first");
            assertThat(Files.readAttributes(read.folder().resolve("file"), "unix:ino,ctime,lastModifiedTime"))
                    .isEqualTo(unchanged);
            assertThat(read.folder().startsWith(pools.mounts("b"))).isFalse();
            assertThatIOException()
                    .isThrownBy(() -> Files.writeString(read.folder().resolve("log/new"), "no"));
            read.requireIntact();
        }

        assertThat(clones()).isEmpty();
        assertThat(target.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id());
    }

    @Test
    void failoversGoThroughWhileAFileOfItIsOpen() throws Exception {
        try (ReadableSnapshot read = target.driver.read(Store.GUEST, first.id())) {
            Process reader = new ProcessBuilder("sleep", "120")
                    .redirectInput(read.folder().resolve("log/wal").toFile())
                    .start();

            assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
            assertThat(target.live().resolve("log/wal")).hasContent("first");
            // The second one sets a changed volume aside, and so renames the dataset that the clone has grown out of.
            Files.writeString(target.live().resolve("file"), "changed");
            assertThat(target.promote(3)).isInstanceOf(Promotion.Outcome.Promoted.class);

            assertThat(target.driver.whyUnusable(Store.GUEST)).isEmpty();
            assertThat(reader.waitFor()).isNotZero();
            assertThat(read.folder()).doesNotExist();
            assertThatIOException().isThrownBy(read::requireIntact);
        }

        assertThat(clones()).isEmpty();
    }

    @Test
    void whatAKilledNodeHasLeftGoesAtItsStart() throws IOException {
        ReadableSnapshot left = target.driver.read(Store.GUEST, first.id());
        target.receiveWhole(stream(Optional.of(first), write(2, "second")));
        assertThat(clones()).hasSize(2);

        Store again = pools.open("b");

        assertThat(clones()).isEmpty();
        assertThat(left.folder().getParent()).doesNotExist();
        assertThat(again.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id());
    }
}
