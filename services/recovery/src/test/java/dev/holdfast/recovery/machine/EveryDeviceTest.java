package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineNetwork.Model;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineSpec.Accelerator;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.core.guest.MachineSpec.HardwareClock;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether the QEMU of this machine takes what {@link QemuCommand} says. Nothing is booted. */
class EveryDeviceTest {

    @Test
    void qemuTakesEveryKindOfDeviceOfBothChipsets(@TempDir Path node) throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(),
                "QEMU is not installed; infra/ci/prepare installs it (apt-get install qemu-system-x86)");
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/share/OVMF")), "OVMF is not installed; infra/ci/prepare installs it");
        Path volume = Files.createDirectories(node.resolve("volumes/office/live"));
        // The account of the machine has to reach its disc.
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path disc = Files.write(node.resolve("a,disc.iso"), new byte[2048]);
        List<MachineDisk> disks = List.of(
                MachineDisk.builder()
                        .set(MachineDisk::file, "system.raw")
                        .set(MachineDisk::serial, "a, b")
                        .set(MachineDisk::wwn, "0x5000c500a1b2c3d5")
                        .set(MachineDisk::bus, Bus.SATA)
                        .set(MachineDisk::sizeBytes, 1L << 20)
                        .build(),
                MachineDisk.builder()
                        .set(MachineDisk::file, disc.toString())
                        .set(MachineDisk::bus, Bus.SATA)
                        .set(MachineDisk::kind, Kind.CDROM)
                        .build(),
                MachineDisk.builder()
                        .set(MachineDisk::file, "data.raw")
                        .set(MachineDisk::bus, Bus.SCSI)
                        .set(MachineDisk::serial, "12345678901234567890")
                        .set(MachineDisk::wwn, "0x5000c500a1b2c3d4")
                        .set(MachineDisk::sizeBytes, 1L << 20)
                        .build(),
                MachineDisk.builder().set(MachineDisk::file, "fast.raw").set(MachineDisk::sizeBytes, 1L << 20).build());

        for (Firmware firmware : Firmware.values()) {
            String type = firmware == Firmware.BIOS ? "pc-i440fx-7.2" : null;
            MachineSpec machine = MachineSpec.builder()
                    .set(MachineSpec::memoryBytes, 128L << 20)
                    .set(MachineSpec::cpus, 2)
                    .set(MachineSpec::cpu, "max")
                    .set(MachineSpec::type, type)
                    .set(MachineSpec::firmware, firmware)
                    .set(MachineSpec::disks, disks)
                    .set(MachineSpec::network, List.of(card("18080", Model.E1000E), card("18081", Model.VIRTIO), card("18082", Model.E1000)))
                    .set(MachineSpec::agent, true)
                    .set(MachineSpec::clock, HardwareClock.LOCALTIME)
                    .set(MachineSpec::accelerator, Accelerator.EMULATED)
                    .build();
            GuestSpec spec = GuestSpec.builder()
                    .set(GuestSpec::name, "office")
                    .set(GuestSpec::address, "127.77.99.1")
                    .set(GuestSpec::port, 18080)
                    .set(GuestSpec::probe, ProbeSpec.Http.builder().build())
                    .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                    .set(GuestSpec::machine, machine)
                    .build()
                    .with(GuestSpec::probe, ProbeSpec.Agent.builder().build());
            assertThat(ending(spec, volume, node)).as(firmware.name())
                    .isEqualTo("it did not shut down within 0 ms of the power button, and its power was cut");
        }
        assertThat(volume.resolve("uefi-variables.fd")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "pc-q35-7.2, 16, 8", "pc-q35-7.2, 17, 1", "pc-q35-7.2, 32, 8", "pc-q35-7.2, 26, 0", "pc-q35-7.2, 27, 0",
        "pc-i440fx-7.2, 15, 8", "pc-i440fx-7.2, 16, 1", "pc-i440fx-7.2, 26, 0", "pc-i440fx-7.2, 32, 0"
    })
    void asManyDisksAsAreAllowedLeaveTheCardsTheirSlots(String type, int disks, int cards, @TempDir Path node) throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(), "QEMU is not installed; infra/ci/prepare installs it");
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 64L << 20)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::type, type)
                .set(MachineSpec::disks, IntStream.range(0, disks).mapToObj(disk -> MachineDisk.builder()
                        .set(MachineDisk::file, disk + ".raw")
                        .set(MachineDisk::sizeBytes, 1L << 20)
                        .build()).toList())
                .set(MachineSpec::network, IntStream.range(0, cards).mapToObj(card -> card("1809" + card, Model.VIRTIO)).toList())
                .set(MachineSpec::agent, true)
                .set(MachineSpec::accelerator, Accelerator.EMULATED)
                .build();
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "office")
                .set(GuestSpec::address, "127.77.99.1")
                .set(GuestSpec::port, 18090)
                .set(GuestSpec::probe, ProbeSpec.Http.builder().build())
                .set(GuestSpec::machine, machine)
                .build();

        assertThat(ending(spec, Files.createDirectories(node.resolve("live")), node)).endsWith("its power was cut");
    }

    private static MachineNetwork card(String port, Model model) {
        return MachineNetwork.builder()
                .set(MachineNetwork::forward, Map.of(port, 80))
                .set(MachineNetwork::model, model)
                .build();
    }

    private static String ending(GuestSpec spec, Path volume, Path node) throws Exception {
        MachineSockets sockets = MachineSockets.of(node.resolve("run"), spec.name());
        Path said = node.resolve("qemu.log");
        Process qemu = new ProcessBuilder(MachineProgram.of(spec, volume, spec.address(), sockets, "test").command())
                .redirectErrorStream(true).redirectOutput(said.toFile()).start();
        try (MachineRun run = new MachineRun(spec.name(), sockets)) {
            while (qemu.isAlive() && !Files.exists(sockets.serial())) {
                Thread.sleep(20);
            }
            // Its monitor listens before the devices are made, and answers after.
            try (MonitorDialog monitor = new MonitorDialog(sockets.copies(), Duration.ofMinutes(1))) {
                monitor.ask("query-status", "{}");
            } catch (IOException ended) {
                throw new AssertionError(Files.readString(said), ended);
            }
            run.end(Duration.ZERO, grace -> {
                boolean ended = qemu.destroyForcibly().onExit().orTimeout(10, TimeUnit.SECONDS).join() != null;
                assertThat(ended).isTrue();
                return new Answer.Given<>(Exit.ofShellStatus(qemu.exitValue()));
            });
            return run.ending(null);
        } finally {
            qemu.destroyForcibly();
        }
    }
}
