package dev.holdfast.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With real restic and a real append-only server. */
@Tag("long")
@Timeout(120)
class RepositoryTest {

    private static final RunOptions NO_RETRIES =
            RunOptions.NODE.withLimits(Duration.ofMinutes(1), Duration.ZERO, Duration.ofSeconds(20));

    @TempDir
    private Path temp;

    private TestTarget vault;
    private Repository repository;
    private Path source;
    private final byte[] data = new byte[300_000];

    @BeforeEach
    void anEmptyRepository() throws IOException {
        vault = TestTarget.create();
        vault.seed("db");
        repository = at(vault.target());
        source = Files.createDirectory(temp.resolve("source"));
        new Random(1).nextBytes(data);
        Files.write(source.resolve("data"), data);
    }

    @Test
    void filesComeBackAndTheSummarySaysWhatTheRepositoryGrewBy() throws Exception {
        Files.writeString(source.resolve("text"), "0123456789".repeat(100_000));
        List<Long> shown = new CopyOnWriteArrayList<>();

        Repository.Summary made = repository.backup(
                source, List.of("--host", "db", "--tag", "one", "."), (_, done, _) -> shown.add(done));
        repository.restore(made.id(), temp.resolve("back"), List.of(), made.bytes(), Progress.NONE);

        assertThat(temp.resolve("back/data")).hasBinaryContent(data);
        assertThat(List.of(made.files(), made.bytes(), shown.getLast())).containsExactly(2L, 1_300_000L, 1_300_000L);
        assertThat(made.added()).isBetween(300_000L, 310_000L);
        assertThat(repository.snapshots()).singleElement().satisfies(snapshot -> {
            assertThat(snapshot.id()).hasSize(64).isEqualTo(made.id());
            assertThat(snapshot.host()).isEqualTo("db");
            assertThat(snapshot.tags()).containsExactly("one");
        });
        assertThat(temp.resolve("work").toFile().list()).containsExactly("cache");
    }

    @Test
    void aStreamComesBackUnderAnUploadLimit() throws Exception {
        Repository limited = at(new Target("vault", vault.target().address(), TestTarget.PASSWORD, null, 20 << 20));
        String id = limited.backupStream("disk", List.of(), data.length, out -> out.write(data), Progress.NONE)
                .id();

        ByteArrayOutputStream back = new ByteArrayOutputStream();
        repository.dump(id, "/disk", back);

        assertThat(back.toByteArray()).isEqualTo(data);
    }

    @Test
    void aStreamThatIsCutFailsAndLeavesNeitherSnapshotNorLock() {
        Repository.Writer breaks = out -> {
            try (out) {
                out.write(data);
            }
            throw new IOException("zfs send ended with 1");
        };

        assertFails(
                () -> repository.backupStream("disk", List.of(), data.length, breaks, Progress.NONE),
                Kind.SOURCE,
                "zfs send ended");
        assertFails(
                () -> repository.backupStream(
                        "disk", List.of(), data.length + 1, out -> out.write(data), Progress.NONE),
                Kind.SOURCE,
                "300000 bytes instead of 300001");

        assertThat(files("snapshots")).isEmpty();
        assertThat(files("locks")).isEmpty();
    }

    @Test
    void aMissingPathFailsThoughResticEndsWell() {
        assertFails(() -> repository.backup(source, List.of("data", "gone"), Progress.NONE), Kind.SOURCE, "gone");
        assertFails(() -> repository.backup(source.resolve("gone"), List.of("."), Progress.NONE), Kind.SOURCE, "gone");
    }

    @Test
    void aNodeCannotDeleteABackup() throws Exception {
        String id = backUp();

        BackupException refused =
                catchThrowableOfType(BackupException.class, () -> repository.run(List.of("forget", id), _ -> {}));

        assertThat(refused).hasMessageContaining("does not let this login delete");
        assertThat(repository.snapshots()).extracting(ResticSnapshot::id).containsExactly(id);
        at(vault.fullRights()).run(List.of("forget", id), _ -> {});
        assertThat(repository.snapshots()).isEmpty();
    }

    @Test
    void aTargetThatCannotStoreIsReportedAsFull() throws IOException {
        for (int folder = 0; folder < 256; folder++) {
            Files.createFile(vault.folder().resolve("db/data/%02x".formatted(folder)));
        }

        assertFails(this::backUp, Kind.FULL, "make room");
    }

