package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume with a sparse disk and a plain file, on its owner and as a replica. Real bytes are spoiled. */
class ScrubTest {
    private static final String DISK = "system.raw";
    private static final String FILE = "table";
    private static final int BLOCK = 64 << 10;
    private static final int DATA = 6 * BLOCK;
    private static final long PAGE = 64L << 20;
    private static final long SIZE = 4 * PAGE + 1024;

    @TempDir
    private Path folder;

    private final Random random = new Random(8);
    private Store owner;
    private Store target;
    private StoredSnapshot first;

    @BeforeEach
    void replicate() throws IOException {
        owner = Store.open(folder.resolve("a"));
        target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        write(DISK, 0, DATA);
        write(DISK, SIZE - DATA, DATA);
        write(FILE, 0, DATA + 100);
        // At rest for long, so its snapshot leaves a note.
        Files.setLastModifiedTime(owner.live().resolve(DISK), FileTime.fromMillis(0));
        first = snapshot();
        Scrubs.transfer(owner, target, first);
    }

    private void write(String file, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        try (RandomAccessFile disk =
                new RandomAccessFile(owner.live().resolve(file).toFile(), "rw")) {
            disk.seek(offset);
            disk.write(bytes);
        }
    }

    private StoredSnapshot snapshot() throws IOException {
        long sequence = owner.driver.nextSequence(Store.GUEST, 1);
        return ((SnapshotOutcome.Taken)
                        owner.driver.snapshot(owner.request(1, sequence, Pause.NOT_RUNNING, new StoppedMachine())))
                .snapshot();
    }

    private Path standby() {
        return target.guestFolder().resolve("standby/" + DISK + "/raw");
    }

    private static Path stored(Store store) {
        return store.guestFolder().resolve("images/" + DISK + "/0/data");
    }

    private Path replica(StoredSnapshot snapshot) {
        return target.guestFolder().resolve("replicas/" + snapshot.id());
    }

    private void assertAFailoverHasEveryByte() throws IOException {
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        for (String file : List.of(DISK, FILE)) {
            assertThat(Files.mismatch(target.live().resolve(file), owner.live().resolve(file)))
                    .as(file)
                    .isEqualTo(-1);
        }
    }

    private static CopyCheck proven(long healed) {
        return new CopyCheck("node", false, Scrubs.NOW, healed, null);
    }

    @Test
    void aCopyIsNeverProvenUntilItIsReadAndThenOnceADay() throws IOException {
        assertThat(Scrubs.of(target).result("node", false)).isEqualTo(CopyCheck.never("node", false));
        assertThat(Scrubs.run(target, Scrubs.NOW, Pace.NONE)).isEqualTo(proven(0));
        target = Store.open(target.folder);
        Instant tomorrow = Scrubs.NOW.plus(Duration.ofDays(1));
        assertThat(Scrubs.run(target, tomorrow.minusSeconds(1), Pace.NONE)).isEqualTo(proven(0));
        assertThat(Scrubs.run(target, tomorrow, Pace.NONE).provenAt()).isEqualTo(tomorrow);
    }

    @ParameterizedTest
    @ValueSource(longs = {BLOCK + 512, 2 * PAGE, SIZE - 512})
    void aRottenStandbyIsHealedInDataInAHoleAndAtItsEnd(long offset) throws IOException {
        Scrubs.rot(standby(), offset);
        CopyCheck check = Scrubs.ask(target);
        assertAFailoverHasEveryByte();
        assertThat(check).isEqualTo(proven(1));
    }

    @Test
    void itReadsTheDiskThoughAllIsInThePageCache() throws IOException {
        Assumptions.assumeTrue(
                Set.of("ext4", "xfs").contains(Files.getFileStore(folder).type()));
        Scrubs.ask(target);
        long before = bytesFromDisk();
        Scrubs.ask(target);
        assertThat(bytesFromDisk() - before).as("store, standby and file").isGreaterThan(5L * DATA);
    }

    private static long bytesFromDisk() throws IOException {
        return Files.readAllLines(Path.of("/proc/thread-self/io")).stream()
                .filter(line -> line.startsWith("read_bytes"))
                .mapToLong(line -> Long.parseLong(line.split(" ")[1]))
                .sum();
    }

