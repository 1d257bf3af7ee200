package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.DiskUsage;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.storage.staging.StagedVolume;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures a machine with a sparse disk of 200 GiB on directories, replicated to one node. {@code -Dholdfast.gib=N} says how much
 * data it holds; this host needs four times that in free room.
 */
@Tag("bench")
class LargeDiskIT {

    private static final long DATA = Long.getLong("holdfast.gib", 20) << 30;
    private static final long SIZE = 200L << 30;
    private static final int MIB = 1 << 20;
    private static final Duration WITHIN = Duration.ofMinutes(30);
    private static final String GUEST = "large";

    private final SplittableRandom random = new SplittableRandom(33);
    private final CRC32C stagedData = new CRC32C();
    private TestCluster cluster;

    private void addMachine(long diskBytes) throws Exception {
        String image = Command.run(0, Path.of(".."), List.of("infra/ci/vm-image"))
                .lines()
                .toList()
                .getLast();
        stage(Path.of(image), diskBytes);
        cluster.holdfast(
                0,
                "guest",
                "add",
                Files.writeString(cluster.folder().resolve("large.yaml"), """
                name: large
                machine: {memory: 192MiB, accelerator: emulated, agent: true,
                  disks: [{file: system.raw}], network: [{forward: {8080: 80}}]}
                port: 8080
                probe: {kind: http, path: /}
                replication: {interval: 1h, targets: [a, b]}
                nodes: {preferred: [a]}
                """).toString());
    }

    @Test
    void aFirstReplicaGoesOnAfterItsTargetWasKilled() throws Exception {
        try (TestCluster own = TestCluster.ofItsOwn("cut", Blueprint.of(3, "default"), _ -> {})) {
            cluster = own;
            addMachine(SIZE);
            Path pages = volume("b").resolve("images/system.raw");
            // The data begins at 1 GiB.
            Path cutAt = pages.resolve(Long.toString(((1L << 30) + DATA * 9 / 10) / (64 * MIB)));
            cluster.await("nine tenths", WITHIN, () -> Files.exists(cutAt));
            cluster.kill("b");
            assertThat(volume("b").resolve("replicas")).doesNotExist();

            cluster.start("b");
            awaitReplica("b", 0);

            Matcher sent = Pattern.compile("\"target\":\"b\".*?\"bytes\":(\\d+)")
                    .matcher(cluster.holdfast(0, "replicas", GUEST, "-o", "json"));
            assertThat(sent.find()).isTrue();
            long again = Long.parseLong(sent.group(1));
            System.out.printf("| %d GiB | sent after a cut at 90 %% | %d MiB |%n", DATA >> 30, again / MIB);
            assertThat(again).isBetween(DATA / 20, DATA / 5);
            cluster.holdfast(0, "guest", "switchover", GUEST, "--to", "b", "--cold", "--wait", "--timeout", "10m");
            assertThat(crc(volume("b").resolve("live/system.raw"))).isEqualTo(stagedData.getValue());
        }
    }

    private static long crc(Path disk) throws IOException {
        CRC32C sum = new CRC32C();
        try (InputStream in = Files.newInputStream(disk)) {
            in.skipNBytes(1 << 30);
            for (long done = 0; done < DATA; done += MIB) {
                sum.update(in.readNBytes(MIB));
            }
        }
        return sum.getValue();
    }

    /** What reads the whole disk, which has almost no holes here. The backups need a fifth time the data. */
    @Test
    void aFirstReplicaACrashAndTwoBackups() throws Exception {
        try (TestCluster own = TestCluster.ofItsOwn("whole", Blueprint.of(3, "default"), _ -> {})) {
            cluster = own;
            addMachine(DATA + (1L << 30));
            measure("first replica", () -> awaitReplica("b", 0));
            awaitStandby();
            long crashed = epoch();
            String run = cluster.processes().folder().node("a").run().toString();
            ProcessHandle qemu = ProcessHandle.allProcesses()
                    .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                    .filter(process -> process.info().commandLine().orElse("").contains(run))
                    .findFirst()
                    .orElseThrow();
            measure("crash, until replicated", () -> {
                qemu.destroyForcibly();
                awaitReplica("b", crashed);
            });
            Path vault = TestTarget.create().writeFile(cluster.folder().resolve("vault.yaml"));
            cluster.holdfast(0, "backup", "target", "set", vault.toString(), "--force");
            measure("first backup", () -> {
                cluster.holdfast(0, "guest", "set", GUEST, "backup.to=vault", "backup.prove=none");
                cluster.await(
                        "a backup",
                        WITHIN,
                        () -> !guest().orElseThrow().backupsOrNone().recent().isEmpty());
            });
            write(1);
            measure("second backup", () -> cluster.holdfast(0, "backup", "now", GUEST));
        }
    }

    private void awaitStandby() {
        cluster.await("the standby", WITHIN, () -> DiskUsage.of(volume("b"), 0).get(volume("b")) >= 2 * DATA);
    }