    @Test
    void aTargetThatRefusesOrNeverAnswersIsReported() throws IOException {
        Target mute;
        try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String address = vault.target().address().replaceFirst(":\\d+/", ":" + socket.getLocalPort() + "/");
            mute = new Target("vault", address, TestTarget.PASSWORD, null, 0);
            RunOptions brief = NO_RETRIES.withLimits(Duration.ofMillis(400), Duration.ZERO, Duration.ofMillis(400));
            Repository silent = new Repository(mute.with(brief), "db", temp.resolve("work"));

            assertFails(silent::snapshots, Kind.UNREACHABLE, "did not answer for 400 ms");
            assertFails(
                    () -> silent.backup(source, List.of("."), Progress.NONE),
                    Kind.UNREACHABLE,
                    "did not answer for 400 ms");
        }
        assertFails(at(mute)::snapshots, Kind.UNREACHABLE, "refuses connections");
        assertFails(
                () -> at(mute).backup(source, List.of("."), Progress.NONE), Kind.UNREACHABLE, "refuses connections");
    }

    @Test
    void aWrongPasswordAWrongLoginAndAMissingRepositoryEachHaveTheirSentence() {
        String address = vault.target().address();
        Repository missing = new Repository(vault.target().with(NO_RETRIES), "web", temp.resolve("work"));

        assertFails(
                at(new Target("vault", address, "password", null, 0))::snapshots,
                Kind.WRONG_PASSWORD,
                "backup target set");
        assertFails(
                at(new Target("vault", address.replace("node:", "x:"), "other", null, 0))::snapshots,
                Kind.UNREACHABLE,
                "the login");
        assertFails(
                () -> missing.backup(source, List.of("."), Progress.NONE),
                Kind.NO_REPOSITORY,
                "backup target renew vault web");
        assertFails(
                new Repository(vault.fullRights(), "web", temp.resolve("work"))::snapshots,
                Kind.NO_REPOSITORY,
                "is mounted");

        assertThat(vault.folder().resolve("web")).doesNotExist();
    }

    @Test
    void damageIsFoundAlsoByTheNodeThatHasTheBackupInItsCache() throws Exception {
        String id = backUp();
        Path trees = files("data").stream()
                .min(Comparator.comparingLong(file -> file.toFile().length()))
                .orElseThrow();

        Files.write(trees, new byte[(int) Files.size(trees)]);
        assertFails(
                () -> repository.restore(id, temp.resolve("back"), List.of(), 0, Progress.NONE),
                Kind.DAMAGED,
                "older backup");

        Files.delete(trees);
        assertFails(() -> repository.dump(id, "/data", OutputStream.nullOutputStream()), Kind.DAMAGED, "older backup");
        assertFails(
                () -> repository.dump("0".repeat(64), "/data", OutputStream.nullOutputStream()),
                Kind.DAMAGED,
                "thinned out");
    }

    @Test
    void theLockOfAKilledBackupHoldsUpNeitherBackupNorCheckNorThinning() throws Exception {
        Repository full = at(vault.fullRights());
        Map<Path, byte[]> locks = new HashMap<>();
        CountDownLatch locked = new CountDownLatch(1);
        FutureTask<Repository.Summary> running = new FutureTask<>(() -> repository.backupStream(
                "disk",
                List.of(),
                Long.MAX_VALUE,
                out -> {
                    out.write(data);
                    locked.countDown();
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                },
                Progress.NONE));
        Thread thread = Thread.ofVirtual().start(running);
        locked.await();
        for (Path lock : files("locks")) {
            locks.put(lock, Files.readAllBytes(lock));
        }

        // While its process lives, the lock is as fresh as one from another host.
        String id = backUp();
        full.run(List.of("check"), _ -> {});
        assertFails(() -> full.run(List.of("forget", id), _ -> {}), Kind.OTHER, "locked");

        thread.interrupt();
        assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
        while (temp.resolve("work").toFile().list().length > 1) {
            Thread.sleep(20);
        }
        assertThat(files("locks")).isEmpty();

        assertThat(locks).hasSize(1);
        for (Map.Entry<Path, byte[]> lock : locks.entrySet()) {
            Files.write(lock.getKey(), lock.getValue());
        }
        full.run(List.of("forget", id), _ -> {});
        assertThat(files("snapshots")).isEmpty();
    }

    private String backUp() throws BackupException, InterruptedException {
        return repository.backup(source, List.of("."), Progress.NONE).id();
    }

    private Repository at(Target target) {
        return new Repository(target.with(NO_RETRIES), "db", temp.resolve("work"));
    }

    private List<Path> files(String type) {
        try (Stream<Path> all = Files.walk(vault.folder().resolve("db").resolve(type))) {
            return all.filter(Files::isRegularFile).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void assertFails(ThrowingCallable work, Kind kind, String words) {
        BackupException failure = catchThrowableOfType(BackupException.class, work);
        assertThat(failure).hasMessageContaining(words).hasMessageNotContaining("test-only");
        assertThat(failure.kind()).as(failure.getMessage()).isEqualTo(kind);
    }
}
