package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A file that holds a disk byte for byte. */
record RawImage(Path file) {

    /** Little-endian; zeros where the file has ended. */
    ByteBuffer read(long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(file)) {
            int count = 0;
            while (count >= 0 && bytes.hasRemaining()) {
                count = channel.read(bytes, offset + bytes.position());
            }
        }
        return bytes.clear();
    }

    boolean holds(long offset, String text) throws IOException {
        return new String(read(offset, text.length()).array(), StandardCharsets.ISO_8859_1).equals(text);
    }
}
