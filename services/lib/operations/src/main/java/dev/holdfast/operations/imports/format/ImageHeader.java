package dev.holdfast.operations.imports.format;

import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.view.Failure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Looks at the first bytes of an image before QEMU does: whether it is what it is said to be, and whole in itself. One that
 * points to further files could have QEMU read any file of this host.
 */
public final class ImageHeader {

    private static final int LENGTH = 64 << 10;
    private static final int SECTOR = 512;

    private static final String QCOW = "QFI\u00fb";
    private static final String VMDK = "KDMV";
    private static final String OLD_VMDK = "COWD";
    private static final String VMDK_TEXT = "# Disk DescriptorFile";
    private static final String VHDX = "vhdxfile";
    private static final String VHD = "conectix";
    /** At its place in the file, see vdi.c of QEMU. */
    private static final byte[] VDI = {0x7f, 0x10, (byte) 0xda, (byte) 0xbe};
    private static final int VDI_AT = 0x40;

    private static final long DATA_FILE = 1L << 2;
    private static final int DIFFERENCING = 4;

    private final DiskImage image;
    private final byte[] head;

    private ImageHeader(DiskImage image) {
        this.image = image;
        this.head = image.bytes(0, LENGTH);
    }

    /** @throws Failure if it is another format, or not all of a disk */
    public static void check(DiskImage image) {
        new ImageHeader(image).check();
    }

    /** Whether its first bytes are those of its format. */
    static boolean fits(DiskImage image) {
        return new ImageHeader(image).found() == image.format();
    }

    private void check() {
        ImageFormat found = found();
        if (found != image.format()) {
            String is = found == ImageFormat.RAW ? "not in that format" : found.name().toLowerCase();
            throw refused("should be %s, but its content is %s%s".formatted(image.format().name().toLowerCase(), is,
                    found == ImageFormat.RAW ? ". It may be damaged or incomplete" : ". If that is right, add --format "
                            + found.name().toLowerCase()));
        }
        switch (image.format()) {
            case QCOW2 -> checkQcow2();
            case VMDK -> checkVmdk();
            case VHD -> checkVhd();
            case RAW -> checkRaw();
            case VHDX, VDI -> { }
        }
    }

    private void checkRaw() {
        if (head.length < LENGTH && TextFile.decode(head).indexOf(0) < 0) {
            throw refused("is empty or a text, not a disk. The name of a machine's description must end in .conf, .xml or .ovf");
        }
    }

    private ImageFormat found() {
        if (begins(QCOW)) {
            return ImageFormat.QCOW2;
        }
        if (begins(VMDK) || begins(OLD_VMDK) || begins(VMDK_TEXT)) {
            return ImageFormat.VMDK;
        }
        if (begins(VHDX)) {
            return ImageFormat.VHDX;
        }
        boolean vdi = head.length > VDI_AT + VDI.length
                && Arrays.equals(Arrays.copyOfRange(head, VDI_AT, VDI_AT + VDI.length), VDI);
        if (vdi) {
            return ImageFormat.VDI;
        }
        // One of fixed size has it at its end alone, and is a raw disk otherwise.
        boolean vhd = begins(VHD) || image.format() == ImageFormat.VHD && footer().length == SECTOR;
        return vhd ? ImageFormat.VHD : ImageFormat.RAW;
    }

    /** See docs/interop/qcow2.txt of QEMU. */
    private void checkQcow2() {
        ByteBuffer header = whole(head, 80);
        int version = header.getInt(4);
        if (version < 2) {
            throw refused("uses qcow version 1. Convert it first: qemu-img convert -f qcow -O qcow2 OLD NEW");
        }
        if (header.getLong(8) != 0) {
            throw refused("holds only the changes to a backing image. " + flatten());
        }
        if (header.getInt(32) != 0) {
            throw refused("is encrypted: decrypt it first, with qemu-img convert");
        }
        if (version >= 3 && (header.getLong(72) & DATA_FILE) != 0) {
            throw refused("keeps its data in another file. " + flatten());
        }
    }

    private void checkVmdk() {
        if (begins(VMDK_TEXT)) {
            if (image.length() != 0) {
                throw refused("holds only a disk descriptor. The archive must hold the disk as a single file");
            }
            VmdkText.check(image.file(), new String(head, StandardCharsets.ISO_8859_1), true);
        } else if (begins(VMDK)) {
            ByteBuffer header = whole(head, 44).order(ByteOrder.LITTLE_ENDIAN);
            if (header.getLong(12) == 0) {
                throw refused("holds only a disk descriptor. The data is in another file");
            }
            long at = header.getLong(28) * SECTOR;
            long size = Math.min(header.getLong(36) * SECTOR, LENGTH);
            if (at > 0 && size > 0) {
                VmdkText.check(image.file(), new String(image.bytes(at, (int) size), StandardCharsets.ISO_8859_1), false);
            }
        }
    }

    private void checkVhd() {
        byte[] footer = begins(VHD) ? head : footer();
        if (whole(footer, 64).getInt(60) == DIFFERENCING) {
            throw refused("holds only the changes since its parent. Merge it in Hyper-V, then import the result");
        }
    }

    /** @param least up to the last field that is read */
    private ByteBuffer whole(byte[] header, int least) {
        if (header.length < least) {
            throw refused("ends within its header, so it is incomplete. Copy it again");
        }
        return ByteBuffer.wrap(header);
    }

    /** The last sector of the file, if it is that of a VHD; empty otherwise. */
    private byte[] footer() {
        long size = image.length() == 0 ? image.file().toFile().length() : image.length();
        byte[] last = size < SECTOR ? new byte[0] : image.bytes(size - SECTOR, SECTOR);
        return new String(last, StandardCharsets.ISO_8859_1).startsWith(VHD) ? last : new byte[0];
    }

    private boolean begins(String magic) {
        return head.length >= magic.length()
                && new String(head, 0, magic.length(), StandardCharsets.ISO_8859_1).equals(magic);
    }

    private String flatten() {
        return "Merge both files with 'qemu-img convert -O qcow2 " + image.file().getFileName() + " whole.qcow2'";
    }

    private Failure refused(String why) {
        return Failure.badInput(image.file() + ": " + why);
    }
}
