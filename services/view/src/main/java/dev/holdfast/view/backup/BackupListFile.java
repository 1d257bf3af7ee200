package dev.holdfast.view.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads what {@code backup list -o json} wrote, in UTF-8 or UTF-16. */
public final class BackupListFile {

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    private BackupListFile() {}

    /**
     * A backup that the log knows.
     *
     * @param guest its storage name, which is that of its repository
     * @param at when it was complete, by the clock of its node
     * @param keep the guest's; null if it is not known
     * @param verdict of its last proof that passed or failed; null for none
     * @param requested whether a person asked for it
     */
    public record Line(
            String guest,
            String target,
            String id,
            Instant at,
            BackupKeep keep,
            Proof.Verdict verdict,
            boolean requested) {

        public boolean isProven() {
            return verdict == Proof.Verdict.PROVEN;
        }
    }

    /**
     * Hands on each backup that the log knows, and no snapshot that only the target listed.
     *
     * @param name of the file, for errors
     * @throws Failure if it is cut or is something else
     */
    public static void read(InputStream in, String name, Consumer<Line> each) throws IOException {
        int line = 1;
        try (JsonParser json = FACTORY.createParser(in)) {
            while (json.nextToken() != null) {
                line = json.currentLocation().getLineNr();
                if (json.currentToken() != JsonToken.START_OBJECT) {
                    throw wrong(name, line, "it is no JSON object");
                }
                Map<String, String> values = values(json);
                if (Boolean.parseBoolean(required(values, "onLog"))) {
                    each.accept(line(values));
                }
            }
        } catch (JsonProcessingException broken) {
            throw wrong(
                    name,
                    broken.getLocation() == null ? line : broken.getLocation().getLineNr(),
                    "it is cut, or is no JSON");
        } catch (IllegalArgumentException | DateTimeException bad) {
            throw wrong(name, line, bad.getMessage());
        }
    }

    /** The plain values of an object, with those of its {@code keep}. */
    private static Map<String, String> values(JsonParser json) throws IOException {
        Map<String, String> values = new HashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            JsonToken token = json.nextToken();
            if (token == JsonToken.START_OBJECT && field.equals("keep")) {
                values.putAll(values(json));
            } else if (token.isScalarValue()) {
                values.put(field, json.getValueAsString());
            } else {
                json.skipChildren();
            }
        }
        return values;
    }

    private static Line line(Map<String, String> values) {
        String id = required(values, "id");
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("id '" + id + "' must have 64 hex digits");
        }
        BackupKeep keep = values.get("dailyMs") == null
                ? null
                : BackupKeep.builder()
                        .set(BackupKeep::daily, millis(values, "dailyMs"))
                        .set(BackupKeep::weekly, millis(values, "weeklyMs"))
                        .set(BackupKeep::monthly, millis(values, "monthlyMs"))
                        .build();
        return new Line(
                values.getOrDefault("repository", required(values, "guest")),
                required(values, "target"),
                id,
                Instant.parse(required(values, "at")),
                keep,
                verdict(values.get("verdict")),
                Boolean.parseBoolean(values.get("requested")));
    }

    private static Proof.Verdict verdict(String text) {
        return text == null
                ? null
                : switch (text.toLowerCase(Locale.ROOT)) {
                    case "proven" -> Proof.Verdict.PROVEN;
                    case "failed" -> Proof.Verdict.FAILED;
                    default ->
                        throw new IllegalArgumentException("verdict '" + text + "' must be proven, failed or null");
                };
    }

    private static Duration millis(Map<String, String> values, String field) {
        return Duration.ofMillis(Long.parseLong(required(values, field)));
    }

    private static String required(Map<String, String> values, String field) {
        String value = values.get(field);
        if (value == null) {
            throw new IllegalArgumentException("the field " + field + " is missing");
        }
        return value;
    }

    private static Failure wrong(String name, int line, String what) {
        return Failure.badInput(
                name + ", line " + line + ": " + what + ". Write the file again with './holdfast backup list -o json'");
    }
}
