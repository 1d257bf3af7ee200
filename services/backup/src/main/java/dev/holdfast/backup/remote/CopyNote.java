package dev.holdfast.backup.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.core.backup.OffsiteCopy;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Objects;

/** The file {@code _copy/config} of a target, which tells the nodes of its off-site copy. */
public final class CopyNote {

    public static final String FOLDER = "_copy";
    /** The text is never longer. */
    public static final int BYTES = 2048;

    private static final int LONGEST_TROUBLE = 600;

    private CopyNote() {}

    public static String text(OffsiteCopy copy) {
        return text(copy, null);
    }

    /** @param sha256 of the manifest that this run wrote; null if it wrote none */
    public static String text(OffsiteCopy copy, String sha256) {
        return new ObjectMapper()
                .createObjectNode()
                .put("at", Objects.toString(copy.at(), null))
                .put("lockedUntil", Objects.toString(copy.lockedUntil(), null))
                .put("sha256", sha256)
                .put("trouble", copy.trouble() == null ? null : bounded(copy.trouble()))
                .toString();
    }

    /** A note that cannot be read is a trouble: it must not pass for a target without a copy. */
    public static OffsiteCopy read(byte[] text, Instant now) {
        try {
            JsonNode note = new ObjectMapper().readTree(text);
            if (note.has("at")) {
                String trouble = note.path("trouble").textValue();
                return new OffsiteCopy(
                        time(note.path("at")),
                        time(note.path("lockedUntil")),
                        trouble == null ? null : bounded(trouble),
                        now);
            }
        } catch (IOException | DateTimeException | ArithmeticException malformed) {
            // As one that lacks its fields.
        }
        return new OffsiteCopy(null, null, "its note " + FOLDER + "/config cannot be read", now);
    }

    /** The log keeps milliseconds. */
    private static Instant time(JsonNode value) {
        return value.isTextual()
                ? Instant.ofEpochMilli(Instant.parse(value.asText()).toEpochMilli())
                : null;
    }

    private static String bounded(String trouble) {
        String plain = trouble.replaceAll("[^ -~]", "?");
        return plain.length() <= LONGEST_TROUBLE ? plain : plain.substring(0, LONGEST_TROUBLE - 3) + "...";
    }
}
