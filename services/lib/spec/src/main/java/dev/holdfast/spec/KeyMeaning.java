package dev.holdfast.spec;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.schemas.FieldDoc;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.YamlSection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the schemas say of the keys of the guest's file, with the units and values of that file. Values are in backticks. */
public final class KeyMeaning {

    private KeyMeaning() {}

    /** @param same all keys of one path */
    public static String of(List<GuestKey> same) {
        List<Class<? extends Record>> kinds = same.getFirst().field().form().records();
        return kinds.isEmpty()
                ? same.stream().map(each -> of(each.field())).distinct().collect(Collectors.joining(" "))
                : kinds.stream()
                        .map(kind -> "`" + RecordYaml.kindOf(kind) + "`: " + FieldDoc.ofRecord(kind))
                        .collect(Collectors.joining(" "));
    }

    /** That of one field, or of a section. */
    public static String of(Field field) {
        FieldDoc schema = FieldDoc.of(field.component());
        String doc = withUnits(schema.text())
                + (schema.symbols().isEmpty() ? "" : " ")
                + Pattern.compile("\\b([A-Z][A-Z0-9_]+):")
                        .matcher(schema.symbols())
                        .replaceAll(found -> "`" + YamlSection.word(found.group(1)) + "`:");
        return new GuestKey("", field)
                        .kind()
                        .map(kind -> "For `" + kind + "`. ")
                        .orElse("")
                + doc.replace(" in bytes", "")
                        .replace("Null:", field.form().name().endsWith("none") ? "`none`:" : "Left out:")
                        .replace("0s: never", "`none`: never")
                        .replaceAll(" Default: [^.]*\\.", "");
    }

    /** In days, if it is several whole ones. */
    static String text(Duration time) {
        return time.toDays() > 1 && Objects.equals(time, Duration.ofDays(time.toDays()))
                ? time.toDays() + "d"
                : DurationText.of(time).replace(" ", "").replaceFirst("^0ms", "0s");
    }

    private static String withUnits(String doc) {
        String[] parts = doc.replaceFirst(", in milliseconds, (?!at most )(?=[a-z]+ )", " ")
                .split(",? in milliseconds", 2);
        return parts.length == 1
                ? parts[0]
                : parts[0]
                        + Pattern.compile("\\b\\d+\\b(?![a-z])")
                                .matcher(parts[1].replace("Ms ", " "))
                                .replaceAll(found -> text(Duration.ofMillis(Long.parseLong(found.group()))));
    }
}
