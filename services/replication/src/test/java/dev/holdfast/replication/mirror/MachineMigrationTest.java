package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MigrationPause;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The memory of a real QEMU, with the command line of a node, arrives whole although the machine keeps writing to it. */
@Tag("long")
@Timeout(120)
class MachineMigrationTest {

    /** Counts up one word in each of the pages from 64 KiB to 576 KiB, for ever. */
    private static final String BOOT_CODE = "fab800108ed866ff0600000500013d009072f1ebec";

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();
    private final Map<String, LocalMachine> machines = new HashMap<>();

    @AfterEach
    void end() {
        started.forEach(qemu -> qemu.destroyForcibly().onExit().join());
    }

    @Test
    void aMachineThatWritesTooFastIsSlowedAndNoWriteIsMissed() throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        try (MonitorDialog source = start("a", false);
                MonitorDialog target = start("b", true)) {
            while (ByteBuffer.wrap(memory(source)).getShort(0x8f002) == 0) {
                Thread.sleep(50);
            }
            MigrationMonitor migration = new MigrationMonitor(source);
            migration.begin(MachineSockets.of(folder, "b").memory(), 2 << 20);
            while (migration.status().equals("running")
                    && migration.progress().number("cpu-throttle-percentage").isEmpty()) {
                Thread.sleep(50);
            }
            assertThat(migration.status()).as("it is slowed, and stays").isEqualTo("running");
            MigrationPause pause = new MigrationPause();
            while (migration.status().equals("running")) {
                pause.adjust(migration, migration.progress());
                Thread.sleep(50);
            }

            assertThat(migration.awaitEnd()).isEqualTo("postmigrate");
            assertThat(new MigrationMonitor(target).awaitEnd()).isEqualTo("paused");
            assertThat(Arrays.mismatch(memory(source), memory(target)))
                    .as("first byte that differs")
                    .isEqualTo(-1);
        }
    }

    @Test
    void aLaterProcessResumesASourceThatStaysAndATargetThatHasArrived() throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        try (MonitorDialog source = start("a", false);
                MonitorDialog target = start("b", true)) {
            new MigrationMonitor(source).begin(MachineSockets.of(folder, "b").memory(), Long.MAX_VALUE);
            assertThat(new MigrationMonitor(source).awaitEnd()).isEqualTo("postmigrate");
            assertThat(new MigrationMonitor(target).awaitEnd()).isEqualTo("paused");

            Arrival.finishFor(machines.get("b"));
            assertThat(new MigrationMonitor(target).status())
                    .as("before the hand-over")
                    .isEqualTo("paused");
            Departure.stay(machines.get("a"));
            assertThat(new MigrationMonitor(source).status()).isEqualTo("running");

            Files.createFile(machines.get("b").sockets().arrived());
            Arrival.finishFor(machines.get("b"));
            assertThat(new MigrationMonitor(target).status()).isEqualTo("running");
            target.ask("stop", "{}");
            Arrival.finishFor(machines.get("b"));
            assertThat(new MigrationMonitor(target).status())
                    .as("paused by a person")
                    .isEqualTo("paused");
        }
    }

    private byte[] memory(MonitorDialog qemu) throws IOException {
        Path file = folder.resolve("memory.raw");
        qemu.ask("pmemsave", "{\"val\":0,\"size\":655360,\"filename\":" + MonitorDialog.quoted(file.toString()) + "}");
        return Files.readAllBytes(file);
    }

    private MonitorDialog start(String node, boolean isTarget) throws IOException, InterruptedException {
        Path live = Files.createDirectory(folder.resolve("live-" + node));
        Files.write(
                live.resolve("system.raw"),
                ByteBuffer.allocate(1 << 20)
                        .put(HexFormat.of().parseHex(BOOT_CODE))
                        .putShort(510, (short) 0x55aa)
                        .array());
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "busy")
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 128L << 20)
                                .set(MachineSpec::cpu, "qemu64")
                                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                                .set(
                                        MachineSpec::disks,
                                        List.of(MachineDisk.builder()
                                                .set(MachineDisk::file, "system.raw")
                                                .build()))
                                .build())
                .build();
        MachineSockets sockets = MachineSockets.of(folder, node);
        List<String> command =
                MachineProgram.of(spec, live, "127.0.0.1", sockets, node).command();
        started.add(new ProcessBuilder(isTarget ? MachineProgram.awaitingMemory(command, sockets) : command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        while (started.getLast().isAlive() && Files.notExists(isTarget ? sockets.memory() : sockets.screen())) {
            Thread.sleep(10);
        }
        var order = new GuestEvent.StartGuest("busy", 1, node, new Incarnation(1, 1), false, spec);
        machines.put(node, new LocalMachine(order, live, sockets, () -> "127.0.0.1", () -> true));
        return new MonitorDialog(sockets.people(), Duration.ofMinutes(1));
    }
}
