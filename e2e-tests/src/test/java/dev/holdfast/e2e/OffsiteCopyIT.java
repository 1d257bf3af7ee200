package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.offsite.TestBucket;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.view.backup.BackupText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An intruder has the key to the bucket, and cluster and target are lost. */
@Tag("release")
class OffsiteCopyIT {

    private static final String DATABASE = "patients";
    private static final String FILES = "files";
    private static final List<String> GUESTS = List.of(DATABASE, FILES);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path scratch;

    private final TestTarget vault = TestTarget.create();
    private TestCluster cluster;

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void allGuestsComeBackOnANewClusterAlsoAfterTheFirstLocksHaveEnded() throws Exception {
        TestBucket bucket = TestBucket.withLock();
        Path vaultFile = vault.writeFile(scratch.resolve("vault.yaml"));
        Path brief = bucket.writeFile(scratch.resolve("brief.yaml"), "/aged", "10s");
        Path aged = bucket.writeFile(scratch.resolve("aged.yaml"), "/aged", "1d");
        Path fresh = bucket.writeFile(scratch.resolve("fresh.yaml"), "/fresh", "1d");
        backUpTwoGuests(vaultFile);
        assertThat(cluster.holdfast(0, "backup", "copy", "check", "--copy", aged.toString()))
                .contains("refuses to delete a locked file");

        Instant firstLock =
                Instant.parse(copy(brief, vaultFile).get("lockedUntil").asText());
        Instant extended =
                Instant.parse(copy(aged, vaultFile).get("lockedUntil").asText());
        Files.writeString(live(FILES).resolve("letter"), "the last letter");
        Files.writeString(live(DATABASE).resolve("letter"), "the last record");
        Map<String, String> backups = new HashMap<>();
        GUESTS.forEach(guest -> backups.put(
                guest,
                cluster.json(0, "backup", "now", guest).getLast().get("id").asText()));
        assertThat(cluster.holdfast("status").text().replaceAll("\\s+", " "))
                .containsPattern("Off-site copy: \\d+ \\w+ old, locked until " + BackupText.time(extended));
        copy(aged, vaultFile);
        copy(fresh, vaultFile);
        TestBucket.awaitEnd(firstLock);

        String attack = Instant.now().toString();
        assertThat(bucket.destroy("/aged")).isZero();
        assertThat(bucket.destroy("/fresh")).isZero();
        cluster.keepFromOthers();
        cluster.close();
        cluster = null;
        FileTree.delete(vault.folder());

        cluster = TestCluster.withoutGuests(DATABASE);
        cluster.keepFromOthers();
        assertThat(cluster.holdfast(0, "backup", "copy", "list", "--copy", aged.toString()))
                .contains("LOCKED UNTIL");
        Path fromAged = fetch(aged, attack);
        Command.run(
                0,
                scratch,
                List.of("diff", "-r", fromAged.toString(), fetch(fresh, attack).toString()));
        Path fetched = Files.writeString(
                scratch.resolve("fetched.yaml"),
                Files.readString(vaultFile).replaceFirst("(?m)^address:.*", "address: " + fromAged));

        List<JsonNode> restored =
                cluster.json(0, "backup", "restore", "--all", "--from", fetched.toString(), "--old-cluster-is-gone");

        assertThat(restored)
                .extracting(line -> line.get("backup").asText())
                .containsExactlyInAnyOrderElementsOf(backups.values());
        cluster.awaitAnswering();
        assertThat(live(DATABASE).resolve("letter")).hasContent("the last record");
        assertThat(live(FILES).resolve("letter")).hasContent("the last letter");
    }

    private void backUpTwoGuests(Path vaultFile) throws IOException {
        cluster = TestCluster.withDatabase(DATABASE, Duration.ofSeconds(3));
        cluster.holdfast(0, "backup", "target", "set", vaultFile.toString());
        cluster.holdfast(0, "guest", "add", "../infra/examples/web-server.yaml");
        GUESTS.forEach(guest -> cluster.holdfast(0, "guest", "set", guest, "backup.to=vault", "backup.prove=none"));
        cluster.await(
                "each guest has a backup",
                PATIENCE,
                () -> GUESTS.stream()
                        .allMatch(guest -> guest(guest).backupsOrNone().newest().isPresent()));
    }

    private JsonNode copy(Path file, Path vaultFile) {
        String state = scratch.resolve("state").toString();
        String[] run = {
            "backup",
            "copy",
            "run",
            "" + vault.folder(),
            "--copy",
            "" + file,
            "--target",
            "" + vaultFile,
            "--state",
            state
        };
        return cluster.json(0, run).getLast();
    }

    private Path fetch(Path file, String before) {
        Path folder = scratch.resolve("from-" + file.getFileName());
        assertThat(cluster.holdfast(
                        0, "backup", "copy", "fetch", folder.toString(), "--copy", file.toString(), "--before", before))
                .contains("of 2 guests");
        return folder;
    }

    private GuestState guest(String name) {
        return cluster.state().orElseThrow().guests().get(name);
    }

    private Path live(String name) {
        cluster.await(name + " runs", PATIENCE, () -> guest(name).phase() instanceof GuestPhase.Running);
        String node = ((GuestPhase.Running) guest(name).phase()).runner().node();
        return cluster.machines()
                .data()
                .resolve(node)
                .resolve("volumes")
                .resolve(name)
                .resolve("live");
    }
}