    @Test
    void timeFollowsWhatWasWritten() throws Exception {
        try (TestCluster own = TestCluster.ofItsOwn("beside", Blueprint.of(3, "default"), _ -> {})) {
            cluster = own;
            addMachine(SIZE);
            measure(
                    "first snapshot",
                    () -> cluster.await(
                            "a snapshot", WITHIN, () -> Files.exists(volume("a").resolve("snapshots"))));
            measure("first transfer", () -> awaitReplica("b", 0));
            measure("standby image", this::awaitStandby);
            for (int round = 1; round <= 3; round++) {
                write(round);
                measure("increment of 50 MiB", () -> cluster.holdfast(0, "replicate", "now", GUEST));
            }
            write(4);
            long stopped = epoch();
            measure("orderly restart, until replicated", () -> {
                cluster.holdfast(0, "guest", "stop", GUEST);
                cluster.holdfast(0, "guest", "start", GUEST);
                awaitReplica("b", stopped);
            });
            awaitAnswering(stopped);
            write(5);
            long moved = epoch();
            measure("switchover, until replicated back", () -> {
                cluster.holdfast(0, "guest", "switchover", GUEST, "--to", "b");
                awaitReplica("a", moved);
            });
            long lost = epoch();
            measure("failover, until it answers", () -> {
                cluster.kill("b");
                awaitAnswering(lost);
            });
            Command.run(
                    0,
                    cluster.folder(),
                    List.of("qemu-img", "compare", "-U", "--image-opts", behindSystem("a"), behindSystem("b")));
            assertThat(cluster.events(NodeEvent.NodeFenced.class)).hasSize(1);
        }
    }

    private String behindSystem(String node) {
        return "driver=raw,offset=%d,file.filename=%s"
                .formatted(1 << 30, volume(node).resolve("live/system.raw"));
    }

    private void stage(Path image, long diskBytes) throws Exception {
        StagedVolume staged = StagedVolume.of(volume("a").getParent(), Optional.empty(), GUEST);
        Path disk = Files.copy(image, staged.open().resolve("system.raw"));
        byte[] piece = new byte[MIB];
        try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rwd")) {
            file.setLength(diskBytes);
            file.seek(1 << 30);
            for (long done = 0; done < DATA; done += MIB) {
                random.nextBytes(piece);
                file.write(piece);
                stagedData.update(piece);
            }
        }
        Path copy = cluster.folder().resolve("converted.raw");
        measure(
                "qemu-img convert",
                () -> Command.run(
                        0,
                        cluster.folder(),
                        List.of(
                                "qemu-img",
                                "convert",
                                "-t",
                                "none",
                                "-f",
                                "raw",
                                "-O",
                                "raw",
                                disk.toString(),
                                copy.toString())));
        Files.delete(copy);
        staged.complete();
    }

    /** 50 times 1 MiB, anywhere in the data, through QEMU's block layer. */
    private void write(int pattern) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(
                MachineSockets.of(cluster.processes().folder().node("a").run(), GUEST)
                        .people(),
                WITHIN)) {
            for (int i = 0; i < 50; i++) {
                String line =
                        "qemu-io disk0 \"write -P %d %dM 1M\"".formatted(pattern, 1024 + random.nextLong(DATA / MIB));
                qemu.ask("human-monitor-command", "{\"command-line\":" + MonitorDialog.quoted(line) + "}");
            }
        }
    }

    private void measure(String what, ThrowableAssert.ThrowingCallable work) throws IOException {
        long begun = System.nanoTime();
        assertThatCode(work).as(what).doesNotThrowAnyException();
        double seconds = (System.nanoTime() - begun) / 1e9;
        long kib = 0;
        for (NodeProcess process : cluster.processes().node("a").processes()) {
            kib = Math.max(
                    kib,
                    Long.parseLong(Files.readString(Path.of("/proc/" + process.pid() + "/statm"))
                                    .split(" ")[1])
                            * 4);
        }
        System.out.printf(
                "| %d GiB | %s | %.1f s | largest process of a: %d MiB |%n", DATA >> 30, what, seconds, kib >> 10);
    }

    private Path volume(String node) {
        return cluster.processes().folder().node(node).volumes().resolve(GUEST);
    }

    private Optional<GuestState> guest() {
        return cluster.state().map(state -> state.guests().get(GUEST));
    }

    private long epoch() {
        return guest().orElseThrow().lastWriter().epoch();
    }

    private void awaitReplica(String node, long afterEpoch) {
        cluster.await(
                "a replica on " + node,
                WITHIN,
                () -> guest().map(known -> known.replicas().get(node))
                        .filter(copy -> copy.epoch() > afterEpoch)
                        .isPresent());
    }

    private void awaitAnswering(long afterEpoch) {
        cluster.await(
                "it answers",
                WITHIN,
                () -> guest().filter(known -> known.phase() instanceof GuestPhase.Running running
                                && running.answering()
                                && running.runner().epoch() > afterEpoch)
                        .isPresent());
    }
}
