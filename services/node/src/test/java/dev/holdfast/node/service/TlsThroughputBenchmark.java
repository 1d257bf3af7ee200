package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.host.process.Command;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How fast mirror, live migration and replication are over TLS, with one processor for each side. Beside each stands the bare program:
 * QEMU with its own TLS, and {@code zfs send} over ssh. See docs/benchmarks.md.
 */
@Tag("bench")
class TlsThroughputBenchmark {
    private static final int MIB = 1024;
    private static final int RUNS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Writes to nearly each page of its gigabyte, sets the byte at 0x7e00, and halts. QEMU skips pages of zeros. */
    private static final String BOOT_CODE = "fa31c08ed8e4920c02e6920f0116507c0f20c00c010f22c0bb08008ec366bf00"
            + "0010002667c607016681c7001000006681ff0000f03f72ebfe06007ef4ebfd";

    @TempDir
    private Path folder;

    @Test
    void machine() throws Exception {
        try (TwoNodes nodes = new TwoNodes("throughput-machine", PATIENCE)) {
            Path disk = nodes.volume().resolve("system.raw");
            Files.write(disk, bootSector());
            nodes.startHere(folder);
            nodes.awaitNodes();
            nodes.declare(TwoNodes.spec("""
                    port: %d
                    probe: {kind: command, command: ["true"]}
                    replication: {mode: synchronous, targets: [a, b], interval: 1h}
                    machine: {memory: %dMiB, accelerator: emulated, cpu: qemu64, network: [{forward: {%1$d: 80}}],
                      disks: [{file: system.raw, size: 2GiB}]}
                    """.formatted(TwoNodes.freePort(), MIB)));
            nodes.awaitSettledOn("a");
            Files.writeString(folder.resolve("keys.psk"), "qemu:" + "5a".repeat(32) + "\n");
            for (int run = 0; run < RUNS; run++) {
                double bare = bareMigration(disk);
                print("migration", migration(nodes, run % 2 == 0 ? "b" : "a"), bare);
            }
            for (int run = 0; run < RUNS; run++) {
                print("mirror", mirror(nodes), bareMirror());
            }
        }
    }

    @Test
    void replication() throws Exception {
        String pool = "holdfast-bench-" + ProcessHandle.current().pid();
        shell(
                "for node in a b; do truncate -s 4G $node.pool; zpool create -O mountpoint=none %s-$node $PWD/$node.pool; done"
                        .formatted(pool));
        try (TwoNodes nodes = new TwoNodes("throughput-replication", PATIENCE)) {
            shell("head -c %dM /dev/urandom > %s/database".formatted(MIB, nodes.volume()));
            nodes.startHere(folder, pool + "-" + ClusterConfig.NODE + "/volumes");
            nodes.awaitNodes();
            nodes.declare(TwoNodes.spec("""
                    port: 1
                    command: [sleep, infinity]
                    probe: {kind: command, command: ["true"]}
                    replication: {targets: [a, b], interval: 1h}
                    """));
            nodes.await(
                    "a replica",
                    () -> !nodes.messages(ReplicaReport.Replicated.class).isEmpty());
            Duration took =
                    nodes.messages(ReplicaReport.Replicated.class).getFirst().took();
            print("replication", rate(took.toNanos()), bareReplication(pool));
        } finally {
            shell("zpool destroy %s-a; zpool destroy %<s-b".formatted(pool));
        }
    }

    /** With a table of segments behind the code, whose second entry spans 4 GiB. */
    private static byte[] bootSector() {
        return ByteBuffer.allocate(1 << 20)
                .put(HexFormat.of().parseHex(BOOT_CODE))
                .put(0x50, HexFormat.of().parseHex("0f00507c00000000ffff00000092cf00"))
                .putShort(510, (short) 0x55aa)
                .array();
    }

    private static double migration(TwoNodes nodes, String to) throws IOException, InterruptedException {
        nodes.migrateTo(to);
        ReplicaReport.TransferUnderWay last =
                nodes.messages(ReplicaReport.TransferUnderWay.class).getLast();
        assertThat(last.bytes()).isGreaterThan((long) MIB << 19);
        return last.bytes() / 1048576.0 / (last.took().toNanos() / 1e9);
    }

    private double bareMigration(Path disk) throws IOException, InterruptedException {
        String uri = "{\"uri\":\"tcp:127.0.0.1:%d\"}".formatted(TwoNodes.freePort());
        Process source = qemu("a", "client", "-drive", "format=raw,if=virtio,snapshot=on,file=" + disk);
        Process target =
                qemu("b", "server", "-drive", "format=raw,if=virtio,snapshot=on,file=" + disk, "-incoming", "defer");
        try (MonitorDialog from = new MonitorDialog(folder.resolve("a.qmp"), PATIENCE);
                MonitorDialog to = new MonitorDialog(folder.resolve("b.qmp"), PATIENCE)) {
            while (!from.ask("human-monitor-command", "{\"command-line\":\"xp/1xb 0x7e00\"}")
                    .line()
                    .contains("0x01")) {
                Thread.sleep(100);
            }
            for (MonitorDialog each : List.of(from, to)) {
                each.ask("migrate-set-parameters", "{\"tls-creds\":\"tls\",\"max-bandwidth\":1099511627776}");
            }
            to.ask("migrate-incoming", uri);
            long began = System.nanoTime();
            from.ask("migrate", uri);
            assertThat(new MigrationMonitor(from).awaitEnd()).isEqualTo("postmigrate");
            return rate(System.nanoTime() - began);
        } finally {
            source.destroyForcibly().waitFor();
            target.destroyForcibly().waitFor();
        }
    }

