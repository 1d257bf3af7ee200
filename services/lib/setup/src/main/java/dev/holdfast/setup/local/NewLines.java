package dev.holdfast.setup.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The lines that are added to a log file from now on. */
public final class NewLines {

    private static final int MOST_BYTES = 1 << 20;

    private final Path file;
    private long position;

    public NewLines(Path file) {
        this.file = file;
        this.position = file.toFile().length();
    }

    /** The whole lines since the last call, at most the last MiB of them; none if the file cannot be read. */
    public List<String> read() {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long length = log.length();
            boolean rotated = length < position;
            position = Math.max(rotated ? 0 : position, length - MOST_BYTES);
            byte[] added = new byte[(int) (length - position)];
            log.seek(position);
            log.readFully(added);
            int whole = added.length;
            while (whole > 0 && added[whole - 1] != '\n') {
                whole--;
            }
            position += whole;
            return new String(added, 0, whole, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
