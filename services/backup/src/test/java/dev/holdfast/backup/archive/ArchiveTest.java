package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What goes into a backup comes back. */
@Tag("long")
class ArchiveTest extends ArchiveFixture {

    private static final String ODD_FILES = """
            mkdir -p docs/deep empty locked
            echo star > 'docs/a*[b]?\\c'; echo other > 'docs/axb-c'; echo deep > docs/deep/file; echo in > locked/in; : > nothing
            echo latin > $'docs/m\\xfcller'; echo utf > $'docs/gr\\xc3\\xbc\\xc3\\x9fe'; echo line > $'two\\nlines'
            ln large docs/second-name; ln -s /no/such/place link; ln -s docs inner; mkfifo pipe
            truncate -s 3M $'sparse\\xfc'; echo middle | dd of=$'sparse\\xfc' bs=1 seek=1500000 conv=notrunc status=none
            if [ "$(id -u)" = 0 ]; then chown -h 1234:2345 . large link docs; fi
            chmod 4750 docs/deep/file; chmod 555 locked; chmod 2751 .
            """;
    private static final String TREE = """
            find . \\( -type d -printf '%p %m %U:%G %T@\\n' \\) -o -printf '%p %y %m %U:%G %s %n %l %T@\\n' | LC_ALL=C sort
            find . -type f -exec sha256sum {} + | LC_ALL=C sort
            """;

    @ParameterizedTest
    @EnumSource
    void oddFilesComeBackAsTheyWere(Layout layout) throws Exception {
        Files.write(live.resolve("large"), random(1, 700_000));
        Files.setAttribute(live.resolve("large"), "user:note", new byte[] {1, 2});
        shell(live, ODD_FILES);

        Backup made = backUp(layout, GONE);
        Archive.Contents contents = archive.open(null);
        Path restored = restore(made.id().substring(0, 8));

        assertThat(shell(restored, TREE)).isEqualTo(shell(live, TREE));
        assertThat((byte[]) Files.getAttribute(restored.resolve("large"), "user:note"))
                .containsExactly(1, 2);
        assertThat(Long.parseLong(shell(restored, "du -k sparse* | cut -f1").strip()))
                .isLessThan(200);
        assertThat(contents)
                .extracting("id", "spec", "cluster", "nodeAddresses", "dataAt", "files", "bytes")
                .containsExactly(
                        made.id(),
                        SPEC,
                        "clinic",
                        Map.of("a", "127.0.0.1"),
                        TestBackups.DATA_AT,
                        made.files(),
                        made.bytes());
        assertThat(made.first()).isTrue();
        listsNames(contents, layout == Layout.PARTS ? "docs/m\\xfcller" : "docs/m\uFFFDller");
        getsFiles(contents, layout == Layout.PARTS ? "docs/m\\xfcller" : "docs/m\uFFFDller");
    }

    private void listsNames(Archive.Contents contents, String latin) throws Exception {
        assertThat(entries(contents, "/docs/", false))
                .extracting(Archive.Entry::path)
                .containsExactlyInAnyOrder(
                        "docs/a*[b]?\\c", "docs/axb-c", "docs/deep", latin, "docs/grüße", "docs/second-name");
        assertThat(entries(contents, "", true))
                .extracting(each -> "%s %s %d %o".formatted(each.path(), each.kind(), each.bytes(), each.mode()))
                .contains("docs/deep/file file 5 4750", "link link 0 777", "locked folder 0 555")
                .anyMatch(line -> line.startsWith("docs/second-name file 700000 "));
        assertFails(Kind.OTHER, "has no 'inner/deep'", () -> entries(contents, "inner/deep", false));
    }

    private void getsFiles(Archive.Contents contents, String latin) throws Exception {
        assertThat(get(contents, "docs/a*[b]?\\c")).hasContent("star");
        assertThat(get(contents, latin)).hasContent("latin");
        assertThat(get(contents, "docs/grüße")).hasContent("utf");
        assertThat(get(contents, "docs/second-name")).hasSameBinaryContentAs(live.resolve("large"));
        assertFails(Kind.OTHER, "is a link", () -> get(contents, "link"));
        assertFails(Kind.OTHER, "'..'", () -> get(contents, "../../guest.yaml"));
        Path there = Files.writeString(temp.resolve("there"), "mine");
        assertFails(Kind.OTHER, "exists", () -> archive.get(contents, "large", there, Progress.NONE));
        assertThat(there).hasContent("mine");
    }

    private List<Archive.Entry> entries(Archive.Contents contents, String path, boolean recursive) throws Exception {
        List<Archive.Entry> found = new ArrayList<>();
        archive.entries(contents, path, recursive, found::add);
        return found;
    }

    private Path get(Archive.Contents contents, String path) throws Exception {
        Path folder = Files.createTempDirectory(temp, "got");
        archive.get(contents, path, folder.resolve("file"), Progress.NONE);
        assertThat(folder.toFile().list()).containsExactly("file");
        return folder.resolve("file");
    }

