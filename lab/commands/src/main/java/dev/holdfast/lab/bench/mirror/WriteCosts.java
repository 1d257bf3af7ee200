package dev.holdfast.lab.bench.mirror;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.process.Command;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.qemu.monitor.QuorumDrive;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** What writes cost one running machine: alone, with snapshots, with its mirror, and with QEMU's quorum over a bare socket. */
record WriteCosts(MirroredMachine machine, Consumer<Fields> results) {
    static final String LAST = "writes with the mirror";
    static final String COMMITS = "commits with the mirror";

    private static final Duration EACH = Duration.ofSeconds(10);
    private static final long DISK_BYTES = 1L << 30;
    /** Behind its file system. */
    private static final int FIRST_MIB = 512;

    private static final int SEQUENTIAL_MIB = 128;
    private static final int REQUEST_MIB = 4;

    /** Each once, one after the other. */
    void run() throws IOException {
        machine.unmirror();
        machine.change(spec -> spec.with(
                GuestSpec::machine,
                spec.machine()
                        .with(
                                MachineSpec::disks,
                                List.of(spec.machine().disks().getFirst().with(MachineDisk::sizeBytes, DISK_BYTES)))));
        machine.await("its larger disk", guest -> guest.disks().containsValue(DISK_BYTES));
        catchUp();
        machine.ask(OperatorCommand.PauseReplication::new);
        measure("writes alone");
        measureBare();
        machine.ask(OperatorCommand.ResumeReplication::new);
        catchUp();
        measure("writes with snapshots");
        machine.mirror();
        catchUp();
        measure(LAST);
    }

    /** Only the commits with its mirror. */
    void commits() throws IOException {
        machine.mirror();
        catchUp();
        try (MonitorDialog qemu = new MonitorDialog(machine.sockets().people(), MirroredMachine.PATIENCE)) {
            results.accept(commitCosts(COMMITS, qemu));
        }
    }

    /** So that none pays for the large writes of the one before. */
    private void catchUp() {
        machine.replicate();
        machine.replicate();
    }

    private void measureBare() throws IOException {
        Path disk = machine.disk(machine.owner());
        Path copy = machine.cluster().local().folder().root().resolve("bare.raw");
        Path socket = machine.sockets().folder().resolve("bare");
        Command.of("cp", "--sparse=always", disk.toString(), copy.toString())
                .within(MirroredMachine.PATIENCE)
                .run();
        Durable.sync(copy);
        Files.deleteIfExists(socket);
        Process export = new ProcessBuilder(
                        "qemu-nbd",
                        "-f",
                        "raw",
                        "-x",
                        "bare",
                        "--cache=writeback",
                        "-k",
                        socket.toString(),
                        copy.toString())
                .inheritIO()
                .start();
        try (MonitorDialog qemu = new MonitorDialog(machine.sockets().mirror(), MirroredMachine.PATIENCE)) {
            Waiting.until(() -> Files.exists(socket), EACH);
            Files.setOwner(socket, Files.getOwner(disk));
            QuorumDrive drive = new QuorumDrive(qemu, "disk0", disk);
            drive.attach(socket, "bare");
            measure("writes with quorum over a bare socket");
            drive.detach();
        } finally {
            export.destroy();
            Files.delete(copy);
        }
    }

    private void measure(String what) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(machine.sockets().people(), MirroredMachine.PATIENCE)) {
            Fields figures = commitCosts(what, qemu);
            long begun = System.nanoTime();
            for (int mib = FIRST_MIB; mib < FIRST_MIB + SEQUENTIAL_MIB; mib += REQUEST_MIB) {
                io(qemu, "write -q %dM %dM".formatted(mib, REQUEST_MIB));
            }
            io(qemu, "flush");
            results.accept(figures.and(
                    "sequentialMibPerSecond", SEQUENTIAL_MIB * 1_000_000_000L / (System.nanoTime() - begun)));
        }
    }

    private Fields commitCosts(String what, MonitorDialog qemu) throws IOException {
        try (Committer client = new Committer(machine.guest().spec().address(), Duration.ZERO)) {
            Waiting.pause(Duration.ofSeconds(2));
            QemuMessage before = qemu.ask("query-blockstats", "{}");
            int commits = client.commits();
            Waiting.pause(EACH);
            Fields figures =
                    Fields.of("what", what).and("commitsPerSecond", (client.commits() - commits) / EACH.toSeconds());
            QemuMessage after = qemu.ask("query-blockstats", "{}");
            return figures.and("writeMicros", micros(before, after, "wr"))
                    .and("flushMicros", micros(before, after, "flush"));
        }
    }

    private static long micros(QemuMessage before, QemuMessage after, String kind) {
        ToLongFunction<String> more = counter -> after.numbers(kind + counter).sum()
                - before.numbers(kind + counter).sum();
        return more.applyAsLong("_total_time_ns") / more.applyAsLong("_operations") / 1000;
    }

    private static void io(MonitorDialog qemu, String command) throws IOException {
        qemu.ask(
                "human-monitor-command",
                "{\"command-line\":" + MonitorDialog.quoted("qemu-io disk0 \"" + command + "\"") + "}");
    }
}
