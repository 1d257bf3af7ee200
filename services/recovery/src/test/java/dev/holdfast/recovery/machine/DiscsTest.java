package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine whose disc is gone. */
@Timeout(120)
class DiscsTest {

    private static final String DISKS = "{file: system.raw, size: 1MiB}, {file: /no/a.iso, kind: cdrom, bus: sata},"
            + " {file: /no/b.iso, kind: cdrom, bus: scsi}, {file: c.iso, kind: cdrom, bus: virtio}";

    @TempDir
    private Path volume;

    @BeforeEach
    void needsQemu() {
        assumeTrue(QemuProgram.find().isPresent(), "QEMU is missing: apt-get install qemu-system-x86");
    }

    @Test
    void qemuStartsWithAnEmptyDriveOnEachBus() throws IOException, InterruptedException {
        Files.write(volume.resolve("system.raw"), new byte[1 << 20]);
        MachineProgram program = program();
        assertThat(program.missingDiscs()).containsExactly("/no/a.iso", "/no/b.iso", "c.iso");

        List<String> command = new ArrayList<>(program.command());
        command.addAll(List.of("-S", "-monitor", "stdio"));
        Process qemu = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            qemu.getOutputStream().write("info block\nquit\n".getBytes(StandardCharsets.UTF_8));
            qemu.getOutputStream().flush();
            assertThat(new String(qemu.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("disk1: [not inserted]", "disk2: [not inserted]", "null-co");
            assertThat(qemu.waitFor()).isZero();
        } finally {
            qemu.destroyForcibly();
        }
    }

    @Test
    void aMachineThatIsYetToBeInstalledIsRefusedEachTime() {
        assertThatThrownBy(this::program).isInstanceOf(Lack.class).hasMessageContaining("/no/a.iso");
        assertThatThrownBy(this::program).isInstanceOf(Lack.class);
    }

    @Test
    void aMemoryIsNotCarriedFromAFullDriveToAnEmptyOne() throws IOException {
        Files.write(volume.resolve("system.raw"), new byte[1 << 20]);
        Path likeness = new MachineSockets(volume.resolve("run")).likeness();
        program();
        String without = Files.readString(likeness);
        Files.write(volume.resolve("c.iso"), new byte[2048]);
        program();

        assertThat(Files.readString(likeness)).isNotEqualTo(without);
    }

    private MachineProgram program() throws IOException {
        String text = "name: shop\nport: 22\nprobe: {kind: tcp}\n"
                + "machine: {memory: 64MiB, accelerator: emulated, cpu: max, disks: [" + DISKS + "]}";
        GuestSpec spec = ((GuestSpecReading.Accepted) GuestSpecFile.parse("shop", text)).spec();
        return MachineProgram.of(spec, volume, "127.0.0.1", new MachineSockets(volume.resolve("run")), "test");
    }
}
