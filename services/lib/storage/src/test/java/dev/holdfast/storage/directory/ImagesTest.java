package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large files in the image store: through snapshots, transfers, retention and promotions, cut at any step. */
class ImagesTest {

    private static final String DISK = "system.raw";
    private static final int BLOCK = 64 << 10;
    private static final int ZONE = 6 * BLOCK;
    private static final long SIZE = (1L << 40) + 512;

    /** Where tests write: at the beginning, across the border of two pages, and up to the odd end. */
    private static final List<Long> ZONES = List.of(0L, (64L << 20) - 3 * BLOCK, SIZE - ZONE);

    @TempDir
    private Path folder;

    private final Random random = new Random(33);
    private int stepsLeft = -1;
    private final Steps steps = step -> {
        if (stepsLeft-- == 0) {
            throw new IOException("cut at " + step);
        }
    };
    private Store owner;
    private Store target;
    private StoredSnapshot first;

    @BeforeEach
    void takeTheFirst() throws IOException {
        owner = Store.open(folder.resolve("a"), steps);
        target = Store.open(folder.resolve("b"), steps);
        owner.driver.create(Store.GUEST);
        for (long zone : ZONES) {
            write(zone, ZONE, false);
        }
        first = ((SnapshotOutcome.Taken)
                        owner.driver.snapshot(owner.request(1, 1, Pause.NOT_RUNNING, new StoppedMachine())))
                .snapshot();
    }

