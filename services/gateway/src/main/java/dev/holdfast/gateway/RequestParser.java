package dev.holdfast.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.encoding.input.Oversized;
import dev.holdfast.operations.guest.WantedGuest;
import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlSection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a request. JSON is also YAML, so the reader of guest files checks its fields, and says the same of a wrong one. */
final class RequestParser {
    private static final int LONGEST_ID = 200;
    private static final int LONGEST_WHY = 1_000;
    private static final int PROBLEMS_SHOWN = 5;
    private static final int DEEPEST = 20;

    /** As the command line has it. */
    private static final Duration USUAL_MAINTENANCE = Duration.ofHours(1);

    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,40}");
    private static final String EXAMPLE = "{\"request\":\"RequestStop\",\"guest\":\"web-1\"}";

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(DEEPEST)
                            .build())
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    private static final String DECLARE = "DeclareGuest";

    /** All that a program may ask for beside {@link #DECLARE}, by the names of the schemas. */
    private static final Map<String, Function<YamlSection, OperatorCommand.Request>> READERS =
            new TreeMap<>(Map.ofEntries(
                    Map.entry("RequestStart", fields -> new OperatorCommand.RequestStart(guest(fields))),
                    Map.entry("RequestStop", fields -> new OperatorCommand.RequestStop(guest(fields))),
                    Map.entry("RequestDisable", fields -> new OperatorCommand.RequestDisable(guest(fields))),
                    Map.entry("ClearGuest", fields -> new OperatorCommand.ClearGuest(guest(fields))),
                    Map.entry("Switchover", RequestParser::switchover),
                    Map.entry("CancelMove", fields -> new OperatorCommand.CancelMove(guest(fields))),
                    Map.entry("RequestReplication", fields -> new OperatorCommand.RequestReplication(guest(fields))),
                    Map.entry("PauseReplication", fields -> new OperatorCommand.PauseReplication(guest(fields))),
                    Map.entry("ResumeReplication", fields -> new OperatorCommand.ResumeReplication(guest(fields))),
                    Map.entry("RequestBackup", fields -> new OperatorCommand.RequestBackup(guest(fields))),
                    Map.entry("RequestProof", fields -> new OperatorCommand.RequestProof(guest(fields), null)),
                    Map.entry(
                            "TakeSnapshot",
                            fields -> new OperatorCommand.TakeSnapshot(guest(fields), snapshot(fields), false)),
                    Map.entry(
                            "DeleteSnapshot",
                            fields -> new OperatorCommand.DeleteSnapshot(guest(fields), snapshot(fields))),
                    Map.entry(
                            "BeginGuestMaintenance",
                            fields -> new OperatorCommand.BeginGuestMaintenance(
                                    guest(fields), fields.duration("duration", USUAL_MAINTENANCE))),
                    Map.entry("EndGuestMaintenance", fields -> new OperatorCommand.EndGuestMaintenance(guest(fields))),
                    Map.entry("RemoveGuest", fields -> new OperatorCommand.RemoveGuest(guest(fields), false)),
                    Map.entry("BeginMaintenance", fields -> new OperatorCommand.BeginMaintenance(name(fields, "node"))),
                    Map.entry("EndMaintenance", fields -> new OperatorCommand.EndMaintenance(name(fields, "node")))));

    private RequestParser() {}

    /** The values that the field "request" may have. */
    static List<String> types() {
        return Stream.concat(READERS.keySet().stream(), Stream.of(DECLARE))
                .sorted()
                .toList();
    }

    static ProgramRequest parse(byte @Nullable [] value) throws InvalidRequest {
        JsonNode object = objectIn(value);
        Problems problems = new Problems("request");
        Optional<YamlSection> root = YamlDocument.parse(asYaml(object), EXAMPLE, problems);
        String id = root.map(fields -> limited(fields, "id", LONGEST_ID)).orElse(null);
        ProgramRequest request = root.map(fields -> read(id, fields)).orElse(null);
        if (request == null || !problems.isEmpty()) {
            List<Problem> all = problems.all();
            String text = all.stream()
                    .limit(PROBLEMS_SHOWN)
                    .map(RequestParser::sentence)
                    .collect(Collectors.joining("; "));
            throw new InvalidRequest(
                    id, all.getFirst().field().isEmpty() ? null : all.getFirst().field(), text);
        }
        return request;
    }

    private static JsonNode objectIn(byte @Nullable [] value) throws InvalidRequest {
        Optional<String> tooLarge = Oversized.reasonIn(value);
        if (tooLarge.isPresent()) {
            throw new InvalidRequest(null, null, "the request is " + tooLarge.get());
        }
        try {
            JsonNode read = JSON.readTree(TextFile.decode(value == null ? new byte[0] : value));
            if (!read.isObject()) {
                throw new InvalidRequest(null, null, "the request must be a JSON object, such as " + EXAMPLE);
            }
            withoutNulls(read);
            return read;
        } catch (JsonProcessingException broken) {
            throw notJson(broken);
        }
    }

    /** Many libraries write null for a field that is not set. */
    private static void withoutNulls(JsonNode node) {
        if (node.isObject()) {
            node.properties().removeIf(field -> field.getValue().isNull());
        }
        node.forEach(RequestParser::withoutNulls);
    }

    /** The parser's own message quotes the text, which may be a password. */
    private static InvalidRequest notJson(JsonProcessingException broken) {
        String field = broken.getProcessor() instanceof JsonParser parser
                ? parser.getParsingContext().getCurrentName()
                : null;
        JsonLocation at = broken.getLocation();
        return new InvalidRequest(
                null,
                field,
                "the request is not valid JSON"
                        + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr())
                        + (field == null ? "" : ", at or after the field " + field)
                        + ". Send one object with each field once, such as " + EXAMPLE
                        + ". kcat sends each line as a request of its own");
    }

    private static String asYaml(JsonNode object) {
        try {
            return JSON.writeValueAsString(object).replace("\u007f", "\\u007f");
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Null if it is refused. */
    private static @Nullable ProgramRequest read(@Nullable String id, YamlSection fields) {
        String typed = fields.text("request", null);
        Optional<String> type = types().stream()
                .filter(each -> typed != null && each.equalsIgnoreCase(typed.strip()))
                .findFirst();
        if (type.isEmpty()) {
            fields.refuse(
                    "request",
                    typed,
                    (typed == null ? "is missing: it " : "") + "must be one of " + String.join(", ", types()));
            return null;
        }
        String why = Objects.requireNonNullElse(limited(fields, "why", LONGEST_WHY), "");
        ProgramRequest request;
        if (type.get().equals(DECLARE)) {
            request = declaration(id, why, fields);
        } else {
            OperatorCommand.Request asked =
                    Objects.requireNonNull(READERS.get(type.get())).apply(fields);
            boolean force = asked instanceof OperatorCommand.BeginMaintenance && fields.flag("force", false);
            request = new ProgramRequest(id, why, asked, force, null);
        }
        fields.end();
        return request;
    }

    private static @Nullable ProgramRequest declaration(@Nullable String id, String why, YamlSection fields) {
        fields.require("spec", "give the fields of a guest's file as an object");
        return fields.section("spec")
                .flatMap(section -> Optional.ofNullable(RecordYaml.read(GuestSpec.class, section))
                        .map(spec -> WantedGuest.of(spec, section)))
                .map(guest -> new ProgramRequest(
                        id, why, new OperatorCommand.DeclareGuest(guest.spec().name()), false, guest))
                .orElse(null);
    }

    private static OperatorCommand.Request switchover(YamlSection fields) {
        String guest = guest(fields);
        String to = fields.lacks("to") ? null : name(fields, "to");
        boolean cold = fields.flag("cold", false);
        boolean live = fields.flag("live", false);
        if (cold && live) {
            fields.refuse("live", "true", "does not go with cold: give one of them");
        }
        return new OperatorCommand.Switchover(guest, to, cold, 0, live);
    }

    private static String guest(YamlSection fields) {
        return name(fields, "guest");
    }

    private static String name(YamlSection fields, String field) {
        fields.require(field, "add its name");
        String name = fields.text(field, null);
        if (name != null && !NAME.matcher(name).matches()) {
            fields.refuse(field, name, "must be a name of 1 to 40 characters a-z, 0-9 or '-'");
        }
        return Objects.requireNonNullElse(name, "");
    }

    private static String snapshot(YamlSection fields) {
        fields.require("name", "add the snapshot's name");
        return Objects.requireNonNullElse(limited(fields, "name", LONGEST_ID), "");
    }

    /** Null if it is missing, empty or too long. */
    private static @Nullable String limited(YamlSection fields, String field, int longest) {
        String text = fields.text(field, "");
        if (text.length() > longest) {
            fields.refuse(field, null, "has " + text.length() + " characters, and the limit is " + longest);
        }
        return text.isEmpty() || text.length() > longest ? null : text;
    }

    /** Without a value that may be a password: other programs read the answer. */
    private static String sentence(Problem problem) {
        boolean isSecret = GuestKey.all().stream()
                .filter(GuestKey::isSecret)
                .map(key -> "spec." + key.path())
                .anyMatch(key -> problem.field().startsWith(key) || key.startsWith(problem.field() + "."));
        return new Problem(problem.file(), 0, problem.field(), isSecret ? null : problem.value(), problem.rule())
                .atLine();
    }
}
