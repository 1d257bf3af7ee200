package dev.holdfast.storage.manifest;

import java.util.Map;

/**
 * What a file system knows of a file beside its name and content.
 *
 * @param mode all twelve bits, as in chmod
 * @param user number of its owner; {@value #UNKNOWN} in a snapshot that does not keep it
 * @param group number of its group; {@value #UNKNOWN} in a snapshot that does not keep it
 * @param mtime nanoseconds since 1970, as the file system of the owner had it
 * @param extended extended attributes, access control lists among them, in the order of their names; each character of a
 *     value is one byte
 */
public record Attributes(int mode, int user, int group, long mtime, Map<String, String> extended) {

    static final int UNKNOWN = -1;

    /** Whether the snapshot keeps more than the first release did. */
    public boolean isComplete() {
        return user != UNKNOWN;
    }

    /** As the first release keeps them. */
    public static Attributes plain(int mode, long mtime) {
        return new Attributes(mode, UNKNOWN, UNKNOWN, mtime, Map.of());
    }

    /** About what its extended attributes take of the heap. */
    public long extendedBytes() {
        long bytes = 0;
        for (Map.Entry<String, String> attribute : extended.entrySet()) {
            bytes += extendedBytes(attribute.getKey(), attribute.getValue());
        }
        return bytes;
    }

    public static long extendedBytes(String name, String value) {
        return 128 + name.length() + value.length();
    }
}