    private void write(long offset, int length, boolean zeros) throws IOException {
        byte[] bytes = new byte[length];
        if (!zeros) {
            random.nextBytes(bytes);
        }
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve(DISK).toFile(), "rw")) {
            disk.seek(offset);
            disk.write(bytes);
        }
    }

    private static byte[] content(Store store) throws IOException {
        byte[] all = new byte[ZONES.size() * ZONE];
        try (RandomAccessFile disk =
                new RandomAccessFile(store.live().resolve(DISK).toFile(), "r")) {
            assertThat(disk.length()).isEqualTo(SIZE);
            for (int zone = 0; zone < ZONES.size(); zone++) {
                disk.seek(ZONES.get(zone));
                disk.readFully(all, zone * ZONE, ZONE);
            }
        }
        return all;
    }

    @Test
    void aTerabyteMovesBackAndForthWholeWhateverIsCut() throws IOException {
        String common =
                target.receiveWhole(owner.stream(Optional.empty(), first.id())).id();
        for (int epoch = 1; epoch <= 8; epoch++) {
            for (int round = 0; round < 4; round++) {
                common = replicateWithCuts(epoch, common);
            }
            stepsLeft = random.nextInt(8);
            target.promote(epoch + 1);
            stepsLeft = -1;
            target = Store.open(target.folder, steps);
            assertThat(target.promote(epoch + 1)).isInstanceOf(Promotion.Outcome.Promoted.class);
            assertThat(Arrays.mismatch(content(target), content(owner)))
                    .as("epoch %d", epoch)
                    .isEqualTo(-1);
            assertThat(owner.driver.dropLiveHeldBy(Store.GUEST, common)).isTrue();
            Store before = owner;
            owner = target;
            target = before;
        }
        owner.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(held(owner.guestFolder().resolve("images")))
                .as("old blocks are freed")
                .isLessThan(ZONES.size() * ZONE + 3 * BLOCK);
    }

    private String replicateWithCuts(int epoch, String common) throws IOException {
        for (int i = 0; i < 3; i++) {
            int offset = random.nextInt(ZONE);
            write(
                    ZONES.get(random.nextInt(ZONES.size())) + offset,
                    random.nextInt(ZONE - offset + 1),
                    random.nextBoolean());
        }
        stepsLeft = random.nextInt(8);
        owner.trySnapshot(epoch, owner.driver.nextSequence(Store.GUEST, epoch));
        stepsLeft = -1;
        owner = random.nextBoolean() ? owner : Store.open(owner.folder, steps);
        String id = owner.snapshot(epoch, owner.driver.nextSequence(Store.GUEST, epoch))
                .id();
        byte[] stream = owner.stream(Optional.of(common).filter(_ -> random.nextInt(4) > 0), id);
        assertThat(target.receive(Arrays.copyOf(stream, random.nextInt(stream.length))))
                .isInstanceOf(ReceiveOutcome.Failed.class);
        target = random.nextBoolean() ? target : Store.open(target.folder, steps);
        target.receiveWhole(stream);
        stepsLeft = random.nextInt(4);
        try {
            target.driver.standBy(Store.GUEST);
        } catch (IOException cut) {
            assertThat(cut).hasMessageStartingWith("cut at");
        }
        owner.driver.retain(Store.GUEST, 1, Set.of());
        target.driver.retain(Store.GUEST, 1, Set.of());
        return id;
    }

    private static long held(Path folder) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(folder);
                FileCalls calls = new FileCalls()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                bytes += calls.status(FileCalls.ABSOLUTE, file.toString()).held();
            }
        }
        return bytes;
    }

    @Test
    void anIncrementHoldsWhatChangedAndAPromotionCopiesNothing() throws IOException {
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        write(BLOCK, 10, false);
        byte[] increment =
                owner.stream(Optional.of(first.id()), owner.snapshot(1, 2).id());
        assertThat(increment.length).isBetween(BLOCK, BLOCK + 1024);
        target.receiveWhole(increment);
        target.driver.standBy(Store.GUEST);
        Object inode = Files.getAttribute(target.guestFolder().resolve("standby/" + DISK + "/raw"), "unix:ino");

        target.promote(2);

        assertThat(Files.getAttribute(target.live().resolve(DISK), "unix:ino")).isEqualTo(inode);
        assertThat(Arrays.mismatch(content(target), content(owner))).isEqualTo(-1);
    }

    @Test
    void aWrittenVolumeIsNeverDroppedAsEqual() throws IOException {
        write(1L << 39, 1, false);
        assertThat(owner.driver.dropLiveHeldBy(Store.GUEST, first.id())).isFalse();
    }

    @Test
    void damageIsFoundInTheStreamAndOnTheDisk() throws IOException {
        byte[] stream = owner.stream(Optional.empty(), first.id());
        byte[] damaged = stream.clone();
        damaged[BLOCK] ^= 1;
        assertThat(target.receive(damaged)).isInstanceOf(ReceiveOutcome.Failed.class);

        target.receiveWhole(stream);
        Files.write(target.guestFolder().resolve("images/" + DISK + "/0/data"), new byte[16], StandardOpenOption.WRITE);
        assertThat(target.promote(2))
                .isInstanceOf(Promotion.Outcome.Refused.class)
                .asString()
                .contains("is damaged");
    }

    @Test
    void aBackupReadsAnImageAsAPlainDisk() throws IOException {
        try (ReadableSnapshot snapshot = owner.driver.read(Store.GUEST, first.id());
                InputStream disk = snapshot.images().getFirst().content().get()) {
            assertThat(snapshot.images().getFirst().bytes()).isEqualTo(SIZE);
            assertThat(Arrays.mismatch(disk.readNBytes(ZONE), Arrays.copyOf(content(owner), ZONE)))
                    .isEqualTo(-1);
        }
    }

    private static void damage(Store store, boolean index) throws IOException {
        for (Path file : FileTree.children(store.guestFolder().resolve("images/" + DISK + "/0"))) {
            if (file.endsWith("data") != index) {
                Files.write(file, new byte[16], StandardOpenOption.WRITE);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageOnEitherSideHealsWithTheNextSnapshot(boolean index) throws IOException {
        damage(owner, index);
        assertThatThrownBy(() -> owner.stream(Optional.empty(), first.id())).hasMessageContaining("is damaged");
        String second = owner.snapshot(1, 2).id();
        target.receiveWhole(owner.stream(Optional.of(first.id()).filter(_ -> index), second));

        damage(target, index);
        assertThatThrownBy(() -> target.driver.standBy(Store.GUEST)).hasMessageContaining("is damaged");
        assertThat(target.driver.newestCommon(Store.GUEST, List.of(second))).isEmpty();
        String third = target.receiveWhole(
                        owner.stream(Optional.empty(), owner.snapshot(1, 3).id()))
                .id();

        assertThat(target.driver.newestCommon(Store.GUEST, List.of(third))).isPresent();
        target.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(Arrays.mismatch(content(target), content(owner))).isEqualTo(-1);
    }

    @Test
    void aRollbackThatFailsLeavesNoCopy() {
        stepsLeft = 1;

        assertThatThrownBy(() -> owner.driver.prepare(Store.GUEST, first.id())).hasMessageStartingWith("cut at");
        assertThat(owner.guestFolder().resolve("standby")).doesNotExist();
    }
}
