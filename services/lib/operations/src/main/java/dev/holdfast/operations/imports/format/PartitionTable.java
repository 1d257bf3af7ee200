package dev.holdfast.operations.imports.format;

import dev.holdfast.core.guest.MachineSpec.Firmware;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What the first sectors of a disk say of the machine that boots from it. Where a description names no firmware, this is all there
 * is to go by, and a machine with the wrong one does not boot.
 */
public final class PartitionTable {

    private static final int SECTOR = 512;
    private static final int BOOT_CODE = 440;
    private static final int FIRST_ENTRY = 446;
    private static final int ENTRY = 16;
    private static final int SIGNATURE = 0xaa55;

    private static final int PROTECTIVE = 0xee;
    private static final int EFI_ON_MBR = 0xef;
    private static final int NTFS = 0x07;

    private static final UUID EFI_SYSTEM = UUID.fromString("c12a7328-f81f-11d2-ba4b-00a0c93ec93b");
    private static final UUID BIOS_BOOT = UUID.fromString("21686148-6449-6e6f-744e-656564454649");
    private static final UUID MICROSOFT_RESERVED = UUID.fromString("e3c9e316-0b5c-4db8-817d-f92df00215ae");

    private final byte[] head;
    private final List<Integer> types = new ArrayList<>();
    private final List<UUID> partitions = new ArrayList<>();

    /** @param head the first sectors, 34 or more; fewer are none */
    public PartitionTable(byte[] head) {
        this.head = head;
        ByteBuffer disk = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        if (head.length < 34 * SECTOR || (disk.getShort(SECTOR - 2) & 0xffff) != SIGNATURE) {
            return;
        }
        for (int entry = 0; entry < 4; entry++) {
            types.add(head[FIRST_ENTRY + entry * ENTRY + 4] & 0xff);
        }
        if (types.contains(PROTECTIVE) && new String(head, SECTOR, 8, StandardCharsets.US_ASCII).equals("EFI PART")) {
            int size = Math.clamp(disk.getInt(SECTOR + 84), 128, 4096);
            int count = Math.clamp(disk.getInt(SECTOR + 80), 0, 128);
            for (int at = 2 * SECTOR; count > 0 && at + size <= head.length; at += size, count--) {
                partitions.add(guid(disk, at));
            }
        }
    }

    /** Empty if nothing there boots a machine. */
    public Optional<Firmware> firmware() {
        boolean efi = partitions.contains(EFI_SYSTEM) || types.contains(EFI_ON_MBR);
        // Windows writes boot code for a BIOS into every disk, and starts from a GPT by UEFI alone.
        boolean bios = partitions.isEmpty() ? hasBootCode() : partitions.contains(BIOS_BOOT);
        if (efi && !bios) {
            return Optional.of(Firmware.UEFI);
        }
        return bios || hasBootCode() ? Optional.of(Firmware.BIOS) : Optional.empty();
    }

    public boolean isOfWindows() {
        return partitions.contains(MICROSOFT_RESERVED) || partitions.isEmpty() && types.contains(NTFS);
    }

    private boolean hasBootCode() {
        for (int at = 0; at < BOOT_CODE && at < head.length && !types.isEmpty(); at++) {
            if (head[at] != 0) {
                return true;
            }
        }
        return false;
    }

    /** The first three parts are stored with their lowest byte first. */
    private static UUID guid(ByteBuffer disk, int at) {
        long first = disk.getInt(at) & 0xffffffffL;
        long second = disk.getShort(at + 4) & 0xffffL;
        long third = disk.getShort(at + 6) & 0xffffL;
        long rest = disk.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(at + 8);
        return new UUID(first << 32 | second << 16 | third, rest);
    }
}
