package dev.holdfast.backup.thin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.backup.restic.ResticSnapshot;
import dev.holdfast.backup.thin.Thinned.Outcome;
import dev.holdfast.backup.thin.Thinned.Snapshot;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With real restic. Backups come through the append-only server, and then their times of arrival are set back. */
@Tag("long")
class ThinningTest {

    private static final BackupKeep NOTHING = BackupKeep.builder()
            .set(BackupKeep::daily, Duration.ZERO)
            .set(BackupKeep::weekly, Duration.ZERO)
            .set(BackupKeep::monthly, Duration.ZERO)
            .build();
    private static final BackupKeep THIRTY_YEARS_OF_DAYS = BackupKeep.builder()
            .set(BackupKeep::daily, Duration.ofDays(30 * 365))
            .set(BackupKeep::weekly, Duration.ZERO)
            .set(BackupKeep::monthly, Duration.ZERO)
            .build();
    private static final int DATA_BYTES = 300_000;

    private final TestTarget target = TestTarget.create();
    private final Map<String, Verdict> log = new HashMap<>();
    private final Random random = new Random(1);
    private Path served = target.folder();
    private Duration patience = Duration.ZERO;
    private Consumer<String> progress = _ -> {};

    @TempDir
    private Path place;

    @Test
    void theGoodBackupsOutliveFalseOnesThatCameAMinuteLater() throws Exception {
        String zvol = add("2024-03-01T02:00:00Z", null, "--tag=holdfast-device");
        String surplus = add(
                "2024-03-01T02:00:00Z", Verdict.NOT_PROVEN, "--tag=holdfast", "--tag=needs=" + zvol.substring(0, 8));
        String proven = add("2024-03-01T03:00:00Z", Verdict.PROVEN);
        byte[] provenData = Files.readAllBytes(place.resolve("files/data"));
        String forged = add("2024-03-01T03:01:00Z", null, "--time=2024-03-01 01:00:00", "--tag=needs=" + proven);
        String newest = add("2024-03-02T02:00:00Z", Verdict.NOT_PROVEN);

        Thinned checked = thin(THIRTY_YEARS_OF_DAYS, true, Set.of(), Set.of());
        assertThat(checked.removed()).extracting(Snapshot::id).containsExactly(surplus);
        assertThat(new RepositoryFolder(served.resolve("db")).snapshots()).hasSize(5);

        Thinned thinned = thin(THIRTY_YEARS_OF_DAYS);
        assertThat(thinned.removed()).extracting(Snapshot::id).containsExactly(surplus);
        assertThat(thinned.unknown()).extracting(Snapshot::id).containsExactly(forged);
        assertThat(thinned.freed()).isGreaterThan(2 * DATA_BYTES);
        assertThat(repository().snapshots())
                .extracting(ResticSnapshot::id)
                .containsExactlyInAnyOrder(proven, forged, newest);
        ByteArrayOutputStream restored = new ByteArrayOutputStream();
        repository().dump(proven, "/data", restored);
        assertThat(restored.toByteArray()).isEqualTo(provenData);
    }

    @Test
    void theLastBackupOfARemovedGuestAndTheLastCompleteOneStay() throws Exception {
        String ofRemoved = add("2023-03-01T02:00:00Z", Verdict.NOT_PROVEN);
        String complete = add("2024-03-01T02:00:00Z", Verdict.NOT_PROVEN);
        String surplus = add("2024-03-02T02:00:00Z", Verdict.PROVEN);
        String newest = add("2024-03-03T02:00:00Z", Verdict.PROVEN);
        Known known = new Known(
                NOTHING,
                log,
                Map.of(),
                Set.of(),
                Set.of(surplus, newest),
                List.of(new Known.Removed(NOTHING, Set.of(ofRemoved))));

        thinning(false, Set.of(), Set.of()).run(Map.of("db", known));

        assertThat(repository().snapshots())
                .extracting(ResticSnapshot::id)
                .containsExactlyInAnyOrder(ofRemoved, complete, newest);
    }

    @Test
    void aClientCannotChangeATimeOfArrival() throws Exception {
        String id = add("2024-03-01T02:00:00Z", Verdict.PROVEN);
        Path file = served.resolve("db/snapshots/" + id);

        assertThat(send("POST", "db/snapshots/" + id, Files.readAllBytes(file))).isEqualTo(403);
        assertThat(send("DELETE", "db/snapshots/" + id, new byte[0])).isEqualTo(403);

        assertThat(Files.getLastModifiedTime(file).toInstant()).isEqualTo("2024-03-01T02:00:00Z");
    }

