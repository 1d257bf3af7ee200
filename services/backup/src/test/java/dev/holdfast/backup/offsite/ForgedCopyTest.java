package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies with an earlier time, on a real MinIO. */
@NullMarked
class ForgedCopyTest {

    private static final Instant THEN = Instant.now().minus(Duration.ofDays(3)).truncatedTo(ChronoUnit.SECONDS);
    private static final Instant ATTACK = THEN.plus(Duration.ofDays(1));

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @TempDir
    private Path scratch;

    @Test
    void aForgedCopyWithAnEarlierTimeIsFetchedOnlyWithAWarningAndNeverByTheTrueChecksum() throws IOException {
        CopyPlace place = TestBucket.withLock().place("", Duration.ofHours(1));
        String real = put(place, "real", THEN, THEN);
        String forged = put(place, "fake", THEN.plusSeconds(60), THEN.plusSeconds(60));

        assertThat(fetch(place, null)).hasContent("fake");
        assertThat(warnings).singleElement().asString().contains("chosen by its time", forged);

        warnings.clear();
        assertThat(fetch(place, real)).hasContent("real");
        assertThat(warnings).isEmpty();
        assertThatThrownBy(() -> fetch(place, "0".repeat(64))).hasMessageContaining("has no copy with the SHA-256");
    }

    @Test
    @Tag("long")
    void twoCopiesWithOneNameOrTimeAreReported() throws IOException {
        CopyPlace place = TestBucket.withLock().place("", Duration.ofHours(1));
        String real = put(place, "real", THEN, THEN);
        String sameName = put(place, "fake", THEN, THEN.plusSeconds(1));
        String sameTime = put(place, "sham", THEN.plusSeconds(1), THEN);

        assertThat(Manifests.all(place, warnings::add))
                .extracting(Manifest.Summary::sha256)
                .containsExactly(real, sameTime, sameName);
        assertThat(String.join(" ", warnings)).contains("two copies have the name", "two copies have the time");

        warnings.clear();
        fetch(place, null);
        assertThat(warnings.getFirst()).contains("2 copies have the name or the time of this one");
    }

    @Test
    @Tag("long")
    void aVersionIsReusedOnlyIfItHasTheContent() throws IOException {
        CopyPlace place = TestBucket.withLock().place("", Duration.ofHours(1));
        Content real = Content.of("real");
        RepositoryFile file = new RepositoryFile("db/config", real.size(), 0, real.sha256());
        CopyState none = new CopyState(0, null, List.of(), Map.of());
        try (Bucket bucket = new Bucket(place)) {
            String planted = bucket.putBackdated(file.path(), Content.of("fake"), THEN);
            Sender sender = new Sender(bucket, Instant.now(), place.keep());

            String sent = sender.send(file, real, ObjectVersions.list(bucket, none, 10))
                    .version();

            assertThat(sent).isNotEqualTo(planted);
            assertThat(sender.send(file, real, ObjectVersions.list(bucket, none, 10))
                            .version())
                    .isEqualTo(sent);
        }
    }

    /** Stores a copy of one file, and returns its SHA-256. */
    private static String put(CopyPlace place, String config, Instant name, Instant listedAt) throws IOException {
        Content content = Content.of(config);
        List<RepositoryFile> files = List.of(new RepositoryFile("db/config", content.size(), 0, content.sha256()));
        Content manifest = Manifest.text(Manifest.summary(files, name, null), files);
        try (Bucket bucket = new Bucket(place)) {
            bucket.put("db/config", content, null);
            bucket.putBackdated(Layout.named(Layout.MANIFESTS, name), manifest, listedAt);
        }
        return manifest.sha256();
    }

    private Path fetch(CopyPlace place, @Nullable String sha256) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "fetched");
        new Fetching(place, folder, Progress.NONE, warnings::add).run(ATTACK, sha256);
        return folder.resolve("db/config");
    }
}
