package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;

/** Small disks for tests, in every format. */
public final class Disks {

    public static final UUID EFI_SYSTEM = UUID.fromString("c12a7328-f81f-11d2-ba4b-00a0c93ec93b");
    public static final UUID BIOS_BOOT = UUID.fromString("21686148-6449-6e6f-744e-656564454649");
    public static final UUID MICROSOFT_RESERVED = UUID.fromString("e3c9e316-0b5c-4db8-817d-f92df00215ae");
    static final int SIZE = 4 << 20;

    private static final int SECTOR = 512;

    private Disks() {}

    static void needQemu() {
        Assumptions.assumeTrue(SearchPath.here().has("qemu-img"), "no qemu-img here: infra/ci/prepare installs it (apt-get install qemu-utils)");
    }

    /** The first MiB of a disk with a GPT. */
    public static byte[] gpt(boolean bootCode, UUID... partitions) {
        ByteBuffer disk = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);
        mbr(disk, bootCode, 0xee);
        disk.put(SECTOR, "EFI PART".getBytes(StandardCharsets.US_ASCII)).putInt(SECTOR + 80, 128).putInt(SECTOR + 84, 128);
        for (int i = 0; i < partitions.length; i++) {
            int at = 2 * SECTOR + i * 128;
            long high = partitions[i].getMostSignificantBits();
            disk.putInt(at, (int) (high >>> 32)).putShort(at + 4, (short) (high >>> 16)).putShort(at + 6, (short) high);
            disk.duplicate().order(ByteOrder.BIG_ENDIAN).putLong(at + 8, partitions[i].getLeastSignificantBits());
        }
        return disk.array();
    }

    public static byte[] mbr(boolean bootCode, int type) {
        ByteBuffer disk = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);
        mbr(disk, bootCode, type);
        return disk.array();
    }

    private static void mbr(ByteBuffer disk, boolean bootCode, int type) {
        disk.put(0, (byte) (bootCode ? 0xeb : 0)).put(446 + 4, (byte) type).putShort(510, (short) 0xaa55);
    }

    /** A raw disk that begins so, and holds something in its middle. */
    static Path raw(Path file, byte[] head) throws IOException {
        byte[] disk = java.util.Arrays.copyOf(head, SIZE);
        byte[] row = "a row that must be there afterwards".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(row, 0, disk, SIZE / 2, row.length);
        return Files.write(file, disk);
    }

    /** The same disk in another format. */
    static Path converted(Path raw, Path to, String driver, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("convert", "-f", "raw", "-O", driver));
        for (String option : options) {
            command.addAll(List.of("-o", option));
        }
        command.addAll(List.of(raw.toString(), to.toString()));
        qemuImg(command.toArray(String[]::new));
        return to;
    }

    static void qemuImg(String... arguments) {
        List<String> command = new ArrayList<>(List.of("qemu-img"));
        command.addAll(List.of(arguments));
        Tool.Result ended = Tool.run(command);
        assertThat(ended.status()).as("%s: %s", command, ended.said()).isZero();
    }
}
