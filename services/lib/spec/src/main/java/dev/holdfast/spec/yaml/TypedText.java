package dev.holdfast.spec.yaml;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** YAML as editors save it and as people paste it. */
public final class TypedText {

    private static final String TAB = "    ";

    private TypedText() {}

    /** Decodes UTF-8, UTF-16 or Latin-1, and replaces tabs, line ends and typographic characters by what YAML knows. */
    public static String of(byte[] bytes) {
        return new String(bytes, charsetOf(bytes))
                .replaceAll("[\\uFEFF\\u200B]", "")
                .replaceAll("\r\n?", "\n")
                .replace("\t", TAB)
                .replaceAll("[\\u00A0\\u202F]", " ")
                .replaceAll("[\\u201C\\u201D]", "\"")
                .replaceAll("[\\u2018\\u2019]", "'");
    }

    /** UTF-16 or UTF-8 if the bytes are that, else the code page of Western Europe. */
    public static Charset charsetOf(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[1] == 0 || bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe)) {
            return StandardCharsets.UTF_16LE;
        }
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff)) {
            return StandardCharsets.UTF_16BE;
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException older) {
            return Charset.forName("windows-1252");
        }
    }
}