    @Test
    void aRottenStoreIsHealedFromTheStandby() throws IOException {
        Scrubs.rot(stored(target), BLOCK);
        assertThat(Scrubs.ask(target)).isEqualTo(proven(1));
        assertThat(owner.stream(Optional.empty(), first.id())).isEqualTo(target.stream(Optional.empty(), first.id()));
    }

    @Test
    void theRottenStoreOfTheOwnerIsHealedByItsNextSnapshot() throws IOException {
        Scrubs.rot(stored(owner), BLOCK);
        assertThat(Scrubs.ask(owner).damage()).contains(DISK, "is damaged near byte");
        Scrubs.transfer(owner, target, snapshot());
        owner.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(Scrubs.ask(owner).damage()).isNull();
        assertAFailoverHasEveryByte();
    }

    @Test
    void aLaterStateWithTheSameChecksumHealsNothing() throws IOException {
        writeBlockThatEndsWithItsChecksum();
        Scrubs.transfer(owner, target, snapshot());
        long slot = Files.size(stored(target)) - BLOCK;
        writeBlockThatEndsWithItsChecksum();
        Scrubs.transfer(owner, target, snapshot());
        Scrubs.rot(stored(target), slot);

        CopyCheck check = Scrubs.ask(target);

        assertThat(check.damage()).contains(DISK, "is damaged near byte 0");
        assertAFailoverHasEveryByte();
    }

