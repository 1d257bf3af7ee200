package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A target, and a guest with a directory volume. */
abstract class ArchiveFixture {

    static final String GUEST = "db";
    /** No backup has this id. With a parent, the catalogue is not asked. */
    static final String GONE = "0".repeat(64);

    static final GuestSpec SPEC = ((GuestSpecReading.Accepted) GuestSpecFile.parse(
                    "guest.yaml",
                    "name: db\nport: 5432\nprobe: {kind: tcp}\ncommand: [serve]\nenvironment: {KEY: 'a: b'}\n"))
            .spec();

    @TempDir
    Path temp;

    TestTarget vault;
    Archive archive;
    VolumeDriver driver;
    Path live;
    private long sequence;

    @BeforeEach
    void aTargetAndAVolume() throws IOException {
        vault = TestTarget.create();
        vault.seed(GUEST);
        archive = another();
        driver = DirectoryDriver.open(temp.resolve("volumes"));
        driver.create(GUEST);
        live = driver.livePath(GUEST);
    }

    /** One that remembers nothing. */
    Archive another() {
        return new Archive(vault.target(), GUEST, temp.resolve("work"));
    }

    Repository repository() {
        return new Repository(vault.target(), GUEST, temp.resolve("work"));
    }

    String snapshot() {
        return TestBackups.snapshot(driver, GUEST, ++sequence);
    }

    /** Live as it is now; as plain files it is read where it lies. */
    ReadableSnapshot source(Layout layout, Map<String, Path> devices) throws IOException {
        ReadableSnapshot stored = driver.read(GUEST, snapshot());
        return layout == Layout.PARTS ? stored : new Plain(stored.snapshot(), layout, live, devices);
    }

    Backup backUp(Layout layout, String parent) throws Exception {
        try (ReadableSnapshot source = source(layout, Map.of())) {
            return archive.make(source, TestBackups.job(SPEC, parent), Progress.NONE);
        }
    }

    Path restore(String id) throws Exception {
        Path folder = Files.createTempDirectory(temp, "restored");
        archive.restore(archive.open(id), folder, Progress.NONE);
        return folder;
    }

    static byte[] random(int seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    /** Runs a script in that folder; each character of its output is one byte. */
    static String shell(Path folder, String script) throws Exception {
        Process process = new ProcessBuilder("bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static void assertFails(Kind kind, String words, ThrowingCallable work) {
        assertThatThrownBy(work)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        BackupException.class,
                        failure -> assertThat(failure.kind())
                                .as(failure.getMessage())
                                .isEqualTo(kind));
    }

    private record Plain(StoredSnapshot snapshot, Layout layout, Path folder, Map<String, Path> devices)
            implements ReadableSnapshot {
        @Override
        public void close() {}
    }
}
