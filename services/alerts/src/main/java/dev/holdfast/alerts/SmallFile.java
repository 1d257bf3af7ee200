package dev.holdfast.alerts;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads a text file that a person wrote: UTF-8, or UTF-16 with a byte order mark. */
final class SmallFile {

    static final int MOST_BYTES = 64 * 1024;

    private SmallFile() {}

    /**
     * The text, without its byte order mark.
     *
     * @param name what messages call the file
     * @throws UnusableReceivers if it cannot be read
     */
    static String text(Path file, String name) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new UnusableReceivers(name + " is larger than the limit of " + MOST_BYTES + " bytes");
            }
            try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
                return reader.readAllAsString();
            }
        } catch (NoSuchFileException missing) {
            throw new UnusableReceivers(name + " does not exist");
        } catch (AccessDeniedException denied) {
            throw new UnusableReceivers(
                    name + " cannot be read by user " + System.getProperty("user.name") + ". Check its owner");
        } catch (CharacterCodingException foreign) {
            throw new UnusableReceivers(name + " is not text. Save it as UTF-8");
        } catch (IOException unreadable) {
            throw new UnusableReceivers(name + (Files.isDirectory(file) ? " is a folder" : " cannot be read"));
        }
    }
}
