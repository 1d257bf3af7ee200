package dev.holdfast.spec.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Parses one YAML document into nodes that know their lines. Nodes, not objects: nothing in the file can choose a
 * class, and a number stays the text that was written.
 */
public final class YamlDocument {

    private static final String ADVICE = "is not YAML. Indent with spaces, replace no-break spaces, "
            + "and put a value with special characters in single quotes";

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("( *-? *(?:[\\w.-]{1,80}:)?)[\\u00a0\\u202f]");

    private YamlDocument() {
    }

    /**
     * The top of the document, or empty with the problem collected.
     *
     * @param example the file to begin with, for a document that is empty
     */
    public static Optional<YamlSection> parse(String text, String example, Problems problems) {
        LoadSettings settings = LoadSettings.builder().setLabel(problems.file()).build();
        try {
            Optional<Node> root = new Compose(settings).composeString(text);
            root.ifPresentOrElse(
                    node -> problems.locate("", YamlSection.lineOf(node)),
                    () -> problems.addAt(0, "", null, "is empty: begin with " + example));
            return root.map(node -> YamlSection.of(node, "", problems));
        } catch (MarkedYamlEngineException broken) {
            int line = broken.getProblemMark().map(Mark::getLine).orElse(-1) + 1;
            String context = broken.getContext() == null ? "" : " " + broken.getContext();
            if (addNoBreakSpace(text, line, problems)) {
                return Optional.empty();
            }
            problems.addAt(line, "", null, problems.holdsSecrets() ? ADVICE : "is not YAML:%s %s".formatted(context, broken.getProblem()));
        } catch (YamlEngineException broken) {
            problems.addAt(0, "", null, problems.holdsSecrets() ? ADVICE : "is not YAML: " + broken.getMessage());
        } catch (StackOverflowError tooDeep) {
            // The parser recurses once for each bracket, and a few thousand of them fit into a small file.
            problems.addAt(0, "", null, "is nested too deeply");
        }
        return Optional.empty();
    }

    /** Pasting from a page brings them, and nobody sees them. The parser stumbles in that line, or further down. */
    private static boolean addNoBreakSpace(String text, int brokenLine, Problems problems) {
        List<String> lines = text.lines().limit(Math.max(0, brokenLine)).toList();
        for (int index = 0; index < lines.size(); index++) {
            Matcher found = NO_BREAK_SPACE.matcher(lines.get(index));
            if (found.lookingAt()) {
                String key = found.group(1).strip();
                String where = key.isEmpty() ? "in its indentation" : problems.holdsSecrets() ? "after its key" : "after \"" + key + "\"";
                problems.addAt(index + 1, "", null, "has a no-break space " + where + ". Use a plain space");
                return true;
            }
        }
        return false;
    }
}