    @Test
    void unknownSnapshotsGoOnlyWhenAskedAndThoseOfTheLastDayNever() throws Exception {
        String good = add("2024-03-01T02:00:00Z", Verdict.PROVEN);
        add("2024-03-01T02:01:00Z", null);
        String notYetFiled = add(Instant.now().toString(), null);
        assertThat(send("POST", "db/snapshots/" + "0".repeat(64), new byte[99])).isEqualTo(200);
        arrived("snapshots/" + "0".repeat(64), Instant.EPOCH);

        Thinned thinned = thin(NOTHING, false, Set.of(), Set.of("db"));

        assertThat(thinned.outcome()).as(thinned.reason()).isEqualTo(Outcome.THINNED);
        assertThat(repository().snapshots())
                .extracting(ResticSnapshot::id)
                .containsExactlyInAnyOrder(good, notYetFiled);
    }

    @Test
    void aShorterKeepIsRefusedUntilItIsAccepted() throws Exception {
        add("2024-03-01T02:00:00Z", Verdict.NOT_PROVEN);
        add("2024-03-02T02:00:00Z", Verdict.NOT_PROVEN);
        assertThat(thin(THIRTY_YEARS_OF_DAYS).kept()).hasSize(2);

        Thinned refused = thin(NOTHING);
        assertThat(refused.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(refused.reason()).contains("daily: 262800h", "--accept-shorter-keep db");
        assertThat(thin(NOTHING, true, Set.of("db"), Set.of()).removed()).hasSize(1);
        assertThat(thin(NOTHING).outcome()).as("a check accepts nothing").isEqualTo(Outcome.REFUSED);

        assertThat(thin(NOTHING, false, Set.of("db"), Set.of()).removed()).hasSize(1);
        assertThat(thin(NOTHING, true, Set.of(), Set.of()).outcome()).isEqualTo(Outcome.CHECKED);
    }

    @Test
    void aRunningBackupIsRespectedAndTheLockOfAKilledOneExpires() throws Exception {
        add("2024-03-01T02:00:00Z", Verdict.NOT_PROVEN);
        add("2024-03-02T02:00:00Z", Verdict.NOT_PROVEN);
        Path locks = served.resolve("db/locks");
        Path copy = place.resolve("lock");
        List<String> names = new ArrayList<>();
        assertThatThrownBy(() -> repository()
                        .backupStream(
                                "disk",
                                List.of(),
                                1 << 20,
                                stream -> {
                                    // More than a pipe holds: restic reads, so it has its lock.
                                    stream.write(new byte[1 << 19]);
                                    try (Stream<Path> held = Files.list(locks)) {
                                        names.add(held.findFirst()
                                                .orElseThrow()
                                                .getFileName()
                                                .toString());
                                    }
                                    Files.copy(locks.resolve(names.getFirst()), copy);
                                    names.add(outcomeOfThinning().name());
                                    throw new IOException("the node is off");
                                },
                                Progress.NONE))
                .hasMessageContaining("the node is off");
        assertThat(names.getLast()).isEqualTo("BUSY");

        // restic removes this lock no more than one of another host: under another name it cannot read it.
        String foreign = "locks/" + "1".repeat(64);
        Files.copy(copy, served.resolve("db").resolve(foreign));
        patience = Duration.ofMinutes(1);
        List<String> waits = new ArrayList<>();
        progress = text -> {
            if (text.contains("Waiting")) {
                waits.add(text);
                arrived(foreign, Instant.now().minus(Duration.ofMinutes(31)));
            }
        };

        assertThat(thin(NOTHING).removed()).hasSize(1);
        assertThat(waits).hasSize(1);
        assertThat(locks).isEmptyDirectory();
    }

    @Test
    void aDamagedRepositoryStopsNoOtherAndAnUnknownGuestIsLeftAlone() throws Exception {
        add("2024-03-01T02:00:00Z", Verdict.NOT_PROVEN);
        String newest = add("2024-03-02T02:00:00Z", Verdict.NOT_PROVEN);
        for (String guest : List.of("broken", "stranger")) {
            target.seed(guest);
            Files.writeString(served.resolve(guest + "/snapshots/" + newest), "no snapshot");
        }
        Known known = new Known(NOTHING, log);

        List<Thinned> results = thinning(false, Set.of(), Set.of("stranger")).run(Map.of("broken", known, "db", known));

        assertThat(results)
                .extracting(Thinned::outcome)
                .containsExactly(Outcome.FAILED, Outcome.THINNED, Outcome.LEFT_ALONE);
        assertThat(results).extracting(it -> it.removed().size()).containsExactly(0, 1, 0);
        assertThat(served.resolve("_space/config"))
                .content()
                .startsWith("{\"free\":")
                .hasSize(128);
    }

    @Test
    void aFullDiskIsThinnedAndWhatRootWroteBelongsToTheServersUser() throws Exception {
        Path disk = Files.createDirectory(place.resolve("disk"));
        assumeTrue(shell("mount -t tmpfs -o size=4m tmpfs " + disk) == 0, "only root can mount a small disk");
        try {
            add("2024-03-01T02:00:00Z", Verdict.NOT_PROVEN);
            add("2024-03-02T02:00:00Z", Verdict.NOT_PROVEN);
            assertThat(shell("cp -a " + served.resolve("db") + " " + disk + " && chown -R 65534:65534 " + disk))
                    .isZero();
            served = disk;
            thinning(false, Set.of(), Set.of()).run(Map.of());
            assertThat(shell("cat /dev/zero > " + disk.resolve("_filler"))).isNotZero();
            Space.note(disk, Instant.EPOCH);
            assertThat(disk.resolve("_space/config")).content().startsWith("{\"free\":0,");

            Thinned thinned = thin(NOTHING);

            assertThat(thinned.freed()).as(thinned.reason()).isGreaterThan(DATA_BYTES);
            assertThat(disk.resolve("_space/reserve")).isNotEmptyFile();
            assertThat(shell("test -z \"$(find " + disk + " ! -uid 65534 ! -name _filler)\""))
                    .isZero();
        } finally {
            shell("umount " + disk);
        }
    }

    /** Backs up new data. The log does not know a snapshot without a verdict. */
    private String add(String arrival, Verdict verdict, String... flags) throws Exception {
        if (!Files.exists(served.resolve("db"))) {
            target.seed("db");
        }
        byte[] data = new byte[DATA_BYTES];
        random.nextBytes(data);
        Path files = Files.createDirectories(place.resolve("files"));
        Files.write(files.resolve("data"), data);
        List<String> arguments =
                Stream.concat(Stream.of(flags), Stream.of("--force", ".")).toList();
        String id = repository().backup(files, arguments, Progress.NONE).id();
        arrived("snapshots/" + id, Instant.parse(arrival));
        if (verdict != null) {
            log.put(id, verdict);
        }
        return id;
    }

    private void arrived(String file, Instant at) {
        assertThat(served.resolve("db").resolve(file).toFile().setLastModified(at.toEpochMilli()))
                .isTrue();
    }

    private Repository repository() {
        return new Repository(target.target(), "db", place.resolve("work"));
    }

    private Outcome outcomeOfThinning() throws IOException {
        try {
            return thin(NOTHING).outcome();
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
    }

    private Thinned thin(BackupKeep keep) throws IOException, InterruptedException {
        return thin(keep, false, Set.of(), Set.of());
    }

    private Thinned thin(BackupKeep keep, boolean check, Set<String> shorter, Set<String> unknown)
            throws IOException, InterruptedException {
        return thinning(check, shorter, unknown)
                .run(Map.of("db", new Known(keep, log)))
                .getFirst();
    }

    private Thinning thinning(boolean check, Set<String> shorter, Set<String> unknown) {
        Thinning.Settings settings = new Thinning.Settings(
                served, TestTarget.PASSWORD, place.resolve("state"), check, shorter, unknown, patience, 1 << 20);
        return new Thinning(settings, Clock.systemUTC(), progress);
    }

    /** With a node's login. */
    private int send(String method, String path, byte[] body) throws IOException, InterruptedException {
        URI address = URI.create(target.target().address().substring("rest:".length()));
        String login = Base64.getEncoder().encodeToString(address.getUserInfo().getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + address.getPort() + address.getPath() + "/" + path))
                .header("Authorization", "Basic " + login)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private static int shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
