package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stays in a copy, and for how long. A folder has no locks, so the rules alone protect it here. */
@Tag("long")
class FolderCopyTest {

    private static final Instant START = Instant.parse("2026-03-01T05:00:00Z");

    @TempDir
    private Path scratch;

    private CopiedTarget target;
    private Path disk;
    private CopyPlace place;
    private Map<String, String> first;

    @BeforeEach
    void aFirstCopy() throws Exception {
        target = new CopiedTarget(scratch);
        disk = Files.createDirectory(scratch.resolve("disk"));
        place = new CopyPlace(disk.toString(), null, null, null, null, Duration.ofDays(30));
        LockCheck.of(place, START, target.warnings::add);
        assertThat(target.copy(place, START).troubles()).isEmpty();
        first = target.files();
    }

    @Test
    void whatWasThinnedStaysForAsLongAsCopiesAreKept() throws Exception {
        String thinned = target.backUp("db");
        target.copy(place, day(1));
        target.backUp("db");
        target.forget("db", thinned);

        assertThat(target.copy(place, day(2)).troubles()).isEmpty();
        target.copy(place, day(32));
        assertThat(disk.resolve("db/snapshots/" + thinned)).exists();
        target.copy(place, day(43));

        assertThat(disk.resolve("db/snapshots/" + thinned)).doesNotExist();
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(target.files());
        assertThat(target.noted())
                .extracting(OffsiteCopy::at, OffsiteCopy::lockedUntil, OffsiteCopy::trouble)
                .containsExactly(day(43), null, null);
    }

    @ParameterizedTest
    @CsvSource({
        "delete, db, is gone",
        "delete, db/data/, restic check",
        "delete, db/index/, restic check",
        "delete, db/snapshots/, lost all its earlier backups",
        "overwrite, db/data/, damaged files",
        "overwrite, db/config, was replaced"
    })
    void aDamagedTargetNeverTakesAFileFromTheCopy(String harm, String what, String told) throws Exception {
        Path victim = what.equals("db") ? target.vault.folder().resolve(what) : target.first(what);
        long size = Files.size(victim);
        FileTree.delete(victim);
        if (harm.equals("overwrite")) {
            Files.write(victim, new byte[(int) size]);
        }
        String newer = target.backUp("web");

        target.copy(place, day(1));
        Copying.Result later = target.copy(place, day(400));

        assertThat(later.troubles()).singleElement().asString().contains(told, "--accept-loss db");
        assertThat(target.noted().trouble()).contains(told);
        assertThat(target.fetched(place, Instant.MAX))
                .containsAllEntriesOf(first)
                .containsKey("web/snapshots/" + newer);
    }

    @Test
    void aCheckThatFailsOnlyOnceIsNoTrouble() throws Exception {
        Path key = target.first("db/keys/");
        byte[] sound = Files.readAllBytes(key);
        AtomicInteger checks = new AtomicInteger();
        Progress spoilsTheFirstCheck = (step, _, _) -> {
            if (step.equals("checking db")) {
                overwrite(key, checks.incrementAndGet() == 1 ? new byte[sound.length] : sound);
            }
        };

        assertThat(target.copy(place, day(1), spoilsTheFirstCheck).troubles()).isEmpty();

        assertThat(checks).hasValue(2);
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(first);
    }

