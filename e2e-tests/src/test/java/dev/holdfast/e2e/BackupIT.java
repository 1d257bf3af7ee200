package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.core.event.BackupEvent.MakeBackup;
import dev.holdfast.core.event.GuestEvent.GuestUnanswering;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.event.StorageEvent.ReplacementOrdered;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Backups of a database on three real nodes, with restic and an append-only server, up to the loss of all nodes. */
@Tag("long")
@Order(59)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupIT {

    private static final String GUEST = "records";
    private static final String LETTER = "letter.bin";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static TestTarget vault;
    private static TestCluster cluster;
    private static BackupTraces traces;
    private static Path vaultFile;
    /** What the guest's file held when the newest backup was made. */
    private static byte[] letter;

    @BeforeAll
    static void backUpADatabase() throws IOException {
        vault = TestTarget.create();
        cluster = TestCluster.withDatabase(GUEST, Duration.ofSeconds(3));
        traces = new BackupTraces(cluster.machines().data());
        vaultFile = vault.writeFile(cluster.folder().resolve("vault.yaml"));
        cluster.holdfast(0, "backup", "target", "set", vaultFile.toString());
        cluster.holdfast(0, "backup", "target", "check", "vault");
        cluster.holdfast(0, "guest", "set", GUEST, "backup.to=vault");
        cluster.await(
                "the first backup is made and its proof has a verdict",
                PATIENCE,
                () -> backups().proven() != null
                        || backups().unproven() != null && backups().unproven().verdict() == Proof.Verdict.FAILED);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            traces.close();
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theFirstBackupIsMadeAndProvenWithoutBeingAskedFor() {
        assertThat(backups().unproven()).isNull();
        assertThat(backups().proven().backup()).isEqualTo(newest().id());
        assertThat(cluster.holdfast("status").text()).containsPattern("backup .* old, proven .* ago");
    }

    @Test
    @Order(2)
    void aFileWrittenJustBeforeBackupNowComesBackFromANodeThatDoesNotRunTheGuest() throws IOException {
        writeLetter(1, 300_000);

        JsonNode made = cluster.json(0, "backup", "now", GUEST).getLast();

        assertThat(made.get("node").asText()).isNotEqualTo(cluster.owner());
        Path got = cluster.folder().resolve("got.bin");
        cluster.holdfast(0, "backup", "get", GUEST, LETTER, "--to", got.toString());
        assertThat(got).hasBinaryContent(letter);
        assertThat(cluster.holdfast(0, "backup", "ls", GUEST)).contains(LETTER);
        assertThat(cluster.json(0, "backup", "list", GUEST))
                .extracting(line -> line.get("id"))
                .contains(made.get("id"));
    }

    @Test
    @Order(3)
    void theOriginalAnswersThroughoutAProofAndNothingIsLeftOfTheCopy() throws Exception {
        int starts = cluster.events(StartGuest.class).size();
        cluster.beginLoad();
        int rows = cluster.load().rowsAcknowledged();

        JsonNode receipt = cluster.json(0, "backup", "prove", GUEST).getLast();

        assertThat(receipt.get("backup").asText()).isEqualTo(newest().id());
        assertThat(receipt.get("answerMs").asLong()).isPositive();
        assertThat(cluster.load().rowsAcknowledged()).isGreaterThan(rows);
        assertThat(cluster.load().check(PATIENCE).rowsLost()).isZero();
        assertThat(cluster.events(StartGuest.class)).hasSize(starts);
        assertThat(cluster.events(GuestUnanswering.class)).isEmpty();
        assertThat(traces.leftOfProofs()).isEmpty();
        assertThat(cluster.holdfast(0, "backup", "proofs")).contains(Backup.shortId(newest().id()));
    }

    @Test
    @Order(4)
    void aTargetThatRefusesEndsInAReportTheGuestNoticesNothingAndTheBackupIsRepeated() throws IOException {
        int lapses = cluster.events(NodeLapsed.class).size();
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String refusing = Files.readString(vaultFile)
                    .replaceFirst("127\\.0\\.0\\.1:\\d+", "127.0.0.1:" + closed.getLocalPort());
            traces.install(refusing);
        }
        try {
            assertThat(cluster.holdfast(1, "backup", "now", GUEST)).contains("vault", "refuse");
            assertThat(cluster.holdfast("status").text()).contains("NOT WELL", "vault refuses connections");
        } finally {
            traces.install(Files.readString(vaultFile));
        }
        assertThat(cluster.events(NodeLapsed.class)).hasSize(lapses);
        assertThat(cluster.runner()).isPresent();
        cluster.await(
                "the backup is repeated by itself",
                PATIENCE,
                () -> backups().failure() == null && backups().order() == null);
    }

    @Test
    @Order(7)
    void whenANodeIsKilledDuringABackupAnotherMakesItAndNoLockHoldsUpThinning() throws IOException {
        writeLetter(2, 3_000_000);
        traces.install(Files.readString(vaultFile).replaceAll("(?m)^uploadLimit.*$", "") + "\nuploadLimit: 64KiB\n");
        cluster.holdfast(0, "backup", "now", GUEST, "--no-wait");
        Path repository = vault.folder().resolve(GUEST);
        cluster.await(
                "restic holds its lock",
                PATIENCE,
                () -> backups().order() != null && !BackupTraces.isEmpty(repository.resolve("locks")));
        BackupOrder cut = backups().order();
        int filed = cluster.events(BackupFiled.class).size();

        cluster.kill(cut.node());
        traces.install(Files.readString(vaultFile));

        cluster.await(
                "another node has made the backup",
                PATIENCE,
                () -> cluster.events(BackupFiled.class).size() > filed);
        assertThat(newest().node()).isNotEqualTo(cut.node());
        JsonNode thinned = cluster.json(
                        0,
                        "backup",
                        "thin",
                        vault.folder().toString(),
                        "--target",
                        vaultFile.toString(),
                        "--state",
                        cluster.folder().resolve("thin").toString(),
                        "--wait",
                        "20s")
                .getLast();
        assertThat(thinned.get("outcome").asText()).isEqualTo("thinned");
        assertThat(traces.resticCheck(repository)).contains("no errors were found");
        assertThat(cluster.events(MakeBackup.class))
                .extracting(made -> made.order().node())
                .doesNotContain(cluster.owner());
    }

    @Test
    @Order(6)
    void aBackupComesBackBesideTheGuestAndInItsPlace() throws IOException {
        Files.writeString(live(GUEST).resolve(LETTER), "encrypted by somebody");

        cluster.holdfast(0, "backup", "restore", GUEST, "--as", "beside");
        assertThat(cluster.state().orElseThrow().guests().get("beside").runners())
                .isEmpty();
        cluster.holdfast(0, "guest", "remove", "beside");
        String owner = cluster.owner();
        cluster.holdfast(0, "backup", "restore", GUEST, "--replace", "--why", "ransomware");

        assertThat(live(GUEST).resolve(LETTER)).hasBinaryContent(letter);
        assertThat(traces.volume(owner, GUEST).resolve("aside/before-restore").resolve(LETTER))
                .hasContent("encrypted by somebody");
        assertThat(cluster.events(ReplacementOrdered.class))
                .singleElement()
                .matches(order -> order.node().equals(owner));
        assertThat(cluster.holdfast("events").text()).contains("has its volume on " + owner + " replaced by backup");
        cluster.awaitReplicated();
        assertThat(cluster.holdfast("replicas").text()).contains("before-restore");
    }

    /** The same without a cluster is {@code SandboxTest}'s. */
    @Test
    @Tag("release")
    @Order(5)
    void nothingIsLeftOfAProofWhoseNodeIsKilled() {
        Proof before = backups().proven();
        cluster.holdfast(0, "backup", "prove", GUEST, "--no-wait");
        cluster.await(
                "the copy runs",
                PATIENCE,
                () -> backups().order() != null && !traces.copies().isEmpty());
        String node = backups().order().node();

        cluster.signal(cluster.processes().node(node).process(NodeProcess.Role.NODE), "KILL");

        cluster.await(
                "another proof has passed", PATIENCE, () -> !backups().proven().equals(before));
        cluster.awaitCalm();
        cluster.await("nothing is left", PATIENCE, () -> traces.leftOfProofs().isEmpty());
    }

    @Test
    @Order(8)
    void noGuestRanTwiceAndNoPasswordWasShown() throws IOException {
        cluster.proveSafety();

        assertThat(traces.commandLinesSeen())
                .anyMatch(line -> line.contains("restic"))
                .noneMatch(BackupTraces::holdsASecret);
        assertThat(traces.filesWithASecret()).isEmpty();
    }

    @Test
    @Order(9)
    void withAllMachinesGoneTheTargetsFileBringsTheGuestBackOnThreeNewOnes() throws IOException {
        String address = cluster.guest().orElseThrow().spec().address();
        String last = newest().id();
        cluster.keepFromOthers();
        cluster.close();
        cluster = TestCluster.withoutGuests(GUEST);
        cluster.holdfast(0, "backup", "target", "set", vaultFile.toString());
        String[] restore = {"backup", "restore", "--all", "--target", "vault", "--old-cluster-is-gone"};
        try (ServerSocket survivor = new ServerSocket(9092, 1, InetAddress.getByName(address))) {
            assertThat(cluster.holdfast(restore).text()).contains(address + ":" + survivor.getLocalPort());
            assertThat(cluster.guest()).isEmpty();
        }

        List<JsonNode> restored = cluster.json(0, restore);

        assertThat(restored)
                .singleElement()
                .satisfies(line -> assertThat(line.get("backup").asText()).isEqualTo(last));
        cluster.awaitAnswering();
        traces.close();
        traces = new BackupTraces(cluster.machines().data());
        assertThat(live(GUEST).resolve(LETTER)).hasBinaryContent(letter);
        cluster.await("its backups go on", PATIENCE, () -> backups().newest().isPresent());
        assertThat(newest().first()).isFalse();
    }

    private static void writeLetter(long seed, int bytes) throws IOException {
        letter = new byte[bytes];
        new Random(seed).nextBytes(letter);
        Files.write(live(GUEST).resolve(LETTER), letter);
    }

    private static Path live(String guest) {
        return traces.volume(cluster.owner(), guest).resolve("live");
    }

    private static Backups backups() {
        return cluster.guest().map(guest -> guest.backupsOrNone()).orElse(Backups.NONE);
    }

    private static Backup newest() {
        return backups().newest().orElseThrow();
    }
}
