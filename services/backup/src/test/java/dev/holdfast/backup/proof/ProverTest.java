package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is decided before a copy runs. */
class ProverTest {

    private static final GuestSpec SHOP = ProofNode.script("true", "");

    @TempDir
    private Path folder;

    private ProofNode node;

    @BeforeEach
    void makeNode() throws IOException {
        ProofNode.assumeTools();
        node = new ProofNode(folder);
        node.restore = _ -> {
            throw new BackupException(BackupFailure.Kind.UNREACHABLE, "vault does not answer");
        };
    }

    @Test
    void aTargetThatDoesNotAnswerProvesNothing() throws Exception {
        assertNotProven(node.prove(SHOP), "vault does not answer");
    }

    @Test
    void aRestoreThatFindsDamageFailsAndStartsNothing() throws Exception {
        node.restore = copy -> {
            Files.writeString(copy.resolve("half"), "");
            throw new BackupException(BackupFailure.Kind.DAMAGED, "a pack is missing");
        };

        assertThat(node.prove(SHOP))
                .extracting(Proof::verdict, Proof::detail, Proof::restoreTook)
                .containsExactly(Verdict.FAILED, "The backup is damaged: a pack is missing", null);
        assertThat(node.entrusted).isEmpty();
        node.assertNothingIsLeft();
    }

    @Test
    void aBackupThatIsThinnedOutBeforeOrDuringItsRestoreHasNotFailed() throws Exception {
        node.restore = _ -> {
            node.listed = List.of();
            throw new BackupException(BackupFailure.Kind.DAMAGED, "a pack is missing");
        };

        assertNotProven(node.prove(SHOP), "thinned out");
        assertNotProven(node.prove(SHOP), "thinned out");
    }

    @Test
    void damageIsBelievedOnlyIfASecondRestoreIntoAnEmptyFolderFindsIt() throws Exception {
        ProofNode.Restore second = node.restore;
        node.restore = copy -> {
            Files.writeString(copy.resolve("half"), "");
            node.restore = again -> {
                assertThat(again).isEmptyDirectory();
                second.into(again);
            };
            throw new BackupException(BackupFailure.Kind.DAMAGED, "a pack is missing");
        };

        assertNotProven(node.prove(SHOP), "vault does not answer");
    }

    @Test
    void anOlderBackupIsTakenWhereThereIsOne() throws Exception {
        node.listed = Stream.of("a1", "b1", "b2")
                .map(id -> new Archive.Listed(id, ProofNode.DATA_AT, ProofNode.DATA_AT))
                .toList();

        assertThat(node.prove(SHOP, SHOP, "b1", true).backup()).isEqualTo("a1");
        assertThat(node.prove(SHOP, SHOP, "a", true).backup()).isEqualTo("a1");
        assertThat(node.prove(SHOP, SHOP, "b1", false).backup()).isEqualTo("b1");
        assertNotProven(node.prove(SHOP, SHOP, "b", false), "2 backups begin with b");
    }

    @Test
    void aRestoreYieldsToItsNode() throws Exception {
        node.restore = copy -> {
            Files.writeString(copy.resolve("half"), "");
            node.reasonToYield = "heartbeats are late";
            new CountDownLatch(1).await();
        };

        assertNotProven(node.prove(SHOP), "because heartbeats are late");
        node.assertNothingIsLeft();
    }

    @Test
    void anInterruptedProofLeavesNothing() throws Exception {
        Thread caller = Thread.currentThread();
        node.restore = _ -> {
            caller.interrupt();
            new CountDownLatch(1).await();
        };

        assertThatThrownBy(() -> node.prove(SHOP)).isInstanceOf(InterruptedException.class);
        node.assertNothingIsLeft();
    }

    @Test
    void whatTheNodeLacksIsNamedWithItsRemedy() throws Exception {
        assertNotProven(
                node.prove(ProofNode.script("true", "memory: 2GiB")),
                "needs 2144 MiB of memory, and this node can spare 2048");
        assertNotProven(
                node.prove(ProofNode.script("true", "user: no-such-account")),
                "does not exist on this node: create it");
        node.room = Long.MAX_VALUE;
        assertNotProven(node.prove(SHOP), "make room");
        node.allowedPrograms = List.of("/usr/bin/postgres");
        assertNotProven(node.prove(SHOP), "is not allowed on node a");
        node.settings = new Settings(0, folder.toString(), 0, Duration.ofSeconds(1));
        assertNotProven(node.prove(SHOP), "apt install bubblewrap");
    }

    @Test
    void aBackupGetsNoSecretThatTheGuestDoesNotName() throws Exception {
        Path key = Files.writeString(node.cluster.resolve("key"), "the node's own");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        GuestSpec inEnvironment = ProofNode.script("true", "environment: {KEY: 'secret-file:%s'}".formatted(key));
        GuestSpec inProbe = SHOP.with(
                GuestSpec::probe,
                ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, "jdbc:hsqldb:mem:x")
                        .set(ProbeSpec.Sql::user, "a")
                        .set(ProbeSpec.Sql::password, "secret-file:" + key)
                        .set(ProbeSpec.Sql::query, "VALUES 1")
                        .build());

