package dev.holdfast.spec.yaml;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * One mapping of a YAML file, read field by field.
 *
 * <p>Whatever cannot be read is reported and replaced by the default, so that reading goes on and finds the rest.
 * {@link #end} refuses every field nobody asked for.
 */
public final class YamlSection {

    /** In a file with secrets, a name of another form is not shown: it may be the rest of a broken line. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_-]{1,24}");

    private static final Map<String, Boolean> FLAGS = Map.of("true", true, "false", false);
    private static final String TWICE = "is given twice: keep one of them";

    private final String path;
    private final Problems problems;
    private final Map<String, Node> fields = new LinkedHashMap<>();
    private final Set<String> asked = new LinkedHashSet<>();

    private YamlSection(String path, Problems problems) {
        this.path = path;
        this.problems = problems;
    }

    /** The section of a node that should be a mapping; an empty section if it is not. */
    static YamlSection of(Node node, String path, Problems problems) {
        YamlSection section = new YamlSection(path, problems);
        if (node instanceof MappingNode mapping) {
            mapping.getValue().forEach(section::take);
        } else {
            problems.add(path, shown(node), "must be a mapping of fields, one 'field: value' a line");
        }
        return section;
    }

    /** Reports the field if it is not there, so that nothing is said of its stand-in. */
    public void require(String field, String remedy) {
        if (!fields.containsKey(field)) {
            refuse(field, null, "is missing: " + remedy);
        }
    }

    /**
     * Refuses all fields but these. The file may spell them in any letter case, with or without blanks, - and _.
     *
     * @return this section
     */
    public YamlSection only(String... known) {
        asked.addAll(List.of(known));
        for (String written : names()) {
            String field = Stream.of(known).filter(written.replaceAll("[-_ ]", "")::equalsIgnoreCase).findFirst().orElse(written);
            int line = problems.lineOf(full(written));
            if (!field.equals(written) && fields.putIfAbsent(field, fields.remove(written)) != null) {
                problems.addAt(Math.max(line, line(field)), full(field), null, TWICE);
            }
            problems.locate(full(field), line);
        }
        end();
        return this;
    }

    /** A scalar as it is written, also the word null. One that is blank is refused. */
    public Optional<String> written(String field) {
        return Optional.ofNullable(ask(field)).flatMap(node -> written(field, node));
    }

    /** The same for a list of them, or one. */
    public List<String> writtenList(String field) {
        return ask(field) instanceof SequenceNode list
                ? list.getValue().stream().flatMap(node -> written(field, node).stream()).toList()
                : written(field).stream().toList();
    }

    private Optional<String> written(String field, Node node) {
        if (node instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
            return Optional.of(scalar.getValue());
        }
        refuse(field, null, "must have one value. Put it in single quotes, or remove the field");
        return Optional.empty();
    }

    /** Whether YAML took a first word that begins with &amp; or ! for an anchor or a tag, so that the value lacks it. */
    public boolean hasMarkup(String field) {
        return fields.get(field) instanceof Node node && (node.getAnchor().isPresent() || node.getTag().getValue().startsWith("!"));
    }

    /** The line of a field, or of this section if it is missing. */
    public int line(String field) {
        return problems.lineOf(full(field));
    }

    /** What is wrong so far. */
    public Problems problems() {
        return problems;
    }

    /** Text of a scalar; {@code otherwise} if the field is missing or empty. */
    public String text(String field, String otherwise) {
        return scalar(field).orElse(otherwise);
    }

    public int number(String field, int otherwise) {
        Optional<String> text = scalar(field);
        try {
            return text.map(Integer::valueOf).orElse(otherwise);
        } catch (NumberFormatException notANumber) {
            refuse(field, text.orElseThrow(), "must be a whole number");
            return otherwise;
        }
    }

    public boolean flag(String field, boolean otherwise) {
        return parsed(field, text -> Optional.ofNullable(FLAGS.get(word(text))), "must be true or false").orElse(otherwise);
    }

    public Duration duration(String field, Duration otherwise) {
        return parsed(field, DurationText::parse, DurationText.FORM).orElse(otherwise);
    }

    /** A size in bytes; null if the field is missing. */
    public Long size(String field) {
        return parsed(field, ByteSizeText::parse, ByteSizeText.FORM).orElse(null);
    }

    /** One of an enum's names, in any letter case. */
    public <E extends Enum<E>> E choice(String field, Class<E> kind, E otherwise) {
        Map<String, E> byWord = new LinkedHashMap<>();
        Stream.of(kind.getEnumConstants()).forEach(constant -> byWord.put(word(constant.name()), constant));
        String rule = "must be " + String.join(" or ", byWord.keySet());
        return parsed(field, text -> Optional.ofNullable(byWord.get(word(text))), rule).orElse(otherwise);
    }

    /** Empty if the field is missing, or is refused by that rule because the parser finds no value. */
    private <T> Optional<T> parsed(String field, Function<String, Optional<T>> parser, String rule) {
        Optional<String> text = scalar(field);
        Optional<T> value = text.flatMap(parser);
        if (text.isPresent() && value.isEmpty()) {
            refuse(field, text.get(), rule);
        }
        return value;
    }

    /** How a name of Java is written as a value. */
    public static String word(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Makes a record of the specification from its fields; empty if it breaks a rule, which is reported. */
    public <T> Optional<T> checked(Supplier<T> record) {
        return problems.collect(path, record);
    }

    /** Whether the field has been refused. */
    public boolean isRefused(String field) {
        return problems.reported(full(field));
    }

    /** Something in the field has been refused, so nothing is to be said of its stand-in. "" is the section itself. */
    public void markRefused(String field) {
        problems.markRefused(field.isEmpty() ? path : full(field));
    }

    /** A sequence of scalars; empty if the field is missing. */
    public List<String> texts(String field) {
        List<Node> entries = entries(field, "must be a list, for example [one, two] or one '- entry' a line");
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            String entry = "%s[%d]".formatted(field, i);
            Node value = entries.get(i);
            problems.locate(full(entry), lineOf(value));
            texts.add(scalar(entry, value).orElse(""));
        }
        return texts;
    }

    /** A sequence of mappings; empty if the field is missing. */
    public List<YamlSection> sections(String field) {
        return sections(field, () -> problems);
    }

    /** The same, each with {@link #problems} of its own, so that one that is broken does not hide the others. */
    public List<YamlSection> sectionsApart(String field) {
        return sections(field, problems::apart);
    }

    private List<YamlSection> sections(String field, Supplier<Problems> ofEntry) {
        List<Node> entries = entries(field, "must be a list, one '- field: value' for each entry");
        List<YamlSection> sections = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            String entry = full("%s[%d]".formatted(field, i));
            Node value = entries.get(i);
            Problems its = ofEntry.get();
            its.locate(entry, lineOf(value));
            sections.add(of(value, entry, its));
        }
        return sections;
    }

    /** Empty if the field is missing, or is refused by that rule because it is no sequence. */
    private List<Node> entries(String field, String rule) {
        Node node = ask(field);
        if (node != null && !(node instanceof SequenceNode)) {
            refuse(field, shown(node), rule);
        }
        return node instanceof SequenceNode sequence ? sequence.getValue() : List.of();
    }

    /** The names of its fields, in the order of the file. */
    public List<String> names() {
        return List.copyOf(fields.keySet());
    }

    /** The field as the file spells it, in whichever case and with or without - and _; that spelling if it is missing. */
    public String spelled(String field) {
        return fields.containsKey(field) ? field : fields.keySet().stream()
                .filter(name -> name.replaceAll("[-_]", "").equalsIgnoreCase(field))
                .findFirst()
                .orElse(field);
    }

    public boolean isList(String field) {
        return fields.get(field) instanceof SequenceNode;
    }

    /** Whether the field is missing or has no value. It counts as known. */
    public boolean lacks(String field) {
        Node node = ask(field);
        return node == null || node.getTag().equals(Tag.NULL);
    }

    /** Where it stands in the file, as problems name it. */
    public String path() {
        return path;
    }

    /** A mapping of scalars whose names are free; empty if the field is missing. */
    public Map<String, String> textsByName(String field) {
        Optional<YamlSection> section = section(field);
        Map<String, String> texts = new LinkedHashMap<>();
        section.ifPresent(names -> names.fields.keySet().forEach(name -> texts.put(name, names.text(name, ""))));
        return texts;
    }

    /** The section below a field, or empty if the field is missing. */
    public Optional<YamlSection> section(String field) {
        Node node = ask(field);
        return node == null ? Optional.empty() : Optional.of(of(node, full(field), problems));
    }

    /** Refuses the fields nobody asked for. */
    public void end() {
        fields.forEach((field, node) -> {
            if (!asked.contains(field)) {
                String meant = NearestName.of(field, asked).map(" Did you mean %s?"::formatted).orElse("");
                problems.addAt(line(field), shownName(field), null, "is not a known field.%s Known fields: %s".formatted(
                        meant, String.join(", ", asked)));
            }
        });
    }

    public void refuse(String field, String value, String rule) {
        problems.add(full(field), value, rule);
    }

    private void take(NodeTuple entry) {
        Node key = entry.getKeyNode();
        if (!(key instanceof ScalarNode name)) {
            problems.addAt(lineOf(key), path, shown(key), "must have plain names as fields");
            return;
        }
        String field = name.getValue();
        if (fields.putIfAbsent(field, entry.getValueNode()) != null) {
            problems.addAt(lineOf(key), shownName(field), null, TWICE);
        }
        problems.locate(full(field), lineOf(key));
    }

    private Optional<String> scalar(String field) {
        Node node = ask(field);
        return node == null ? Optional.empty() : scalar(field, node);
    }

    private Optional<String> scalar(String field, Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            refuse(field, shown(node), "must be one value");
            return Optional.empty();
        }
        if (scalar.getTag().equals(Tag.NULL)) {
            refuse(field, null, "has no value: give one, or remove the field");
            return Optional.empty();
        }
        return Optional.of(scalar.getValue());
    }

    private Node ask(String field) {
        asked.add(field);
        return fields.get(field);
    }

    private String shownName(String field) {
        return problems.holdsSecrets() && !PLAIN_NAME.matcher(field).matches() ? "this" : full(field);
    }

    /** The path of a field, as problems name it. */
    public String full(String field) {
        return path.isEmpty() ? field : path + "." + field;
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(Mark::getLine).orElse(-1) + 1;
    }

    private static String shown(Node node) {
        return switch (node) {
            case ScalarNode scalar -> scalar.getValue();
            case SequenceNode _ -> "a list";
            case MappingNode _ -> "a mapping";
            default -> node.getNodeType().toString();
        };
    }
}