    private void writeBlockThatEndsWithItsChecksum() throws IOException {
        byte[] bytes = new byte[BLOCK];
        random.nextBytes(bytes);
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, BLOCK - Integer.BYTES);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(BLOCK - Integer.BYTES, (int) sum.getValue());
        Files.write(owner.live().resolve(DISK), bytes, StandardOpenOption.WRITE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"both", "index", "file"})
    void whatTheNodeCannotHealStaysUntilTheNextTransferHealsIt(String what) throws IOException {
        switch (what) {
            case "both" -> {
                Scrubs.rot(stored(target), BLOCK);
                Scrubs.rot(standby(), BLOCK);
            }
            case "index" -> rotIndexes(target, _ -> true);
            default -> Scrubs.rot(replica(first).resolve("tree/" + FILE + "/part-0000001"), BLOCK);
        }
        CopyCheck damaged = Scrubs.ask(target);
        assertThat(damaged.damage()).contains(what.equals("file") ? FILE : DISK, "is damaged near byte");
        assertThat(damaged.provenAt()).isNull();
        assertThat(target.driver.replicas(Store.GUEST)).containsExactly(first);

        assertThat(Scrubs.transfer(owner, target, snapshot())).isGreaterThan(3 * DATA);
        assertThat(Scrubs.run(target, Scrubs.NOW.plus(Duration.ofMinutes(10)), Pace.NONE)
                        .damage())
                .isNull();
        assertThat(Scrubs.transfer(owner, target, snapshot()))
                .as("an increment again")
                .isLessThan(BLOCK);
        assertAFailoverHasEveryByte();
    }

    @Test
    void anOlderSnapshotIsHealedFromANewerOneThatCameWhole() throws IOException {
        Scrubs.rot(stored(target), BLOCK);
        Scrubs.rot(standby(), BLOCK);
        write(DISK, 0, 1);
        target.receiveWhole(owner.stream(Optional.empty(), snapshot().id()));
        assertThat(Scrubs.ask(target)).isEqualTo(proven(2));
        assertThat(target.stream(Optional.empty(), first.id())).isEqualTo(owner.stream(Optional.empty(), first.id()));
    }

    @Test
    void aStoredFileOfTheOwnerIsHealedFromTheLiveOne() throws IOException {
        Scrubs.rot(owner.guestFolder().resolve("snapshots/" + first.id() + "/tree/" + FILE + "/part-0000000"), 0);
        snapshot();
        assertThat(Scrubs.ask(owner)).isEqualTo(proven(1));
        assertThat(owner.stream(Optional.empty(), first.id())).isEqualTo(target.stream(Optional.empty(), first.id()));
    }

    @Test
    void aSnapshotWithoutItsManifestKeepsItsBlocksUntilANewerOneIsProven() throws IOException {
        Scrubs.rot(replica(first).resolve("manifest"), 8);
        assertThat(Scrubs.ask(target).damage()).contains("manifest", first.id());
        assertThat(target.driver.newestCommon(Store.GUEST, List.of(first.id()))).isEmpty();
        target = Store.open(target.folder);
        target.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(stored(target)).hasSize(DATA);

        Scrubs.transfer(owner, target, snapshot());
        Instant later = Scrubs.NOW.plus(Duration.ofHours(1));
        Scrubs.of(target).run(new Scrub.Order(InstantSource.fixed(later), Pace.NONE, false, null, _ -> true, false));
        assertThat(replica(first)).as("a person has named it").exists();
        assertThat(Scrubs.ask(target)).isEqualTo(proven(1));
        assertThat(replica(first)).doesNotExist();
        assertAFailoverHasEveryByte();
    }

    @Test
    void aPassThatIsCutAgainAndAgainEndsAndMissesNothing() throws IOException {
        Scrubs.rot(standby(), SIZE - 512);
        int restarts = 0;
        for (CopyCheck check = null; check == null; restarts++) {
            assertThat(restarts).isLessThan(10);
            target = Store.open(target.folder);
            int[] left = {20};
            try {
                check = Scrubs.run(target, Scrubs.NOW.plusSeconds(restarts), bytes -> {
                    if (bytes > 0 && --left[0] < 0) {
                        throw new CancellationException();
                    }
                });
                assertThat(check).isEqualTo(proven(1));
            } catch (CancellationException ended) {
                assertThat(Scrubs.of(target).result("node", false).provenAt()).isNull();
            }
        }
        assertThat(restarts).isGreaterThan(1);
    }

    @Test
    void transfersAndRetentionBetweenItsReadsRaiseNoAlarmAndHideNoDamage() throws IOException {
        Scrubs.rot(stored(target), 5 * BLOCK);
        int[] reads = {0};
        CopyCheck check = Scrubs.run(target, Scrubs.NOW, _ -> {
            if (++reads[0] <= 20 && reads[0] % 3 == 0) {
                replicateAndRetain(reads[0] % 5 * BLOCK);
            }
        });
        assertThat(check).isEqualTo(proven(1));
        assertAFailoverHasEveryByte();
    }

    private void replicateAndRetain(long offset) {
        try {
            write(DISK, offset, 1);
            write(FILE, offset, 1);
            Scrubs.transfer(owner, target, snapshot());
            target.driver.retain(Store.GUEST, 1, Set.of());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aPromotionDoesNotWaitForItAndWhatTheMachineWritesIsNotHealedAway() throws IOException {
        int[] reads = {0};
        CopyCheck check = Scrubs.run(target, Scrubs.NOW, _ -> {
            // After the manifest, the page in the store, and the first block of the standby.
            if (++reads[0] == 11) {
                CompletableFuture.runAsync(this::promoteAndWrite)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join();
            }
        });
        assertThat(check).isEqualTo(proven(0));
        assertThat(Files.mismatch(target.live().resolve(DISK), owner.live().resolve(DISK)))
                .isBetween(4L * BLOCK, 4L * BLOCK + 2);
        assertThat(standby()).doesNotExist();
    }

    private void promoteAndWrite() {
        try {
            assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
            Scrubs.rot(target.live().resolve(DISK), 4 * BLOCK);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aWriteLogIsCheckedAsFarAsAPromotionWouldReplayIt() throws IOException {
        Mirror mirror = new Mirror(1, 5, Mirror.Stage.IN_SYNC, "b", first.snapshot(), null, 0);
        try (WriteLog log = new MirrorStore(target.driver, Store.GUEST).begin(1, 5)) {
            for (int cut = 1; cut <= 2; cut++) {
                log.append(new Change().set(Change.Kind.CUT, cut));
                log.append(new Change()
                        .set(
                                Change.Kind.WRITE,
                                DISK,
                                0,
                                2 * BLOCK,
                                new DataInputStream(new ByteArrayInputStream(new byte[2 * BLOCK]))));
            }
        }
        assertThat(damageOf(mirror, 0)).isNull();
        Scrubs.rot(target.driver.mirrors().resolve(Store.GUEST + "/1-5/2"), BLOCK + 512);
        assertThat(damageOf(mirror, 1)).isEqualTo("its write log 1-5 is damaged after snapshot 2");
        snapshot();
        Scrubs.transfer(owner, target, snapshot());
        assertThat(damageOf(mirror, 2)).isNull();
    }

    @Test
    void aLostIndexTakesNoRotOfAnotherPageIntoTheNextSnapshot() throws IOException {
        Path before = Files.copy(owner.live().resolve(DISK), folder.resolve("before"));
        Scrubs.rot(owner.live().resolve(DISK), SIZE - BLOCK);
        owner.driver.machineStopped(Store.GUEST, DISK, Map.of("1-1", new BitSet()));
        rotIndexes(owner, _ -> true);
        assertThat(Scrubs.ask(owner).damage()).isNotNull();

        Scrubs.transfer(owner, target, snapshot());

        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(Files.mismatch(target.live().resolve(DISK), before)).isEqualTo(-1);
    }

    @Test
    void aDamagedIndexTakesNoRotOfItsOwnPageIntoTheNextSnapshot() throws IOException {
        Path before = Files.copy(owner.live().resolve(DISK), folder.resolve("before"));
        Scrubs.rot(owner.live().resolve(DISK), BLOCK);
        owner.driver.machineStopped(Store.GUEST, DISK, Map.of("1-1", new BitSet()));
        rotIndexes(owner, name -> !name.endsWith(".spare"));
        Scrubs.ask(owner);

        Scrubs.transfer(owner, target, snapshot());

        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(Files.mismatch(target.live().resolve(DISK), before)).isEqualTo(-1);
    }

    @Test
    void theScrubHealsAnIndexFromItsSpareAndTheSpareFromItsIndex() throws IOException {
        rotIndexes(target, name -> name.endsWith(".spare"));
        assertThat(Scrubs.ask(target)).isEqualTo(proven(0));

        rotIndexes(target, name -> !name.endsWith(".spare"));
        CopyCheck healed = Scrubs.run(target, Scrubs.NOW.plus(Duration.ofDays(2)), Pace.NONE);
        assertThat(healed.damage()).isNull();
        assertThat(healed.healed()).isEqualTo(1);

        rotIndexes(target, name -> name.endsWith(".spare"));
        assertThat(target.stream(Optional.empty(), first.id())).isEqualTo(owner.stream(Optional.empty(), first.id()));
    }

    private void rotIndexes(Store store, Predicate<String> which) throws IOException {
        for (Path file : FileTree.children(stored(store).getParent())) {
            if (!file.equals(stored(store)) && which.test(file.getFileName().toString())) {
                Scrubs.rot(file, 0);
            }
        }
    }

    @Test
    void aWriteLogThatWasDeletedIsNoticedByItsWriter() throws IOException {
        try (WriteLog log = new MirrorStore(target.driver, Store.GUEST).begin(1, 5)) {
            log.append(new Change().set(Change.Kind.CUT, 1));
            log.requirePresent();

            FileTree.delete(target.driver.mirrors());

            assertThatThrownBy(log::requirePresent).hasMessageContaining("is gone");
        }
    }

    private String damageOf(Mirror mirror, int day) throws IOException {
        Scrubs.of(target).run(Scrubs.order(target, Scrubs.NOW.plus(Duration.ofDays(day)), Pace.NONE, mirror));
        return Scrubs.of(target).result("node", false).damage();
    }

    @Test
    void rotInTheDiskOfAStoppedMachineIsFoundAndDoesNotBecomeItsStandby() throws IOException {
        owner.driver.machineStopped(Store.GUEST, DISK, Map.of("1-1", new BitSet()));
        Scrubs.ask(owner);
        assertThat(Scrubs.live(owner).provenAt()).isEqualTo(Scrubs.NOW);
        Scrubs.rot(owner.live().resolve(DISK), BLOCK);
        Scrubs.ask(owner);
        assertThat(Scrubs.live(owner).damage()).isEqualTo("disk system.raw is damaged near byte 65536");

        owner.driver.discardLive(Store.GUEST);
        assertThat(Scrubs.live(owner)).isEqualTo(CopyCheck.never("node", true));
        assertThat(owner.guestFolder().resolve("standby/" + DISK + "/raw")).doesNotExist();
        owner.driver.standBy(Store.GUEST);
        assertThat(Files.mismatch(owner.guestFolder().resolve("standby/" + DISK + "/raw"), standby()))
                .isEqualTo(-1);
    }
}
