package dev.holdfast.view.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdfast.core.backup.Backup;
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
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads what {@code backup list -o json} wrote, in UTF-8 or UTF-16. */
public final class BackupListFile {

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    private static final Set<String> KEEPS = Set.of("keep", "removedKeep");

    private BackupListFile() {}

    /**
     * A backup that the log knows.
     *
     * @param guest its storage name, which is that of its repository
     * @param at when it was complete, by the clock of its node
     * @param keep the guest's; null if it is not known
     * @param verdict of its last proof that passed or failed; null for none
     * @param requested whether a person asked for it
     * @param removal of its guest; null while that exists, and in the list of a release before 0.4
     */
    public record Line(
            String guest,
            String target,
            String id,
            Instant at,
            BackupKeep keep,
            Proof.Verdict verdict,
            boolean requested,
            boolean incomplete,
            BackupLedger.Removal removal) {

        /** The same as the log gives it. */
        public static Line of(BackupLedger.Entry entry, BackupKeep keep) {
            Backup backup = entry.backup();
            return new Line(
                    entry.repository(),
                    backup.target(),
                    backup.id(),
                    backup.at(),
                    keep,
                    entry.verdict().map(Proof::verdict).orElse(null),
                    entry.requested(),
                    backup.isIncomplete(),
                    entry.removal());
        }

        public boolean isProven() {
            return verdict == Proof.Verdict.PROVEN;
        }
    }

    /**
     * Hands on each backup that the log knows, and no snapshot that only the target listed.
     *
     * @param name of the file, for errors
     * @return whether it says which backups are of removed guests, which releases before 0.4 do not
     * @throws Failure if it is cut or is something else
     */
    public static boolean read(InputStream in, String name, Consumer<Line> each) throws IOException {
        boolean namesRemovals = true;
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
                    namesRemovals &= values.containsKey("removedBy");
                }
            }
            return namesRemovals;
        } catch (JsonProcessingException broken) {
            throw wrong(
                    name,
                    broken.getLocation() == null ? line : broken.getLocation().getLineNr(),
                    "it is cut, or is no JSON");
        } catch (IllegalArgumentException | DateTimeException bad) {
            throw wrong(name, line, bad.getMessage());
        }
    }

    /** The plain values of an object, and those of its keeps, as {@code keep.dailyMs}. */
    private static Map<String, String> values(JsonParser json) throws IOException {
        Map<String, String> values = new HashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            JsonToken token = json.nextToken();
            if (token == JsonToken.START_OBJECT && KEEPS.contains(field)) {
                values(json).forEach((inner, value) -> values.put(field + "." + inner, value));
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
        return new Line(
                values.getOrDefault("repository", required(values, "guest")),
                required(values, "target"),
                id,
                Instant.parse(required(values, "at")),
                keep(values, "keep."),
                verdict(values.get("verdict")),
                Boolean.parseBoolean(values.get("requested")),
                Boolean.parseBoolean(values.get("incomplete")),
                values.get("removedBy") == null
                        ? null
                        : new BackupLedger.Removal(
                                Long.parseLong(values.get("removedBy")), keep(values, "removedKeep.")));
    }

    private static BackupKeep keep(Map<String, String> values, String prefix) {
        return values.get(prefix + "dailyMs") == null
                ? null
                : BackupKeep.builder()
                        .set(BackupKeep::daily, millis(values, prefix + "dailyMs"))
                        .set(BackupKeep::weekly, millis(values, prefix + "weeklyMs"))
                        .set(BackupKeep::monthly, millis(values, prefix + "monthlyMs"))
                        .build();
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
