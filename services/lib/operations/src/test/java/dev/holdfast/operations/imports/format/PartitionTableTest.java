package dev.holdfast.operations.imports.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.imports.Disks;
import org.junit.jupiter.api.Test;

/** What a disk says of the machine that boots from it. */
class PartitionTableTest {

    @Test
    void anEfiSystemPartitionAloneMeansUefi() {
        assertThat(new PartitionTable(Disks.gpt(false, Disks.EFI_SYSTEM)).firmware()).contains(Firmware.UEFI);
        assertThat(new PartitionTable(Disks.mbr(false, 0xef)).firmware()).contains(Firmware.UEFI);
    }

    @Test
    void aDiskThatBothCanBootStaysWithTheBios() {
        assertThat(new PartitionTable(Disks.gpt(true, Disks.BIOS_BOOT, Disks.EFI_SYSTEM)).firmware()).contains(Firmware.BIOS);
        assertThat(new PartitionTable(Disks.mbr(true, 0x83)).firmware()).contains(Firmware.BIOS);
    }

    @Test
    void windowsOnAGptBootsByUefiWhateverCodeStandsInFront() {
        PartitionTable windows = new PartitionTable(Disks.gpt(true, Disks.EFI_SYSTEM, Disks.MICROSOFT_RESERVED));

        assertThat(windows.firmware()).contains(Firmware.UEFI);
        assertThat(windows.isOfWindows()).isTrue();
        assertThat(new PartitionTable(Disks.mbr(true, 0x07)).isOfWindows()).isTrue();
        assertThat(new PartitionTable(Disks.gpt(false, Disks.EFI_SYSTEM)).isOfWindows()).isFalse();
    }

    @Test
    void aDiskThatBootsNothingSaysNothing() {
        assertThat(new PartitionTable(new byte[1 << 20]).firmware()).isEmpty();
        assertThat(new PartitionTable(new byte[10]).firmware()).isEmpty();
        assertThat(new PartitionTable(Disks.gpt(false)).firmware()).isEmpty();
    }
}
