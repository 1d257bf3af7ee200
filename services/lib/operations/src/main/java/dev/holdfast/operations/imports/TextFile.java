package dev.holdfast.operations.imports;

import dev.holdfast.spec.yaml.TypedText;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text as people have it: in UTF-8, UTF-16 or Latin-1, with a byte order mark or without. */
public final class TextFile {

    /** Real ones have some kilobytes. */
    private static final int MOST_BYTES = 8 << 20;
    private static final Pattern DECLARED = Pattern.compile("\\A\\s*<\\?xml[^>]*encoding\\s*=\\s*[\"'](\\p{Alnum}[\\w.-]*)[\"']");

    private TextFile() {}

    /** @throws Failure if it cannot be read, or is no description of anything */
    public static String read(Path file) {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw Failure.badInput(file + ": larger than " + (MOST_BYTES >> 20) + " MiB, the limit for a machine description");
            }
            return decode(bytes);
        } catch (IOException unreadable) {
            throw Failure.badInput(file + ": cannot be read: " + Reason.of(unreadable));
        }
    }

    public static String decode(byte[] bytes) {
        Charset found = TypedText.charsetOf(bytes);
        String text = new String(bytes, found.name().startsWith("UTF") ? found : declared(bytes));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** What the first line of XML says, else the code page of Western Europe. */
    private static Charset declared(byte[] bytes) {
        Matcher line = DECLARED.matcher(new String(bytes, 0, Math.min(bytes.length, 200), StandardCharsets.ISO_8859_1));
        boolean known = line.find() && Charset.isSupported(line.group(1)) && !line.group(1).toUpperCase().startsWith("UTF");
        return known ? Charset.forName(line.group(1)) : Charset.forName("windows-1252");
    }
}
