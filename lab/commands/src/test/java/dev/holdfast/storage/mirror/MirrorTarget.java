package dev.holdfast.storage.mirror;

import dev.holdfast.lab.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** A change on a mirror's link and in its write log, with a true checksum. */
@NullMarked
public final class MirrorTarget implements FuzzTarget {
    private final Change change = new Change();

    @Override
    public List<byte[]> seeds() throws IOException {
        ByteBuffer write = new Change()
                .set(Change.Kind.WRITE, "disk.raw", 4096, 8, FuzzTarget.stream(new byte[8]))
                .encoded();
        return List.of(Arrays.copyOf(write.array(), write.limit()));
    }

    @Override
    public void parse(byte[] input, Path folder) {
        byte[] checked = input.clone();
        if (input.length >= 2 * Integer.BYTES) {
            CRC32C checksum = new CRC32C();
            checksum.update(input, Integer.BYTES, input.length - Integer.BYTES);
            ByteBuffer.wrap(checked).putInt((int) checksum.getValue());
        }
        try {
            change.read(FuzzTarget.stream(checked));
        } catch (IOException _) {
            return;
        }
        change.file();
        change.data();
        // Its memory grows with the size of the disk.
        if (change.offset() + change.length() < 1L << 40) {
            change.noteIn(new HashMap<>());
        }
    }
}
