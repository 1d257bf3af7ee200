package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * The image of a disk: a file, a block device, or a member of an archive, which is read in there.
 *
 * @param offset where it begins in the file, in bytes
 * @param length 0 if it is all of the file
 */
public record DiskImage(Path file, ImageFormat format, long offset, long length) {

    private static final int SECTOR = 512;

    public DiskImage {
        file = file.toAbsolutePath().normalize();
    }

    public static DiskImage of(Path file, ImageFormat format) {
        return new DiskImage(file, format, 0, 0);
    }

    /**
     * How qemu-img(1) is told which image it is. An absolute path has no prefix that QEMU could take for a protocol.
     *
     * @param before for example {@code if=}
     */
    public List<String> named(String before) {
        if (length == 0) {
            return List.of("-f", format.driver(), before + file);
        }
        long sectors = (length + SECTOR - 1) / SECTOR;
        return List.of("--image-opts", before + "driver=%s,file.driver=raw,file.offset=%d,file.size=%d,file.file.driver=file,"
                .formatted(format.driver(), offset, sectors * SECTOR) + "file.file.filename=" + file.toString().replace(",", ",,"));
    }

    /** Some of its bytes, fewer at its end. */
    byte[] bytes(long from, int count) {
        long most = length == 0 ? count : Math.max(0, Math.min(count, length - from));
        ByteBuffer buffer = ByteBuffer.allocate((int) most);
        try (FileChannel channel = FileChannel.open(file)) {
            while (buffer.hasRemaining() && channel.read(buffer, offset + from + buffer.position()) >= 0) {
                // on to the rest
            }
        } catch (IOException unreadable) {
            throw Failure.badInput(file + ": cannot be read: " + Reason.of(unreadable));
        }
        byte[] read = new byte[buffer.position()];
        buffer.flip().get(read);
        return read;
    }
}
