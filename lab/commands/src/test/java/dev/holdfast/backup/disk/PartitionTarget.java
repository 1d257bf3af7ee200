package dev.holdfast.backup.disk;

import dev.holdfast.lab.fuzz.FuzzTarget;
import dev.holdfast.operations.imports.format.PartitionTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The partition table of a guest's disk, as backups and imports read it. */
@NullMarked
public final class PartitionTarget implements FuzzTarget {
    private static final int SECTOR = 512;

    @Override
    public List<byte[]> seeds() {
        return Stream.of(0x83, 0x05, 0xee).map(PartitionTarget::disk).toList();
    }

    private static byte[] disk(int type) {
        ByteBuffer disk = ByteBuffer.allocate(36 * SECTOR).order(ByteOrder.LITTLE_ENDIAN);
        disk.put(450, (byte) type).putInt(454, 1).putInt(458, 30).putShort(510, (short) 0xaa55);
        disk.put(SECTOR, "EFI PART".getBytes(StandardCharsets.US_ASCII));
        disk.putLong(SECTOR + 72, 2).putInt(SECTOR + 80, 4).putInt(SECTOR + 84, 128);
        return disk.putLong(2 * SECTOR, 1)
                .putLong(2 * SECTOR + 32, 34)
                .putLong(2 * SECTOR + 40, 35)
                .array();
    }

    @Override
    public void parse(byte[] input, Path folder) throws IOException {
        new PartitionTable(input).firmware();
        Partitions.of(new RawImage(Files.write(folder.resolve("disk.raw"), input)));
    }
}
