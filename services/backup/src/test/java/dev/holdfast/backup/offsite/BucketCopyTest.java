package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.remote.CopyLimits;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy in a real S3 server with locks. */
@Tag("long")
class BucketCopyTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration BRIEF = Duration.ofSeconds(6);

    @TempDir
    private Path scratch;

    @Test
    void theBucketRefusesToDeleteALockedFileAndDeletesAnUnlockedOne() throws IOException {
        List<String> warnings = new ArrayList<>();

        LockCheck check = LockCheck.of(TestBucket.withLock().place("", HOUR), Instant.now(), warnings::add);

        assertThat(check).isEqualTo(new LockCheck(true, null));
        assertThat(warnings).singleElement().asString().contains("lets its key give a file an earlier time");
    }

    @Test
    void aMistakeInTheSetUpIsNamedWithItsRemedy() throws IOException {
        CopyPlace good = TestBucket.withLock().place("", HOUR);
        Map.of(
                        "made with object lock",
                        TestBucket.withoutLock().place("", HOUR),
                        "Check accessKey and secretKey",
                        new CopyPlace(good.address(), good.region(), good.accessKey(), "test-only-wrong", null, HOUR),
                        "Make the bucket",
                        new CopyPlace(
                                good.address() + "-not", good.region(), good.accessKey(), good.secretKey(), null, HOUR))
                .forEach((remedy, place) -> assertThatThrownBy(() -> LockCheck.of(place, Instant.now(), _ -> {}))
                        .hasMessageContaining(remedy)
                        .hasMessageNotContaining("test-only"));
    }

    @Test
    void aServerIsTrustedOnlyWithItsCertificate() throws IOException {
        String request = "openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=s3 -addext subjectAltName=IP:127.0.0.1"
                + " -keyout private.key -out public.crt";
        assertThat(Command.of(request.split(" "))
                        .with(process -> process.directory(scratch.toFile()))
                        .run()
                        .succeeded())
                .isTrue();
        CopyPlace place = TestBucket.withTls(scratch).place("", HOUR);
        CopyPlace doubting =
                new CopyPlace(place.address(), place.region(), place.accessKey(), place.secretKey(), null, HOUR);

        assertThat(LockCheck.of(place, Instant.now(), _ -> {}).isLocked()).isTrue();
        assertThatThrownBy(() -> LockCheck.of(doubting, Instant.now(), _ -> {}))
                .hasMessageContaining("Check address and certificate");
    }

    @Test
    void theCopyOutlivesAllThatItsKeyCanDoAndTheNextRunNeedsToSendNothing() throws Exception {
        TestBucket bucket = TestBucket.withLock();
        CopyPlace place = bucket.place("/site/one", HOUR);
        CopiedTarget target = new CopiedTarget(scratch);
        Instant now = Instant.now();
        Copying.Result first = target.copy(place, now);
        assertThat(first.troubles()).isEmpty();
        assertThat(first.copy().lockedUntil())
                .isAfter(now.plus(HOUR))
                .isEqualTo(target.noted().lockedUntil());
        assertThat(target.vault.folder().resolve("_copy/config"))
                .content()
                .contains(first.copy().sha256());
        assertThat(Manifests.all(place, _ -> {}))
                .extracting(Manifest.Summary::sha256)
                .containsExactly(first.copy().sha256());
        bucket.rclone(
                "check",
                "--download",
                "--one-way",
                "--exclude=_copy/**",
                target.vault.folder().toString(),
                bucket.remote("/site/one"));
        Instant attack = Instant.now();

        assertThat(bucket.destroy("/site/one")).isZero();

        assertThat(target.fetched(place, attack)).isEqualTo(target.files());
        assertThat(target.warnings).noneMatch(warning -> warning.contains("is not a copy's list of files"));
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(target.files());
        assertThat(target.warnings).anyMatch(warning -> warning.contains("is not a copy's list of files"));

        FileTree.delete(target.state());
        Copying.Result again = target.copy(place);
        assertThat(again.troubles()).isEmpty();
        assertThat(again.sentBytes())
                .as("only the manifest")
                .isLessThan(200L * again.copy().files());
        assertThat(target.warnings.getLast()).contains("somebody has tried to delete");
    }

    @Test
    void whenTheFirstLocksHaveEndedOnlyACopyWhoseLocksWereExtendedIsLeft() throws Exception {
        TestBucket bucket = TestBucket.withLock();
        CopiedTarget target = new CopiedTarget(scratch);
        Map<String, String> first = target.files();
        assertThat(target.copy(bucket.place("/neglected", BRIEF)).troubles()).isEmpty();
        assertThat(target.copy(bucket.place("/emptied", BRIEF)).troubles()).isEmpty();
        Instant lock = target.copy(bucket.place("/extended", BRIEF)).copy().lockedUntil();
        target.backUp("db");
        Map<String, String> second = target.files();
        assertThat(target.copy(bucket.place("/extended", HOUR)).troubles()).isEmpty();
        for (Path each : FileTree.children(target.vault.folder())) {
            FileTree.delete(each);
        }
        assertThat(target.copy(bucket.place("/emptied", HOUR)).troubles())
                .singleElement()
                .asString()
                .contains("holds no backups");
        TestBucket.awaitEnd(lock);
        Instant attack = Instant.now();

        assertThat(bucket.destroy("/extended")).isZero();
        assertThat(bucket.destroy("/emptied")).isZero();
        assertThat(bucket.destroy("/neglected")).isEqualTo(first.size() + 1);

        assertThat(target.fetched(bucket.place("/extended", HOUR), attack)).isEqualTo(second);
        assertThat(target.fetched(bucket.place("/emptied", HOUR), attack)).isEqualTo(first);
        assertThatThrownBy(() -> target.fetched(bucket.place("/neglected", HOUR), attack))
                .hasMessageContaining("has no copy from before");
    }

    @Test
    void whatWasThinnedLeavesTheBucketWhenItsLockHasEnded() throws Exception {
        TestBucket bucket = TestBucket.withLock();
        CopyPlace place = bucket.place("", BRIEF);
        CopiedTarget target = new CopiedTarget(scratch);
        String thinned = target.backUp("db");
        target.copy(place);
        target.backUp("db");
        target.forget("db", thinned);
        Instant now = Instant.now();
        assertThat(target.copy(place, now).removed()).isZero();
        TestBucket.awaitEnd(now.plus(BRIEF).plus(BRIEF.dividedBy(3)).plusSeconds(1));

        Copying.Result last = target.copy(place);

        assertThat(last.troubles()).isEmpty();
        try (Bucket store = new Bucket(place)) {
            assertThat(TestBucket.versions(store).keySet().stream().filter(Layout::isOfRepository))
                    .containsExactlyInAnyOrderElementsOf(target.files().keySet());
        }
        assertThat(Manifests.all(place, target.warnings::add)).hasSize(2);
        assertThat(target.fetched(place, Instant.MAX)).isEqualTo(target.files());
    }

    @Test
    void aListOfSeveralPagesIsWholeAndLeavesOutWhatIsNotOurs() throws IOException {
        TestBucket bucket = TestBucket.withLock();
        List<String> paths = IntStream.range(0, 1_100)
                .mapToObj(i -> "db/index/%064x".formatted(i / 3))
                .toList();
        try (Bucket store = new Bucket(bucket.place("", HOUR))) {
            List<String> versions = Parallel.map(paths, path -> store.put(path, Content.of("x"), null));
            store.put("db/a letter\u0001%", Content.of("x"), null);

            assertThat(TestBucket.versions(store).values().stream()
                            .flatMap(List::stream)
                            .map(CopyStore.Stored::version))
                    .containsExactlyInAnyOrderElementsOf(versions);
        }
    }

    @Test
    void junkInTheBucketStopsNeitherTheLocksNorTheNextCopyNorAFetch() throws Exception {
        TestBucket bucket = TestBucket.withLock();
        CopyPlace place = bucket.place("", HOUR).with(limits(30, 1 << 30));
        CopiedTarget target = new CopiedTarget(scratch);
        Instant start = Instant.now();
        Manifest.Summary first = target.copy(place, start).copy();
        Map<String, String> files = target.files();
        try (Bucket store = new Bucket(place)) {
            List<CopyStore.Stored> sent = TestBucket.versions(store).values().stream()
                    .flatMap(List::stream)
                    .filter(stored -> !stored.path().startsWith(Layout.CHECKS))
                    .toList();
            for (int i = 0; i < 70; i++) {
                store.put("db/index/%064x".formatted(i), Content.of(""), null);
                store.put(Layout.named(Layout.MANIFESTS, start.plusSeconds(i + 1)), Content.of("junk"), null);
            }
            String data =
                    target.vault.folder().relativize(target.first("db/data/")).toString();
            Content sameSize = Content.of("x".repeat((int) Files.size(target.first("db/data/"))));
            store.putBackdated(data, sameSize, start.minus(HOUR));

            assertThat(target.fetched(place, Instant.MAX)).isEqualTo(files);
            assertThat(target.warnings).hasSizeLessThan(15);

            Copying.Result next =
                    target.copy(bucket.place("", HOUR.multipliedBy(5)).with(place.limits()));

            assertThat(next.troubles()).singleElement().asString().contains("more files than fit in memory");
            assertThat(next.copy().files()).isEqualTo(first.files());
            for (CopyStore.Stored each : sent) {
                assertThat(store.isLocked(each.path(), each.version(), start.plus(HOUR.multipliedBy(5))))
                        .as(each.path())
                        .isTrue();
            }
        }
    }

    @Test
    void junkAtTheTargetIsNotSentAndStopsNoOtherGuest() throws Exception {
        CopyPlace place = TestBucket.withLock().place("", HOUR).with(limits(40, 100_000));
        CopiedTarget target = new CopiedTarget(scratch);
        Path served = target.vault.folder();
        target.copy(place);
        Files.createDirectory(served.resolve(Fetching.INCOMPLETE));
        for (String name : List.of("a-fake", "a-flood")) {
            Files.createDirectories(served.resolve(name + "/index"));
            Files.writeString(served.resolve(name + "/config"), "junk");
        }
        for (int i = 0; i < 50; i++) {
            Files.writeString(served.resolve("a-flood/index/%064x".formatted(i)), "");
        }
        String large = "x".repeat(200_000);
        String sum = Content.of(large).sha256();
        String pack = "db/data/" + sum.substring(0, 2) + "/" + sum;
        Files.createDirectories(served.resolve(pack).getParent());
        Files.writeString(served.resolve(pack), large);
        String newer = target.backUp("web");

        assertThat(target.copy(place).troubles())
                .satisfiesExactly(
                        trouble ->
                                assertThat(trouble).startsWith("db has grown").contains("--accept-growth"),
                        trouble ->
                                assertThat(trouble).startsWith("a-fake fails").contains("is not copied"),
                        trouble -> assertThat(trouble).startsWith("a-flood has more than"));

        try (Bucket store = new Bucket(place)) {
            assertThat(TestBucket.versions(store).keySet())
                    .doesNotContain(pack)
                    .noneMatch(path -> path.startsWith("a-"));
        }
        assertThat(target.fetched(place, Instant.MAX)).containsKeys("web/snapshots/" + newer, "db/config");
        target.copy(place.with(place.limits().withAnyGrowth()));
        assertThat(target.fetched(place, Instant.MAX)).containsKey(pack);

        Files.delete(served.resolve(Fetching.INCOMPLETE));
        Files.writeString(served.resolve(Fetching.INCOMPLETE), "");
        assertThat(target.copy(place).troubles()).singleElement().asString().contains("Finish the fetch first");
    }

    private static CopyLimits limits(int files, long growthBytes) {
        return new CopyLimits(files, growthBytes, Duration.ZERO);
    }
}