    @Test
    void aBackupOfAReplicaHoldsOneSnapshotAlthoughANewerOneArrives() throws Exception {
        VolumeDriver other = DirectoryDriver.open(temp.resolve("other"));
        Files.write(live.resolve("table"), random(1, 600_000));
        String old = send(other, Optional.empty());
        Archive fresh = new Archive(TestTarget.create().target(), GUEST, temp.resolve("other-work"));

        try (ReadableSnapshot source = other.read(GUEST, old)) {
            Files.write(live.resolve("table"), random(2, 500_000));
            send(other, Optional.of(old));
            assertThat(other.retain(GUEST, 1, Set.of())).isEmpty();
            assertThat(fresh.make(source, TestBackups.job(SPEC, null), Progress.NONE)
                            .replica()
                            .id())
                    .isEqualTo(old);
        }
        fresh.restore(fresh.open(null), temp.resolve("restored"), Progress.NONE);

        assertThat(temp.resolve("restored/table")).hasBinaryContent(random(1, 600_000));
        assertThat(other.retain(GUEST, 1, Set.of())).containsExactly(old);
    }

    private String send(VolumeDriver to, Optional<String> base) throws Exception {
        String id = snapshot();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Increment increment = driver.increment(GUEST, base, id)) {
            increment.writeTo(bytes);
        }
        assertThat(to.receive(GUEST, new ByteArrayInputStream(bytes.toByteArray())))
                .isInstanceOf(ReceiveOutcome.Stored.class);
        return id;
    }

    @Test
    void partsOfOneSizeAndTimeThatChangePlacesAreNotTakenForUnchanged() throws Exception {
        Files.write(live.resolve("a"), random(1, 100_000));
        Files.write(live.resolve("b"), random(2, 100_000));
        Backup before;
        try (ReadableSnapshot source = source(Layout.PARTS, Map.of())) {
            Files.setLastModifiedTime(source.folder().resolve("tree/a"), FileTime.from(TestBackups.DATA_AT));
            Files.setLastModifiedTime(source.folder().resolve("tree/b"), FileTime.from(TestBackups.DATA_AT));
            before = archive.make(source, TestBackups.job(SPEC, GONE), Progress.NONE);
        }
        shell(live, "mv a c; mv b a; mv c b");

        Backup after = backUp(Layout.PARTS, before.id());

        assertThat(restore(after.id()).resolve("a")).hasBinaryContent(random(2, 100_000));
        assertThat(after.first()).isFalse();
        assertThat(after.added()).isLessThan(20_000);
    }

    @Test
    void aBlockDeviceComesBackAsASparseImage() throws Exception {
        Path device = Files.write(temp.resolve("device"), Arrays.copyOf(random(1, 70_000), 2_000_000));
        Files.writeString(live.resolve("vm+disk0.zvol"), "of an earlier restore");
        Backup made = archive.make(
                source(Layout.FILES, Map.of("vm/disk0", device)), TestBackups.job(SPEC, GONE), Progress.NONE);

        Path restored = restore(null);

        assertThat(restored.resolve("vm+disk0.zvol")).hasContent("of an earlier restore");
        assertThat(restored.resolve("vm+disk0.zvol+")).hasSameBinaryContentAs(device);
        assertThat(Long.parseLong(shell(restored, "du -k *.zvol+ | cut -f1").strip()))
                .isLessThan(200);
        assertThat(archive.list()).extracting(Archive.Listed::id).containsExactly(made.id());
        assertThat(Tags.needs(repository().snapshots().getLast()))
                .containsExactly(repository().snapshots().getFirst().id());
    }

    @Test
    void theDiskOfAMachineComesBackWholeAndSparse() throws Exception {
        Files.write(live.resolve("system.raw"), random(1, 700_000));
        shell(live, "truncate -s 256M system.raw; echo end >> system.raw; echo keys > nvram");
        driver.snapshot(new SnapshotRequest(
                GUEST,
                1,
                1,
                "a",
                new Incarnation(1, 1),
                () -> Duration.ZERO,
                Pause.NOT_RUNNING,
                Duration.ofHours(1),
                new StoppedMachine()));
        try (ReadableSnapshot source =
                driver.read(GUEST, driver.newest(GUEST).orElseThrow().id())) {
            assertThat(source.images()).hasSize(1);
            archive.make(source, TestBackups.job(SPEC, GONE), Progress.NONE);
        }

        Path restored = restore(null);

        assertThat(shell(restored, "cksum *")).isEqualTo(shell(live, "cksum *"));
        assertThat(Long.parseLong(shell(restored, "du -m system.raw | cut -f1").strip()))
                .isLessThan(20);
        assertThat(entries(archive.open(null), "", true))
                .extracting(Archive.Entry::path)
                .containsExactlyInAnyOrder("system.raw", "nvram");
        assertThat(Files.mismatch(get(archive.open(null), "system.raw"), live.resolve("system.raw")))
                .isEqualTo(-1);
    }
}
