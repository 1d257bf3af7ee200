package dev.holdfast.operations.restore;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * How far a restore onto a node is, so that the same command can go on after an interruption.
 *
 * @param backup id of what is staged
 * @param whole whether all of it was staged; the guest may have taken it since
 * @param untied the rules that a replaced guest gets back; null until it is tied to its node
 */
record RestoreNote(Purpose purpose, String backup, boolean whole, Rules untied) {

    /** What the data is for. */
    enum Purpose {
        COPY,
        REPLACE,
        RETURN
    }

    /** A guest's {@code nodes.allowed} and {@code nodes.preferred}. */
    record Rules(List<String> allowed, List<String> preferred) {}

    static Optional<RestoreNote> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties values = new Properties();
        try {
            values.load(new StringReader(Files.readString(file)));
            return Optional.of(new RestoreNote(
                    Purpose.valueOf(values.getProperty("purpose", "")),
                    values.getProperty("backup", ""),
                    Boolean.parseBoolean(values.getProperty("whole")),
                    values.containsKey("allowed")
                            ? new Rules(names(values, "allowed"), names(values, "preferred"))
                            : null));
        } catch (IllegalArgumentException damaged) {
            throw new IOException(file + " is damaged. Delete it to start again", damaged);
        }
    }

    void write(Path file) throws IOException {
        Properties values = new Properties();
        values.setProperty("purpose", purpose.name());
        values.setProperty("backup", backup);
        values.setProperty("whole", Boolean.toString(whole));
        if (untied != null) {
            values.setProperty("allowed", String.join(",", untied.allowed()));
            values.setProperty("preferred", String.join(",", untied.preferred()));
        }
        StringWriter text = new StringWriter();
        values.store(text, null);
        AtomicFile.replace(file, text.toString());
    }

    private static List<String> names(Properties values, String key) {
        String text = values.getProperty(key, "");
        return text.isEmpty() ? List.of() : List.of(text.split(","));
    }
}
