package dev.holdfast.qemu.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineSpec.Accelerator;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreparationTest {

    @TempDir
    private Path volume;

    @Test
    void anEmptyDiskIsMadeOnceAndGrowsAndNeverShrinks() throws IOException {
        MachineSpec machine = with(MachineDisk.builder()
                .set(MachineDisk::file, "new/system.raw")
                .set(MachineDisk::sizeBytes, 10L << 30)
                .build());

        new Disks(volume).prepare(machine);

        Path disk = volume.resolve("new/system.raw");
        assertThat(Files.size(disk)).isEqualTo(10L << 30);
        Files.writeString(disk, "a system");
        for (long size : new long[] {2 << 20, 1 << 20}) {
            new Disks(volume).prepare(with(MachineDisk.builder()
                    .set(MachineDisk::file, "new/system.raw")
                    .set(MachineDisk::sizeBytes, size)
                    .build()));
            assertThat(disk).hasSize(2 << 20);
        }
        assertThat(Files.readString(disk).substring(0, 9)).isEqualTo("a system\0");
    }

    @Test
    void aSizeThatTheFileSystemDoesNotAllowKeepsNoMachineDown() throws IOException {
        Path disk = Files.writeString(volume.resolve("system.raw"), "a system");
        long size = 64L << 40;

        new Disks(volume).prepare(with(MachineDisk.builder()
                .set(MachineDisk::file, "system.raw")
                .set(MachineDisk::sizeBytes, size)
                .build()));

        assertThat(disk).hasSize(Disks.canHave(disk, size) ? size : 8);
    }

    @Test
    void aDiskThatIsReplacedUnderARunningMachineIsNoticedByAnyProcess(@TempDir Path run) throws IOException {
        Path disk = Files.writeString(volume.resolve("system.raw"), "a system");
        MachineSpec machine = with(MachineDisk.builder().set(MachineDisk::file, "system.raw").build());
        MachineSockets sockets = new MachineSockets(Files.createDirectory(run.resolve("vm")));
        new RunningDrives(machine, sockets).noteOpened(volume, List.of("system.raw"));
        new RunningDrives(machine, sockets).requireSameFiles(volume);

        Files.move(Files.writeString(volume.resolve("other"), "a system"), disk, StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> new RunningDrives(machine, sockets).requireSameFiles(volume)).hasMessageContaining("was replaced");
    }

    @Test
    void aMissingDiskIsNamedWithWhatToDo() {
        assertThatThrownBy(() -> new Disks(volume).prepare(with(MachineDisk.builder()
                .set(MachineDisk::file, "system.raw")
                .build())))
                .hasMessageContaining(volume.resolve("system.raw").toString())
                .hasMessageContaining("guest import");
    }

    @Test
    void anImageThatIsNotRawIsRefusedUnlessTheGuestHasWrittenItIntoItsDisk() throws IOException {
        Files.write(volume.resolve("system.raw"), new byte[] {'Q', 'F', 'I', (byte) 0xfb, 0, 0, 0, 3});
        MachineSpec machine = with(MachineDisk.builder().set(MachineDisk::file, "system.raw").build());

        assertThatThrownBy(() -> new Disks(volume).requireRaw(machine, _ -> false))
                .hasMessageContaining("is a qcow2 image").hasMessageContaining("qemu-img convert -f qcow2 -O raw");

        new Disks(volume).requireRaw(machine, "system.raw"::equals);
        new Disks(volume).prepare(machine);
        new Disks(volume).checkRestored(machine);
    }

    @Test
    void aLinkOutOfTheVolumeIsNoDisk() throws IOException {
        Files.createSymbolicLink(volume.resolve("system.raw"), Path.of("/etc/hostname"));

        assertThatThrownBy(() -> new Disks(volume).prepare(with(MachineDisk.builder()
                .set(MachineDisk::file, "system.raw")
                .build())))
                .hasMessageContaining("is not a file in the guest's data folder");
    }

    @Test
    void aMissingBridgeAndTooLittleMemoryAreSaidBeforeTheStart() {
        MachineSpec bridged = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 64L << 20)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::bridge, "no-such-br")
                        .build()))
                .set(MachineSpec::accelerator, Accelerator.EMULATED)
                .build();

        assertThatThrownBy(() -> Prerequisites.bridges(bridged, List.of()))
                .hasMessageContaining("this node has no bridge 'no-such-br': create it");
        assertThatThrownBy(() -> Prerequisites.memory(4L << 30, 3L << 30))
                .hasMessage("memory: the machine needs 4GiB and QEMU some 128MiB more, and this node has 3GiB left: "
                        + "stop another guest, or give it less");
    }

    @Test
    void aDeviceWithoutTheProcessorsExtensionIsNoHardwareVirtualization() {
        assertThat(HardwareVirtualization.isNamedIn("model name\t: X\nflags\t\t: fpu vme svm lm\n")).isTrue();
        assertThat(HardwareVirtualization.isNamedIn("flags\t\t: fpu vmx\n")).isTrue();
        assertThat(HardwareVirtualization.isNamedIn("flags\t\t: fpu hypervisor svm_lock\nvmx flags\t: vnmi\n")).isFalse();
    }

    @Test
    void aNodeWithoutKvmSaysWhatToDo() {
        assertThatThrownBy(() -> HardwareVirtualization.check(false, List.of()))
                .hasMessageContainingAll("no hardware virtualization (/dev/kvm)", "VT-x or AMD-V", "'accelerator: emulated'");
    }

    private static MachineSpec with(MachineDisk disk) {
        return MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 64L << 20)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::disks, List.of(disk))
                .set(MachineSpec::accelerator, Accelerator.EMULATED)
                .build();
    }
}
