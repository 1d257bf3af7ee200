package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk with three pages of 64 MiB, whose transfer is cut in the last one. */
@NullMarked
class ResumedReceiveTest {
    private static final String DISK = "system.raw";
    private static final int MIB = 1 << 20;
    private static final int MIBS = 136;

    private final Path folder;
    private final Store owner;
    private final StoredSnapshot first;
    private final long length;
    private Store target;

    ResumedReceiveTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        owner = Store.open(folder.resolve("a"));
        target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        write(MIBS);
        first = snapshot(1);
        length = stream(whole(first));
        assertThat(receive(length - MIB)).isInstanceOf(ReceiveOutcome.Failed.class);
    }

    @Test
    void itGoesOnAfterRestartsRetentionAndASecondCut() throws IOException {
        write(1);
        StoredSnapshot second = snapshot(2);
        owner.driver.retain(Store.GUEST, 1, Set.of());
        target.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(target.driver.replicas(Store.GUEST)).isEmpty();

        target = Store.open(target.folder);
        assertThat(receive(stream(rest()) / 2)).isInstanceOf(ReceiveOutcome.Failed.class);
        assertThat(stream(rest())).isLessThan(9 * MIB);
        assertThat(receive(Long.MAX_VALUE)).isInstanceOf(ReceiveOutcome.Stored.class);

        assertThat(target.driver.resumable(Store.GUEST)).isEmpty();
        target.receiveWhole(owner.stream(Optional.of(first.id()), second.id()));
        assertPromotedAsOwnersDisk();
        owner.driver.noteCommon(Store.GUEST, "b", second.id());
        assertThat(owner.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id());
    }

    @Test
    void aSenderOfAnOlderReleaseMayBeginAgain() throws IOException {
        assertThat(receive(length)).isInstanceOf(ReceiveOutcome.Stored.class);

        assertPromotedAsOwnersDisk();
    }

    @Test
    void theRestAloneMakesNoReplicaIfTheFirstPagesAreGone() throws IOException {
        stream(rest());
        FileTree.delete(target.guestFolder().resolve("images").resolve(DISK).resolve("1"));

        assertThat(receive(Long.MAX_VALUE)).isInstanceOf(ReceiveOutcome.Failed.class);

        assertThat(target.driver.replicas(Store.GUEST)).isEmpty();
        assertThat(target.driver.resumable(Store.GUEST)).isEmpty();
    }

    @Test
    void anotherSnapshotFreesThePages() throws IOException {
        Files.delete(owner.live().resolve(DISK));

        target.receiveWhole(owner.stream(Optional.empty(), snapshot(2).id()));
        target.driver.retain(Store.GUEST, 1, Set.of());

        assertThat(target.driver.resumable(Store.GUEST)).isEmpty();
        assertThat(target.guestFolder().resolve("images").resolve(DISK)).isEmptyDirectory();
    }

    @Test
    void receivesThatKeepFailingInOnePlaceGiveThePagesUp() throws IOException {
        stream(rest());
        for (int failures = 1; failures < CutReceive.MOST_FAILURES_IN_PLACE; failures++) {
            assertThat(target.driver.resumable(Store.GUEST)).isPresent();
            receive(MIB);
        }

        assertThat(target.driver.resumable(Store.GUEST)).isEmpty();
    }

    @Test
    void afterAWeekBothNodesLetGo() throws IOException {
        snapshot(2);
        FileTime longAgo =
                FileTime.from(Instant.now().minus(CutReceive.KEPT_FOR).minusSeconds(60));
        Files.setLastModifiedTime(owner.guestFolder().resolve("common/b+sending"), longAgo);
        Files.setLastModifiedTime(target.guestFolder().resolve("resume/" + first.id() + "/position"), longAgo);

        target.driver.scrub(Store.GUEST);

        assertThat(target.guestFolder().resolve("images").resolve(DISK)).isEmptyDirectory();
        assertThat(owner.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id());
    }

    @Test
    void aPromotionFreesThePagesOfANewerSnapshot() throws IOException {
        receive(length);
        write(MIBS - 1);
        long increment = stream(owner.driver.increment(
                Store.GUEST, Optional.of(first.id()), snapshot(2).id()));
        receive(increment - MIB);
        assertThat(target.driver.resumable(Store.GUEST)).isPresent();

        target.promoteOrFail(2);

        assertThat(target.guestFolder().resolve("resume")).doesNotExist();
    }

    /** Over the beginning of the disk, which is large enough to be an image. */
    private void write(int mibs) throws IOException {
        SplittableRandom random = new SplittableRandom(mibs);
        byte[] bytes = new byte[MIB];
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve(DISK).toFile(), "rw")) {
            disk.setLength(ImageWork.LARGE);
            for (int each = 0; each < mibs; each++) {
                random.nextBytes(bytes);
                disk.write(bytes);
            }
        }
    }

    private StoredSnapshot snapshot(long sequence) {
        return ((SnapshotOutcome.Taken)
                        owner.driver.snapshot(owner.request(1, sequence, Pause.NOT_RUNNING, new StoppedMachine())))
                .snapshot();
    }

    private Increment whole(StoredSnapshot snapshot) throws IOException {
        return owner.driver.increment(Store.GUEST, Optional.empty(), snapshot.id());
    }

    private Increment rest() throws IOException {
        return owner.driver
                .resume(Store.GUEST, target.driver.resumable(Store.GUEST).orElseThrow())
                .orElseThrow();
    }

    /** Puts it into a file, and returns its length. */
    private long stream(Increment increment) throws IOException {
        try (increment;
                OutputStream out = Files.newOutputStream(folder.resolve("stream"))) {
            owner.driver.noteUnderWay(Store.GUEST, "b", increment);
            increment.writeTo(out);
            assertThat(increment.length()).hasValue(Files.size(folder.resolve("stream")));
            return increment.length().orElseThrow();
        }
    }

    private ReceiveOutcome receive(long bytes) throws IOException {
        try (InputStream in = Files.newInputStream(folder.resolve("stream"))) {
            return target.driver.receive(
                    Store.GUEST, new ByteArrayInputStream(in.readNBytes((int) Math.min(bytes, length))));
        }
    }

    private void assertPromotedAsOwnersDisk() throws IOException {
        target.promoteOrFail(2);
        assertThat(Files.mismatch(target.live().resolve(DISK), owner.live().resolve(DISK)))
                .isEqualTo(-1);
    }
}
