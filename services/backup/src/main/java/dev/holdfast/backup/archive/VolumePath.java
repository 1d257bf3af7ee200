package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A path in a volume, and how restic is told of it.
 *
 * @param text without a slash at either end; empty for the top
 */
record VolumePath(String text) {

    private static final char UNKNOWN = '\uFFFD';
    /** Java encodes the arguments of a process by the locale. */
    private static final boolean UTF_8_ARGUMENTS =
            StandardCharsets.UTF_8.name().equals(System.getProperty("sun.jnu.encoding"));

    /** As a person wrote it; null is the top. */
    static VolumePath of(String written) throws BackupException {
        List<String> names = Arrays.stream((written == null ? "" : written).split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (names.contains("..")) {
            throw new BackupException(
                    Kind.OTHER, "'" + written + "' has '..' in it. Give the path from the top of the volume.");
        }
        return new VolumePath(String.join("/", names));
    }

    /** As restic shows a path of which each character is one byte here. */
    static VolumePath ofBytes(String bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1));
        CharBuffer out = CharBuffer.allocate(bytes.length());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        for (CoderResult result = decoder.decode(in, out, true);
                result.isError();
                result = decoder.decode(in, out, true)) {
            in.get();
            out.put(UNKNOWN);
        }
        return new VolumePath(out.flip().toString());
    }

    /** Whether the other path is in this folder: directly, or at any depth. */
    boolean contains(String other, boolean recursive) {
        String prefix = text.isEmpty() ? "" : text + "/";
        return other.length() > prefix.length()
                && other.startsWith(prefix)
                && (recursive || other.indexOf('/', prefix.length()) < 0);
    }

    /** This path if restic can be given it exactly, or else the nearest folder above it that it can. */
    VolumePath passable() {
        return new VolumePath(Arrays.stream(text.split("/"))
                .takeWhile(name -> name.codePoints().allMatch(VolumePath::isPassable))
                .collect(Collectors.joining("/")));
    }

    String below(String root) {
        return text.isEmpty() ? root : root + "/" + text;
    }

    /** For {@code --include}. It matches only this path, but for characters that cannot be passed: any one stands for each. */
    String pattern(String root) {
        StringBuilder pattern = new StringBuilder(root + "/");
        text.codePoints().forEach(each -> {
            if ("\\[]*?".indexOf(each) >= 0) {
                pattern.append('\\');
            }
            pattern.appendCodePoint(isPassable(each) ? each : '?');
        });
        return pattern.toString();
    }

    private static boolean isPassable(int character) {
        return character > 0 && (character < 0x80 || UTF_8_ARGUMENTS && character != UNKNOWN);
    }
}
