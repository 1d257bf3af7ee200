package dev.holdfast.operations.imports;

import dev.holdfast.view.output.Wording;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A guest's file as a person would write it: one field a line, and above it where it comes from. */
public final class GuestText {

    /** What YAML takes for text without quotes, wherever it stands; numbers with a unit among it. */
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null|true|false)$)[A-Za-z/$][A-Za-z0-9./_@%=${}+-]*|--?[A-Za-z][A-Za-z0-9./_@%=${}+-]*|[0-9]+[A-Za-z]+");

    private static final String TIED = "   # its data is there; 'guest import … --add' lets other nodes take it once it runs";
    private static final Pattern ALLOWED = Pattern.compile("(?m)allowed: \\[(][ \\t]*$|[^\\]]*]" + Pattern.quote(TIED) + ")");

    private final StringBuilder text = new StringBuilder();

    private GuestText() {}

    /**
     * The file.
     *
     * @param source where the guest comes from
     * @param nodes where it may run; empty means everywhere
     */
    public static String of(Draft draft, String source, List<String> nodes) {
        GuestText file = new GuestText();
        file.comment("Imported from " + source + ": " + draft.summary() + ".");
        draft.leftOut().forEach(each -> file.comment("Left out: " + each));
        file.comment(Wording.here("infra/examples/guest.yaml explains the fields."));
        file.mapping(draft.fields(), "");
        file.text.append("\nnodes:\n  ").append(allowed(nodes)).append('\n');
        return file.text.toString();
    }

    private static String allowed(List<String> nodes) {
        return "allowed: [" + String.join(", ", nodes) + "]" + (nodes.isEmpty() ? "" : TIED);
    }

    /** The file with other nodes where an import wrote them; a line that a person wrote stays. */
    public static String moved(String file, List<String> nodes) {
        return ALLOWED.matcher(file).replaceFirst(Matcher.quoteReplacement(allowed(nodes)));
    }

    private void comment(String line) {
        text.append("# ").append(line.replaceAll("[\\p{Cntrl}]+", " ")).append('\n');
    }

    private void mapping(Map<?, ?> fields, String indent) {
        fields.forEach((name, value) -> {
            text.append(indent).append(name).append(':');
            value(value, indent + "  ");
        });
    }

    private void value(Object value, String indent) {
        switch (value) {
            case Map<?, ?> fields -> {
                text.append('\n');
                mapping(fields, indent);
            }
            case List<?> items when items.isEmpty() -> text.append(" []\n");
            case List<?> items -> {
                text.append('\n');
                items.forEach(item -> item(item, indent));
            }
            case String lines when lines.contains("\n") -> {
                text.append(" |\n");
                lines.lines().forEach(line -> text.append(indent).append(line).append('\n'));
            }
            case String word -> text.append(' ').append(PLAIN.matcher(word).matches() ? word : quoted(word)).append('\n');
            default -> text.append(' ').append(value).append('\n');
        }
    }

    /** The first field of a mapping stands behind the dash. */
    private void item(Object item, String indent) {
        if (item instanceof Map<?, ?> fields) {
            int begun = text.length();
            mapping(fields, indent + "  ");
            text.replace(begun, begun + indent.length() + 2, indent + "- ");
        } else {
            text.append(indent).append('-');
            value(item, indent + "  ");
        }
    }

    private static String quoted(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
