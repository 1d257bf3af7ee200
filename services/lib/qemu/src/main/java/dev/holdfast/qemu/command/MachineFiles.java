package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files in a volume that hold a machine's state, by their paths in it.
 *
 * @param firmware the UEFI variables and the state of the TPM
 */
public record MachineFiles(List<String> disks, List<String> firmware) {

    /** @param machine null for a program, which has none */
    public static MachineFiles of(MachineSpec machine) {
        if (machine == null) {
            return new MachineFiles(List.of(), List.of());
        }
        List<String> firmware = new ArrayList<>();
        if (machine.firmware() == MachineSpec.Firmware.UEFI) {
            firmware.add(UefiFiles.variablesOf(machine));
        }
        if (machine.tpm()) {
            firmware.add(Tpm.FOLDER + "/" + Tpm.STATE);
        }
        List<String> disks = machine.disks().stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK)
                .map(disk -> Path.of(disk.file()).normalize().toString())
                .toList();
        return new MachineFiles(disks, List.copyOf(firmware));
    }

    public List<String> all() {
        return Stream.concat(disks.stream(), firmware.stream()).toList();
    }
}
