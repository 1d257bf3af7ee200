package dev.holdfast.backup.disk;

import java.io.IOException;

/** What a partition holds, by the marks at its beginning. */
public enum Content {
    EXT("ext2-4"),
    FAT("FAT"),
    NTFS("NTFS"),
    XFS("XFS"),
    BTRFS("Btrfs"),
    LVM("LVM"),
    ENCRYPTED("encrypted"),
    SWAP("swap"),
    UNKNOWN("unknown");

    private final String label;

    Content(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Whether a person may look for files in it. */
    boolean hasFiles() {
        return this != SWAP && this != UNKNOWN;
    }

    static Content at(RawImage image, long offset) throws IOException {
        if (image.holds(offset + 3, "NTFS    ")) {
            return NTFS;
        }
        if (image.holds(offset, "LUKS") || image.holds(offset + 3, "-FVE-FS-")) {
            return ENCRYPTED;
        }
        if (image.holds(offset, "XFSB")) {
            return XFS;
        }
        if (image.holds(offset + 54, "FAT1") || image.holds(offset + 82, "FAT32")) {
            return FAT;
        }
        if (image.holds(offset + 512, "LABELONE")) {
            return LVM;
        }
        if (image.holds(offset + 1080, "S\u00ef")) {
            return EXT;
        }
        if (image.holds(offset + 0x10040, "_BHRfS_M")) {
            return BTRFS;
        }
        return image.holds(offset + 4086, "SWAPSPACE2") ? SWAP : UNKNOWN;
    }
}