    private static void overwrite(Path file, byte[] content) {
        try {
            FileTime arrived = Files.getLastModifiedTime(file);
            Files.delete(file);
            Files.setLastModifiedTime(Files.write(file, content), arrived);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aTargetThatWentBackIsNoticedAlsoAfterItHasLostItsMemory() throws Exception {
        String newest = target.backUp("db");
        target.copy(place, day(1));
        target.forget("db", newest);
        assertThat(target.copy(place, day(2)).troubles())
                .singleElement()
                .asString()
                .contains("lost its newest backups");

        target.backUp("db");
        target.copy(place, day(3));
        FileTree.delete(target.state());
        assertThat(target.copy(place, day(4)).troubles())
                .singleElement()
                .asString()
                .contains("db still lacks files");
    }

    @Test
    void newBackupsDoNotMakeUpForLostOnesButPuttingThemBackDoes() throws Exception {
        Path snapshot = target.first("db/snapshots/");
        Path away = Files.move(snapshot, scratch.resolve("away"));
        target.backUp("db");
        target.copy(place, day(1));

        assertThat(target.copy(place, day(2)).troubles())
                .singleElement()
                .asString()
                .contains("db still lacks files");
        assertThat(target.fetched(place, Instant.MAX)).containsAllEntriesOf(first);

        Files.move(away, snapshot);
        assertThat(target.copy(place, day(3)).troubles()).isEmpty();
    }

    @Test
    void aNewTargetThatRemembersNothingKeepsWhatItLacksUntilAPersonGivesItUp() throws Exception {
        FileTree.delete(target.state());
        FileTree.delete(target.vault.folder().resolve("db"));

        assertThat(target.copy(place, day(1)).troubles())
                .singleElement()
                .asString()
                .startsWith("db is gone");
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(first);
        assertThat(target.copy(place, day(2), "bd").troubles().getFirst()).contains("--accept-loss bd", "db, web");
        assertThat(target.copy(place, day(3), "db").troubles()).isEmpty();
        assertThat(disk.resolve("db/config")).exists();
        assertThat(target.copy(place, day(44)).troubles()).isEmpty();

        assertThat(disk.resolve("db/config")).doesNotExist();
    }

    @Test
    void aDiskThatIsNotMountedGetsNothingAndTheNodesHearOfIt() throws Exception {
        Files.move(disk, scratch.resolve("elsewhere"));
        Files.createDirectory(disk);

        assertThat(target.copy(place, day(3)).copy()).isNull();

        assertThat(disk).isEmptyDirectory();
        assertThat(target.noted().at()).isEqualTo(START);
        assertThat(target.noted().trouble()).contains("Mount the disk");
    }

    @Test
    void aHalfWrittenFileAndALinkAreLeftOutAndALostFileIsSentAgain() throws Exception {
        Path data = target.first("db/data/");
        Files.delete(disk.resolve(target.vault.folder().relativize(data)));
        Files.writeString(data.resolveSibling(data.getParent().getFileName() + "0".repeat(62)), "half");
        Files.createSymbolicLink(
                Files.createDirectory(target.vault.folder().resolve("thief")).resolve("config"),
                Files.writeString(scratch.resolve("secret"), "test-only"));

        assertThat(target.copy(place, day(1)).troubles()).isEmpty();

        assertThat(target.warnings).singleElement().asString().contains("of the last copy are gone");
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(first);
    }

    @Test
    void aFetchNamesADamagedFileGoesOnLaterAndFollowsNoForgedPath() throws Exception {
        Path data = target.vault.folder().relativize(target.first("db/data/"));
        byte[] sound = Files.readAllBytes(disk.resolve(data));
        Files.write(disk.resolve(data), new byte[sound.length]);
        Files.writeString(
                disk.resolve(Layout.named(Layout.MANIFESTS, day(9))),
                "holdfast-copy 1 1 1 1 1 0\n../config 1 1 " + "0".repeat(64) + "\n");
        Fetching fetch = new Fetching(place, scratch.resolve("fetched"), Progress.NONE, target.warnings::add);

        assertThat(fetch.run(Instant.MAX).missing()).containsExactly(data.toString());
        assertThat(fetch.folder().resolve(Fetching.INCOMPLETE)).exists();
        Files.write(disk.resolve(data), sound);
        assertThat(fetch.run(Instant.MAX).missing()).isEmpty();

        assertThat(CopiedTarget.files(fetch.folder())).isEqualTo(first);
        assertThatThrownBy(() -> fetch.run(Instant.MAX)).hasMessageContaining("is not empty");
    }

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }
}