    private Process qemu(String node, String endpoint, String... more) throws IOException, InterruptedException {
        Path socket = folder.resolve(node + ".qmp");
        Files.deleteIfExists(socket);
        List<String> command =
                new ArrayList<>(List.of("taskset", "-c", TwoNodes.processorOf(node), "qemu-system-x86_64"));
        command.addAll(List.of("-nodefaults", "-display", "none", "-m", MIB + "M", "-object", credentials(endpoint)));
        command.addAll(List.of("-qmp", "unix:" + socket + ",server=on,wait=off"));
        command.addAll(List.of(more));
        Process qemu = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        while (qemu.isAlive() && Files.notExists(socket)) {
            Thread.sleep(20);
        }
        return qemu;
    }

    private String credentials(String endpoint) {
        return "tls-creds-psk,id=tls,dir=" + folder + ",endpoint=" + endpoint;
    }

    private double mirror(TwoNodes nodes) throws IOException {
        String node = nodes.guest().runners().getFirst().node();
        MachineSockets sockets = MachineSockets.of(new NodeFolder(folder.resolve(node)).run(), TwoNodes.GUEST);
        return write(sockets.people());
    }

    /** The same driver quorum, with qemu-nbd as the other node. */
    private double bareMirror() throws IOException, InterruptedException {
        shell("rm -f a.raw b.raw; truncate -s 2G a.raw b.raw");
        int port = TwoNodes.freePort();
        shell(
                "taskset -c %s qemu-nbd --fork -f raw -b 127.0.0.1 -p %d --object %s --tls-creds tls b.raw > /dev/null 2>&1"
                        .formatted(TwoNodes.processorOf("b"), port, credentials("server")));
        String drive =
                "if=none,id=disk0,driver=quorum,vote-threshold=2,read-pattern=fifo,children.0.driver=file,children.0.filename=%s,"
                        + "children.1.driver=nbd,children.1.host=127.0.0.1,children.1.port=%d,children.1.tls-creds=tls";
        Process qemu = qemu("a", "client", "-S", "-drive", drive.formatted(folder.resolve("a.raw"), port));
        try {
            return write(folder.resolve("a.qmp"));
        } finally {
            qemu.destroyForcibly().waitFor();
        }
    }

    /** Eight requests of 1 MiB are under way at a time, and a flush follows each eight. */
    private static double write(Path monitor) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(monitor, PATIENCE)) {
            long began = System.nanoTime();
            for (int at = 1; at <= MIB; at++) {
                io(qemu, "aio_write -q -P 7 %dM 1M".formatted(at));
                if (at % 8 == 0) {
                    io(qemu, "aio_flush");
                }
            }
            io(qemu, "flush");
            return rate(System.nanoTime() - began);
        }
    }

    private static void io(MonitorDialog qemu, String command) throws IOException {
        qemu.ask(
                "human-monitor-command",
                "{\"command-line\":%s}".formatted(MonitorDialog.quoted("qemu-io disk0 \"" + command + "\"")));
    }

    /** The server speaks on its standard streams, so it needs no port. */
    private double bareReplication(String pool) throws IOException {
        shell("mkdir -p /run/sshd; ssh-keygen -q -t ed25519 -N '' -f key");
        long began = System.nanoTime();
        shell("""
                snapshot=$(zfs list -H -t snapshot -o name -r %s-a | head -n 1)
                server="taskset -c %s /usr/sbin/sshd -i -f /dev/null -h $PWD/key -o StrictModes=no -o AuthorizedKeysFile=$PWD/key.pub"
                taskset -c %s zfs send "$snapshot" | taskset -c %<s ssh -q -F none -i key -o "ProxyCommand=$server" \\
                  -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null b zfs receive -u %1$s-b/bare
                """.formatted(pool, TwoNodes.processorOf("b"), TwoNodes.processorOf("a")));
        return rate(System.nanoTime() - began);
    }

    private void shell(String script) throws IOException {
        Command.Result result = Command.of("bash", "-ec", script)
                .with(process -> process.directory(folder.toFile()))
                .withErrors()
                .within(PATIENCE)
                .run();
        assertThat(result.succeeded()).as(result::output).isTrue();
    }

    private static double rate(long nanos) {
        return MIB / (nanos / 1e9);
    }

    private static void print(String what, double own, double bare) {
        System.out.printf("measured: %s %.0f MiB/s, bare %.0f MiB/s%n", what, own, bare);
    }
}
