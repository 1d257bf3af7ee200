package dev.holdfast.encoding.input;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The value that stands for a record that was too large: a line of text that says why, then the beginning of the value.
 * No release takes it for one of our records or for a removal.
 */
public final class Oversized {

    /** So many bytes of a key and of a value are kept. */
    public static final int BEGINNING = 256;

    private static final String MARK = "too large: ";
    private static final byte[] MARK_BYTES = MARK.getBytes(StandardCharsets.US_ASCII);
    private static final int LONGEST_LINE = 200;

    private Oversized() {}

    /** Why a record of that size is too large. */
    public static String because(long bytes, int limit) {
        return bytes + " bytes unpacked, the limit is " + limit;
    }

    /** @param value null if there is none */
    public static byte[] note(String why, byte[] value) {
        byte[] line = (MARK + why + "\n").getBytes(StandardCharsets.US_ASCII);
        byte[] kept = value == null ? new byte[0] : beginning(value);
        return ByteBuffer.allocate(line.length + kept.length)
                .put(line)
                .put(kept)
                .array();
    }

    /** Null for null. */
    public static byte[] beginning(byte[] bytes) {
        return bytes == null || bytes.length <= BEGINNING ? bytes : Arrays.copyOf(bytes, BEGINNING);
    }

    /** The first line of a note; empty for any other value. */
    public static Optional<String> reasonIn(byte[] value) {
        int mark = MARK_BYTES.length;
        if (value == null || value.length < mark || !Arrays.equals(value, 0, mark, MARK_BYTES, 0, mark)) {
            return Optional.empty();
        }
        return new String(value, 0, Math.min(value.length, LONGEST_LINE), StandardCharsets.US_ASCII)
                .lines()
                .findFirst();
    }
}
