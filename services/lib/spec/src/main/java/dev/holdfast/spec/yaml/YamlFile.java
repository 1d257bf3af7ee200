package dev.holdfast.spec.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads a small text file that a person wrote: UTF-8, or UTF-16 with a byte order mark. */
public final class YamlFile {

    private YamlFile() {}

    /**
     * The text, without its byte order mark.
     *
     * @param refusal makes the exception from a phrase such as "does not exist"
     */
    public static <E extends Exception> String text(Path file, int mostBytes, Function<String, E> refusal) throws E {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(mostBytes + 1);
        } catch (IOException unreadable) {
            throw refusal.apply(reason(file, unreadable));
        }
        if (bytes.length > mostBytes) {
            throw refusal.apply("is larger than the limit of " + mostBytes + " bytes");
        }
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            return reader.readAllAsString();
        } catch (IOException foreign) {
            throw refusal.apply(reason(file, foreign));
        }
    }

    private static String reason(Path file, IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "does not exist";
            case AccessDeniedException _ ->
                "cannot be read by user " + System.getProperty("user.name") + ". Check its owner";
            case CharacterCodingException _ -> "is not UTF-8 text. Save it as UTF-8";
            default -> Files.isDirectory(file) ? "is a folder: name a file" : "cannot be read: " + failure.getMessage();
        };
    }
}
