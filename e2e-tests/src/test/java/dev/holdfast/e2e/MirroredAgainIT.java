package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.storage.staging.StagedVolume;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A mirrored machine under load is in sync again after a crash, a reboot of its host and a trim, and no node reads its disks whole.
 * It prints the times. {@code -Dholdfast.gib=N} says how much data it holds; this host needs four times that in free room.
 */
@Tag("long")
class MirroredAgainIT {

    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final long DATA = Long.getLong("holdfast.gib", 2) << 30;
    private static final long TRIMMED = 64L << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(2 + (DATA >> 30) / 2);

    private TestCluster cluster;

    @Test
    void theTimeUntilItIsInSyncFollowsWhatWasWritten() throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        try (TestCluster own = TestCluster.withoutGuests(MACHINE.name(), Blueprint.of(3, "default"))) {
            cluster = own;
            cluster.keepFromOthers();
            add();
            awaitInSync(0);
            awaitStandby("b");
            cluster.awaitAnswering();
            cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run"));

            crash();
            reboot();
            trim();
        }
    }

    private void crash() throws Exception {
        long epoch = cluster.epoch();
        long before = bytesReadBy("b");
        long begun = System.nanoTime();
        cluster.guestProcesses("a").forEach(qemu -> cluster.signal(qemu, "KILL"));
        awaitInSync(epoch);
        print("from kill -9 of QEMU until in sync", begun);

        assertThat(bytesReadBy("b") - before).isLessThan(DATA / 4);
        assertThat(cluster.owner()).isEqualTo("b");
        expectEveryRow();
        await("the volume that it left is gone", guest -> guest.liveCopies().size() == 1);
        assertThat(volume("a").resolve("aside")).doesNotExist();
        cluster.holdfast(0, "replicate", "now", MACHINE.name());
        awaitStandby("a");
        print("from kill -9 of QEMU until its old node has a standby image", begun);
    }

    private void reboot() throws Exception {
        long epoch = cluster.epoch();
        cluster.holdfast(0, "node", "stop", "b", "--policy", "freeze");
        changeBootIn(volume("b").resolve("changes"));
        long begun = System.nanoTime();
        cluster.start("b");
        await(
                "it runs",
                guest -> guest.phase() instanceof GuestPhase.Running
                        && guest.lastWriter().epoch() > epoch);
        long started = System.nanoTime();
        assertThat(volume("b").resolve("changes/closed")).doesNotExist();
        awaitInSync(epoch);
        print("after a reboot, from the machine's start until in sync", started);
        print("after a reboot, from the node's start until in sync", begun);

        assertThat(bytesReadBy("b")).isLessThan(DATA / 4);
        assertThat(cluster.owner()).isEqualTo("b");
        expectEveryRow();
    }

    /** As docs/machines.md has it. */
    private void trim() throws Exception {
        Path relay = MachineSockets.of(cluster.processes().folder().node("b").run(), MACHINE.name())
                .relay();
        cluster.holdfast(0, "guest", "set", MACHINE.name(), "replication.mode=snapshots");
        await("its disks are its own", _ -> Files.notExists(relay));
        VirtualMachineIT.type(cluster, "blkdiscard -l " + TRIMMED + " /dev/vdb");
        long begun = System.nanoTime();
        cluster.holdfast(0, "guest", "set", MACHINE.name(), "replication.mode=synchronous");
        awaitInSync(0);
        print("after a trim, until in sync", begun);

        assertThat(held(volume("b").resolve("live/data.raw"))).isLessThan(DATA - TRIMMED / 2);
        await("the room is free on a", _ -> held(standby("a")) < DATA - TRIMMED / 2);
        expectEveryRow();
    }

    private void add() throws Exception {
        String image = Command.run(0, Path.of(".."), List.of("infra/ci/vm-image"))
                .lines()
                .toList()
                .getLast();
        Command.run(0, cluster.processes().folder().root(), List.of("chmod", "o+x", "."));
        StagedVolume staged = StagedVolume.of(volume("a").getParent(), Optional.empty(), MACHINE.name());
        Path disks = staged.open();
        Files.copy(Path.of(image), disks.resolve("system.raw"));
        try (RandomAccessFile data =
                new RandomAccessFile(disks.resolve("data.raw").toFile(), "rwd")) {
            SplittableRandom random = new SplittableRandom(47);
            byte[] piece = new byte[8 << 20];
            while (data.length() < DATA) {
                random.nextBytes(piece);
                data.write(piece);
            }
        }
        staged.complete();
        String file = """
                name: vm
                machine: {memory: 160MiB, accelerator: emulated, agent: true,
                  disks: [{file: system.raw}, {file: data.raw}], network: [{forward: {8080: 80}}]}
                address: %s
                port: 8080
                probe: {kind: http, path: /, timeout: 10s, failuresBeforeDown: 10, startWithin: 3m}
                replication: {mode: synchronous, targets: [a, b]}
                nodes: {preferred: [a]}
                """.formatted(cluster.machines().guestAddress());
        cluster.holdfast(
                0,
                "guest",
                "add",
                Files.writeString(cluster.folder().resolve("vm.yaml"), file).toString());
    }

    /** This host cannot reboot, so the notes are made to name an earlier boot. */
    private static void changeBootIn(Path notes) throws IOException {
        String boot =
                Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        String earlier = UUID.randomUUID().toString();
        for (Path file : FileTree.children(notes)) {
            Files.writeString(file, Files.readString(file).replace(boot, earlier));
            Files.move(file, file.resolveSibling(file.getFileName().toString().replace(boot, earlier)));
        }
    }

    private long bytesReadBy(String node) throws IOException {
        long bytes = 0;
        for (NodeProcess process : cluster.processes().node(node).processes()) {
            bytes += Long.parseLong(Files.readAllLines(Path.of("/proc/" + process.pid() + "/io"))
                    .getFirst()
                    .split(" ")[1]);
        }
        return bytes;
    }

    private static long held(Path file) {
        try (FileCalls calls = new FileCalls()) {
            return Files.exists(file)
                    ? calls.status(FileCalls.ABSOLUTE, file.toString()).held()
                    : 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Path volume(String node) {
        return cluster.processes().folder().node(node).volumes().resolve(MACHINE.name());
    }

    private Path standby(String node) {
        return volume(node).resolve("standby/data.raw/raw");
    }

    private void awaitStandby(String node) {
        await("a standby image on " + node, _ -> held(standby(node)) >= DATA);
    }

    private void awaitInSync(long afterEpoch) {
        await(
                "its mirror is in sync",
                guest -> guest.completeMirror()
                        .filter(mirror -> mirror.epoch() > afterEpoch)
                        .isPresent());
    }

    private void await(String what, Predicate<GuestState> condition) {
        cluster.await(what, PATIENCE, () -> cluster.guest().filter(condition).isPresent());
    }

    private void expectEveryRow() throws Exception {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() > before);
        LoadReport report = cluster.load().check(PATIENCE);
        assertThat(List.of(report.rowsLost(), report.rowsCorrupt()))
                .as("%s", report)
                .containsOnly(0);
    }

    private static void print(String what, long begun) {
        System.out.printf("| %d GiB | %s | %.1f s |%n", DATA >> 30, what, (System.nanoTime() - begun) / 1e9);
    }
}
