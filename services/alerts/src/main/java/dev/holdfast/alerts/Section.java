package dev.holdfast.alerts;

import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.message.PlainText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * One mapping of alerts.yaml. Names match in any letter case, with or without "-" and "_". Unlike the reader of guest
 * files it quotes no value by itself and no words of the parser, because any line may hold a secret.
 */
final class Section {

    private static final Pattern INDENTATION = Pattern.compile("(?m)^[ \\t]+");
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_-]{1,24}");

    private final String path;
    private final Map<String, Node> fields = new HashMap<>();

    private Section(String path, Node node, List<String> known) {
        this.path = path;
        if (!(node instanceof MappingNode mapping)) {
            throw new UnusableReceivers(at(node) + (path.isEmpty() ? "the file" : path)
                    + " must have one 'field: value' a line. Its fields are " + String.join(", ", known));
        }
        for (NodeTuple entry : mapping.getValue()) {
            String field = knownName(entry.getKeyNode(), known);
            if (fields.put(field, entry.getValueNode()) != null) {
                throw refusal(field, "is given twice. Keep one of them");
            }
        }
    }

    /** The top of a document that may have these fields. */
    static Section parse(String text, String... known) {
        String withoutTabs =
                INDENTATION.matcher(text).replaceAll(found -> found.group().replace("\t", "    "));
        LoadSettings settings =
                LoadSettings.builder().setMaxAliasesForCollections(10).build();
        try {
            Node root = new Compose(settings)
                    .composeString(withoutTabs)
                    .orElseThrow(() -> new UnusableReceivers("it is empty. Begin with infra/examples/alerts.yaml"));
            return new Section("", root, List.of(known));
        } catch (MarkedYamlEngineException broken) {
            throw new UnusableReceivers(at(broken.getProblemMark())
                    + "this is not YAML. Replace tabs and no-break spaces, check the indentation, "
                    + "and put passwords and URLs in single quotes");
        } catch (YamlEngineException | StackOverflowError broken) {
            throw new UnusableReceivers("it is not YAML. Save it as UTF-8 text, like infra/examples/alerts.yaml");
        }
    }

    private String knownName(Node key, List<String> known) {
        String written = key instanceof ScalarNode scalar ? scalar.getValue() : "";
        String shown = PLAIN_NAME.matcher(written).matches() ? full(written) : "this";
        return known.stream()
                .filter(name -> folded(name).equals(folded(written)))
                .findFirst()
                .orElseThrow(() -> new UnusableReceivers(
                        at(key) + shown + " is not a known field. Known here: " + String.join(", ", known)));
    }

    private static String folded(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    Optional<Section> section(String field, String... known) {
        return Optional.ofNullable(fields.get(field)).map(node -> new Section(full(field), node, List.of(known)));
    }

    /** As it is written: 0123 stays 0123. */
    Optional<String> text(String field) {
        return Optional.ofNullable(fields.get(field)).map(node -> scalar(field, node));
    }

    /** A list, or one value. */
    List<String> texts(String field) {
        return fields.get(field) instanceof SequenceNode list
                ? list.getValue().stream().map(node -> scalar(field, node)).toList()
                : text(field).stream().toList();
    }

    private String scalar(String field, Node node) {
        if (node instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
            return scalar.getValue();
        }
        throw refusal(field, "must have one value. Put it in single quotes, or remove the field");
    }

    String full(String field) {
        return path.isEmpty() ? field : path + "." + field;
    }

    UnusableReceivers refusal(String field, String rule) {
        return new UnusableReceivers(
                (fields.containsKey(field) ? at(fields.get(field)) : "") + full(field) + " " + rule);
    }

    /** For a field whose value is no secret. */
    UnusableReceivers refusal(String field, String value, String rule) {
        return refusal(field, "= '" + Passwords.masked(PlainText.line(value)) + "' " + rule);
    }

    private static String at(Node node) {
        return at(node.getStartMark());
    }

    private static String at(Optional<Mark> mark) {
        return mark.map(found -> "line " + (found.getLine() + 1) + ": ").orElse("");
    }
}
