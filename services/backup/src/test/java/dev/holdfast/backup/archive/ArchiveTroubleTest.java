package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing counts as a backup, or as restored, that is not whole. */
@Tag("long")
class ArchiveTroubleTest extends ArchiveFixture {

    @Test
    void aSourceThatLacksAFileFailsAndWhatResticStoredIsNeverHandedOut() throws Exception {
        Files.write(live.resolve("table"), random(1, 600_000));
        Backup good = backUp(Layout.PARTS, GONE);
        ReadableSnapshot source = source(Layout.PARTS, Map.of());
        Files.delete(source.folder().resolve("tree/table/part-0000001"));

        assertFails(
                Kind.SOURCE,
                "restic stored 5 files",
                () -> archive.make(source, TestBackups.job(SPEC, good.id()), Progress.NONE));

        String left = repository().snapshots().stream()
                .filter(Tags::isBackup)
                .toList()
                .getLast()
                .id();
        assertThat(left).isNotEqualTo(good.id());
        assertThat(archive.list())
                .containsExactly(
                        new Archive.Listed(good.id(), archive.list().getFirst().at(), TestBackups.DATA_AT));
        assertThat(archive.open(null).id()).isEqualTo(good.id());
        assertFails(Kind.DAMAGED, "is incomplete", () -> archive.open(left));
    }

    @Test
    void aFolderThatVanishesAfterItWasCountedFails() throws Exception {
        Files.writeString(live.resolve("only"), "one");
        ReadableSnapshot source = source(Layout.FILES, Map.of());
        Progress vanishing = (step, done, total) ->
                live.toFile().renameTo(temp.resolve("away").toFile());

        assertFails(
                Kind.SOURCE,
                "could not be read whole",
                () -> archive.make(source, TestBackups.job(SPEC, GONE), vanishing));

        assertFails(Kind.OTHER, "no complete backup", () -> archive.open(null));
    }

    @Test
    void aDeviceThatEndsEarlyMakesNoBackup() throws Exception {
        // The kernel gives this file the size of a page, and a few bytes of content.
        ReadableSnapshot source = source(Layout.FILES, Map.of("disk", Path.of("/sys/devices/system/cpu/online")));

        assertFails(Kind.SOURCE, "ended after", () -> archive.make(source, TestBackups.job(SPEC, GONE), Progress.NONE));

        assertThat(archive.list()).isEmpty();
    }

    @Test
    void aFalseNoteOfFailureHidesNoBackup() throws Exception {
        Backup good = backUp(Layout.PARTS, GONE);
        String run = Tags.RUN
                + Tags.values(repository().snapshots().getFirst(), Tags.RUN).getFirst();
        repository()
                .backupStream(
                        "note", List.of("--tag", Tags.FAILED, "--tag", run), 1, out -> out.write(1), Progress.NONE);

        assertThat(archive.list()).extracting(Archive.Listed::id).containsExactly(good.id());
    }

    @Test
    void aDamagedPackFailsTheRestoreAndLeavesTheFolderEmpty() throws Exception {
        Files.write(live.resolve("table"), random(1, 600_000));
        backUp(Layout.PARTS, GONE);
        try (Stream<Path> packs = Files.walk(vault.folder().resolve(GUEST).resolve("data"))) {
            Path pack = packs.max(Comparator.comparingLong(each -> each.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(pack);
            bytes[bytes.length / 2] ^= 1;
            Files.delete(pack);
            Files.write(pack, bytes);
        }
        RunOptions impatient = RunOptions.NODE.withLimits(Duration.ofMinutes(1), Duration.ZERO, Duration.ofSeconds(5));
        Archive reader = new Archive(vault.target().with(impatient), GUEST, temp.resolve("work"));
        Archive.Contents contents = reader.open(null);

        assertFails(Kind.DAMAGED, GUEST, () -> reader.restore(contents, temp.resolve("restored"), Progress.NONE));

        assertThat(temp.resolve("restored")).isEmptyDirectory();
    }

    @Test
    void aPartThatRottedBeforeTheBackupIsFoundByItsHash() throws Exception {
        Files.writeString(live.resolve("table"), "right");
        ReadableSnapshot source = source(Layout.PARTS, Map.of());
        Files.writeString(source.folder().resolve("tree/table"), "wrong");
        archive.make(source, TestBackups.job(SPEC, GONE), Progress.NONE);

        assertFails(Kind.DAMAGED, "SHA-256", () -> restore(null));
        assertFails(
                Kind.DAMAGED,
                "SHA-256",
                () -> archive.get(archive.open(null), "table", temp.resolve("got"), Progress.NONE));
        assertThat(temp.resolve("got")).doesNotExist();
    }

    @Test
    void lackOfRoomIsRefusedBeforeAnythingIsFetchedAndIsNoDamage() throws Exception {
        Description huge = DescriptionTest.description(1L << 49);
        Restoring restoring = new Restoring(repository(), GONE, huge, Progress.NONE);

        assertFails(Kind.OTHER, "The restore needs", () -> restoring.into(temp.resolve("restored")));
    }

    @Test
    void aBackupOfASnapshotThatLacksAFileSaysSoAndStillRestoresTheOthers() throws Exception {
        shell(
                live,
                "echo 1 > open; d=$(printf 'd%.0s' $(seq 250)); for i in $(seq 15); do mkdir $d; cd $d; done;"
                        + " e=$(printf 'e%.0s' $(seq 230)); mkdir $e; echo 2 > $e/deep-down");

        Backup backup = backUp(Layout.PARTS, GONE);

        assertThat(backup.leftOut()).startsWith("not copied: 'ddd").contains("…", "deep-down");
        assertThat(archive.list()).extracting(Archive.Listed::incomplete).containsExactly(true);
        Path file = temp.resolve("open");
        archive.get(archive.open(backup.id()), "open", file, Progress.NONE);
        assertThat(file).hasContent("1");
    }
}
