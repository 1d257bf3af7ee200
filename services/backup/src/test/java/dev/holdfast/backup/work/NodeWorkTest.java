package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node b backs up and proves with real replicas, workers, restic and guard. */
@Tag("long")
@Timeout(180)
class NodeWorkTest {

    private static final GuestSpec SPEC = ((GuestSpecReading.Accepted) GuestSpecFile.parse("db", """
            name: db
            command: [/bin/sleep, "600"]
            port: 9000
            probe: {kind: command, command: [/bin/grep, -q, second, "${volume}/note"]}
            backup: {to: vault}
            """)).spec();

    @TempDir
    Path root;

    private final DecisionWatch log = new DecisionWatch(null, _ -> {}, _ -> {}, System::nanoTime);
    private NodeConfig config;
    private NodeFolder folder;
    private VolumeDriver owner;
    private VolumeDriver replicas;
    private NodeWork work;

    @BeforeEach
    void makeNode() throws IOException {
        folder = new NodeFolder(root.resolve("b"));
        owner = DirectoryDriver.open(root.resolve("a/volumes"));
        owner.create("db");
        replicas = DirectoryDriver.open(folder.volumes());
        ClusterConfig cluster = new ClusterConfig(
                "clinic",
                "A".repeat(22),
                new Net("127.77"),
                List.of("a", "b", "c"),
                "fast",
                Optional.empty(),
                Optional.empty());
        AgentFacts facts = new AgentFacts(null, "b", null, null, null, null, null, null, Path.of("/usr/share"), null);
        config = new NodeConfig(cluster, "b");
        work = new NodeWork(config, folder, facts, replicas, log, () -> false);
    }

    @Test
    void aReplicaThatIsGoneIsReported() throws IOException, InterruptedException {
        BackupReport report = carryOut(BackupOrder.Kind.MAKE, TestGuests.REPLICA, null);

        assertThat(report)
                .isInstanceOfSatisfying(
                        BackupReport.BackupFailed.class,
                        failed -> assertThat(failed.failure().kind()).isEqualTo(BackupFailure.Kind.SOURCE));
    }

    @Test
    void theNewestReplicaIsBackedUpAndItsProofLeavesNothing() throws IOException, InterruptedException {
        TargetFile.install(folder, TestTarget.create().target());
        Snapshot ordered = replicate(1, "first");
        Snapshot newest = replicate(2, "second");

        BackupReport report = carryOut(BackupOrder.Kind.MAKE, ordered, null);

        assertThat(report).isInstanceOf(BackupReport.BackupMade.class);
        BackupReport.BackupMade made = (BackupReport.BackupMade) report;
        assertThat(made.backup().replica()).isEqualTo(newest);
        assertThat(made.target().refusesDeletion()).isTrue();

        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/bwrap")), "bwrap is missing: apt-get install bubblewrap");
        Process guard = startGuard();
        try (GuardClient heartbeat = GuardClient.connect(folder.run(), "heartbeat", new GuardListener() {})) {
            arm(heartbeat);

            assertThat(carryOut(BackupOrder.Kind.PROVE, null, made.backup().id()))
                    .isInstanceOf(BackupReport.BackupProven.class);

            assertThat(WorkerJob.proofs(folder)).isEmptyDirectory();
        } finally {
            guard.getOutputStream().close();
            guard.waitFor();
        }
    }

    /** One lease outlasts the test. */
    private static void arm(GuardClient guard) {
        Duration lease = Duration.ofMinutes(5);
        Duration wd = Duration.ofSeconds(60);
        guard.begin(new PresentIncarnation(TestGuests.FIRST, SystemClock.INSTANCE.read(), Map.of()))
                .orThrow();
        guard.beforeHeartbeat(
                        TestGuests.FIRST, new HeartbeatNotice(1, 1, lease, new PromiseTimes(lease, lease, lease, wd)))
                .orThrow();
        guard.arm(TestGuests.FIRST, new TimeLeft(SystemClock.INSTANCE.read(), lease), wd)
                .orThrow();
    }

    private Process startGuard() throws IOException, InterruptedException {
        Files.createDirectories(folder.run());
        List<String> arguments = List.of(
                "--name",
                "b",
                "--machine",
                UUID.randomUUID().toString(),
                "--run",
                folder.run().toString());
        Path java = Path.of(System.getProperty("java.home"));
        Process guard = new ProcessBuilder(
                        SmallJvm.command(java, System.getProperty("java.class.path"), GuardMain.class, arguments))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("guard.log").toFile())
                .start();
        while (guard.isAlive()) {
            try (GuardClient client = GuardClient.connect(folder.run(), "test", new GuardListener() {})) {
                if (client.status().orThrow().state() == GuardStatus.State.UNARMED) {
                    break;
                }
            } catch (IOException notYet) {
                Thread.sleep(50);
            }
        }
        return guard;
    }

    private Snapshot replicate(long sequence, String note) throws IOException {
        Files.writeString(owner.livePath("db").resolve("note"), note);
        SnapshotRequest request = new SnapshotRequest(
                "db",
                1,
                sequence,
                "a",
                TestGuests.FIRST,
                () -> Duration.ofSeconds(sequence),
                Pause.NOT_RUNNING,
                Duration.ofSeconds(30));
        Snapshot taken =
                ((SnapshotOutcome.Taken) owner.snapshot(request)).snapshot().snapshot();
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        try (Increment increment = owner.increment("db", Optional.empty(), taken.id())) {
            increment.writeTo(stream);
        }
        replicas.receive("db", new ByteArrayInputStream(stream.toByteArray()));
        return taken;
    }

    private BackupReport carryOut(BackupOrder.Kind kind, Snapshot replica, String backup)
            throws IOException, InterruptedException {
        return work.carryOut(new Assignment(SPEC, order(kind, replica, backup), Instant.now()), _ -> {});
    }

    private static BackupOrder order(BackupOrder.Kind kind, Snapshot replica, String backup) {
        return new BackupOrder(
                7, kind, "b", TestGuests.FIRST, "vault", backup, replica, Duration.ofSeconds(9), false, null);
    }
}
