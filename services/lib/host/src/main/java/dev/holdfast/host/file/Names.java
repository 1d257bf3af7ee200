package dev.holdfast.host.file;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Names of files as Linux has them: bytes in no particular encoding. Here a path is a string of which each character is
 * one byte. So it is the same on every node, whatever the locale of the process, and no name is impossible.
 */
public final class Names {

    private static final String REPLACEMENT = of("\uFFFD".getBytes(StandardCharsets.UTF_8));

    private Names() {}

    public static String of(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static byte[] bytes(String name) {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Whether the first release can write the name: it reads names as UTF-8 and refuses a replacement character. */
    public static boolean isPlainText(String name) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes(name)));
            return !name.contains(REPLACEMENT);
        } catch (CharacterCodingException otherBytes) {
            return false;
        }
    }

    /** For people: as UTF-8 if it is, and otherwise with what is not ASCII as {@code \xfc}. */
    public static String readable(String name) {
        if (isPlainText(name)) {
            return new String(bytes(name), StandardCharsets.UTF_8);
        }
        StringBuilder readable = new StringBuilder();
        name.chars().forEach(each -> readable.append(each < 0x80 ? String.valueOf((char) each) : "\\x%02x".formatted(each)));
        return readable.toString();
    }

    /** The bytes of a file's absolute path, which its URI keeps. */
    public static String absolute(Path file) {
        String path = URLDecoder.decode(file.toUri().getRawPath().replace("+", "%2B"), StandardCharsets.ISO_8859_1);
        return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * The file of that name as Java knows it. Java turns a string into bytes by the locale, but keeps the bytes that a
     * URI names.
     */
    public static Path resolve(Path folder, String path) {
        if (path.chars().allMatch(each -> each < 0x80)) {
            return folder.resolve(path);
        }
        StringBuilder uri = new StringBuilder("file:///");
        for (char each : path.toCharArray()) {
            boolean plain = each == '/' || each < 0x80 && Character.isLetterOrDigit(each);
            uri.append(plain ? String.valueOf(each) : "%%%02X".formatted((int) each));
        }
        Path absolute = Path.of(URI.create(uri.toString()));
        return folder.resolve(absolute.subpath(0, absolute.getNameCount()));
    }
}