        assertNotProven(
                node.prove(inEnvironment, SHOP, ProofNode.ID, false),
                "environment.KEY of the backup names a secret's file");
        assertNotProven(
                node.prove(inProbe, SHOP, ProofNode.ID, false), "probe.password of the backup names a secret's file");
    }

    @Test
    void aBackupGetsNoDiscThatTheGuestDoesNotName() throws Exception {
        String machine = "name: vm\nport: 80\nprobe: {kind: tcp}\n"
                + "machine: {memory: 1GiB, disks: [{file: system.raw}, {file: %s, kind: cdrom}]}";
        GuestSpec stored = ProofNode.spec(machine.formatted(Files.createFile(folder.resolve("private"))));
        GuestSpec present = ProofNode.spec(machine.formatted(Files.createFile(folder.resolve("install.iso"))));

        assertThat(new CopySpec(stored, present, node, node.settings)
                        .spec()
                        .machine()
                        .disks())
                .hasSize(1);
        assertThat(new CopySpec(present, present, node, node.settings)
                        .spec()
                        .machine()
                        .disks())
                .hasSize(2);
    }

    @Test
    void whatACopyWithAnotherCommandSaysStaysOnTheNode() throws Exception {
        Transcript transcript = new Transcript(new CopySpec(ProofNode.script("other", ""), SHOP, node, node.settings));
        Stream.of("STARTED ", "OUTPUT c2VjcmV0", "SILENT c2VjcmV0", "c2VjcmV0").forEach(transcript::take);

        assertThat(transcript.take("UNFIT c2VjcmV0")).isEmpty();
        assertThat(List.of(
                        transcript.silent(),
                        transcript.ended(),
                        transcript.take("EXITED 1").orElseThrow()))
                .noneMatch(outcome -> outcome.detail().contains("c2VjcmV0"));
    }

    @Test
    void aCopyGetsTheLongerStartLimitOfTheBackupAndOfTheGuestNow() throws Exception {
        Duration hour = Duration.ofHours(1);
        ProbeTiming usual = SHOP.probe().timing();
        GuestSpec slow = SHOP.with(
                GuestSpec::probe,
                ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, usual.with(ProbeTiming::startWithin, hour)));

        assertThat(List.of(
                        new CopySpec(SHOP, slow, node, node.settings), new CopySpec(slow, SHOP, node, node.settings)))
                .extracting(copy -> copy.spec().probe().timing().startWithin())
                .containsOnly(hour);
    }

    @Test
    void anEndThatIsTheNodesFaultIsNoFailure() throws Exception {
        assertThat(verdict("sh: 1: exec: postgres: not found", 127)).isEqualTo(Verdict.NOT_PROVEN);
        assertThat(verdict("", 137)).isEqualTo(Verdict.NOT_PROVEN);
        assertThat(verdict("could not load \"/etc/shop/key\": Permission denied", 1))
                .isEqualTo(Verdict.NOT_PROVEN);
        assertThat(verdict("could not open \"/holdfast/volume/data\": Permission denied", 1))
                .isEqualTo(Verdict.FAILED);
        assertThat(verdict("could not open \"base/1\": Permission denied", 1)).isEqualTo(Verdict.FAILED);
        assertThat(verdict("", 0)).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aSandboxThatCannotBeMadeSaysWhy() throws Exception {
        Transcript transcript = new Transcript(new CopySpec(SHOP, SHOP, node, node.settings));
        transcript.take("unshare: unshare failed: Operation not permitted");

        assertThat(transcript.ended().verdict()).isEqualTo(Verdict.NOT_PROVEN);
        assertThat(transcript.ended().detail())
                .contains("Operation not permitted", "the right to make user, mount and network namespaces");
    }

    @Test
    void aStarvedCopyGetsMoreTimeAndNeverFails() {
        Duration minute = Duration.ofMinutes(1);

        assertThat(StartupDeadline.after(minute, Duration.ZERO, minute)).isEqualTo(StartupDeadline.SILENT);
        assertThat(StartupDeadline.after(minute.multipliedBy(3), Duration.ofSeconds(121), minute))
                .isEqualTo(StartupDeadline.WAIT);
        assertThat(StartupDeadline.after(minute.multipliedBy(3), Duration.ofSeconds(120), minute))
                .isEqualTo(StartupDeadline.SILENT);
        assertThat(StartupDeadline.after(minute.multipliedBy(4), Duration.ofSeconds(181), minute))
                .isEqualTo(StartupDeadline.STARVED);
    }

    @Test
    void theProbeOfAMachineComesFromAHostOfItsSmallestNetwork() {
        assertThat(Stream.of("10.0.0.1", "10.0.0.2", "10.0.0.4", "10.0.0.251", "10.0.0.254")
                        .map(CopyNetwork::neighbour))
                .containsExactly("10.0.0.2", "10.0.0.1", "10.0.0.5", "10.0.0.250", "10.0.0.253");
    }

    private Verdict verdict(String output, int status) throws IOException, NotProven {
        Transcript transcript = new Transcript(new CopySpec(SHOP, SHOP, node, node.settings));
        transcript.take("OUTPUT " + output);
        return transcript.take("EXITED " + status).orElseThrow().verdict();
    }

    private static void assertNotProven(Proof proof, String reason) {
        assertThat(proof.detail()).startsWith("because ").contains(reason);
        assertThat(proof.verdict()).isEqualTo(Verdict.NOT_PROVEN);
    }
}
