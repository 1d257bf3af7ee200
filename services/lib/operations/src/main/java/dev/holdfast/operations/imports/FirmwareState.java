package dev.holdfast.operations.imports;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.operations.imports.format.ForeignMachine;
import dev.holdfast.qemu.command.Tpm;
import dev.holdfast.qemu.command.UefiFiles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Takes the TPM's state and the UEFI variables out of a source's small disks, or names them as left out. */
final class FirmwareState {

    /** "swtpmlin": all states of swtpm in one file, as Proxmox keeps them (swtpm_nvstore_linear.h). */
    private static final long SWTPM_MAGIC = 0x737774706d6c696eL;
    /** Offset and length of the lasting state, which is the first in the header's table. */
    private static final int SWTPM_FIRST_ENTRY = 12;

    /** "_FVH" in the header of a firmware volume, behind its length (UEFI Platform Initialization, volume 3). */
    private static final int VOLUME_SIGNATURE = 0x4856465f;

    private static final int VOLUME_LENGTH_AT = 32;
    private static final int HEADER_BYTES = 512;

    private FirmwareState() {}

    static List<Part> of(ForeignMachine machine) {
        List<Part> parts = new ArrayList<>();
        if (machine.tpm != null) {
            head(machine.tpm)
                    .flatMap(FirmwareState::tpm)
                    .ifPresentOrElse(
                            parts::add,
                            () -> leaveOut(machine, machine.tpm, "the keys in its TPM. It gets a new, empty TPM"));
            machine.notes.add(
                    "BitLocker will ask for its recovery key, because the firmware changes. Suspend it first, or have that key ready");
        }
        if (machine.uefiVariables != null && machine.firmware == MachineSpec.Firmware.UEFI) {
            head(machine.uefiVariables)
                    .flatMap(head -> variables(head, machine.secureBoot))
                    .ifPresentOrElse(
                            parts::add,
                            () -> leaveOut(
                                    machine,
                                    machine.uefiVariables,
                                    "its UEFI variables. It boots from EFI/BOOT/BOOTX64.EFI on its disk"));
        }
        return parts;
    }

    private static void leaveOut(ForeignMachine machine, ForeignMachine.State state, String what) {
        String remedy = state.remedy().isEmpty() ? "" : ". To bring them, add " + state.remedy();
        machine.leaveOut(
                state.label(),
                what
                        + (state.image() == null
                                ? remedy
                                : ". " + state.image().file() + " holds none that can be used here"));
    }

    private static Optional<ByteBuffer> head(ForeignMachine.State state) {
        return Optional.ofNullable(state.image())
                .filter(image -> MachineDraft.checked(image) >= HEADER_BYTES)
                .map(image -> ByteBuffer.wrap(QemuImg.headOf(image)).order(ByteOrder.LITTLE_ENDIAN));
    }

    private static Optional<Part> tpm(ByteBuffer head) {
        if (head.getLong(0) != SWTPM_MAGIC || head.get(Long.BYTES) != 1) {
            return Optional.empty();
        }
        return range(head, head.getInt(SWTPM_FIRST_ENTRY), head.getInt(SWTPM_FIRST_ENTRY + Integer.BYTES))
                .map(state -> new SmallPart(Tpm.FOLDER, Tpm.STATE, state));
    }

    /** A logical volume is longer than the variables in it. */
    private static Optional<Part> variables(ByteBuffer head, boolean secureBoot) {
        if (head.getInt(VOLUME_LENGTH_AT + Long.BYTES) != VOLUME_SIGNATURE) {
            return Optional.empty();
        }
        return range(head, 0, head.getLong(VOLUME_LENGTH_AT))
                .flatMap(content -> UefiFiles.nameOfVariables(secureBoot, content.length)
                        .map(name -> new SmallPart(name, null, content)));
    }

    private static Optional<byte[]> range(ByteBuffer head, int offset, long length) {
        return offset < 0 || length <= 0 || length > head.limit() - offset
                ? Optional.empty()
                : Optional.of(Arrays.copyOfRange(head.array(), offset, offset + (int) length));
    }
}
