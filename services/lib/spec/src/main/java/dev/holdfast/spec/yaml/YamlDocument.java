package dev.holdfast.spec.yaml;

import java.util.Optional;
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
            problems.addAt(line, "", null, problems.holdsSecrets() ? ADVICE : "is not YAML:%s %s".formatted(context, broken.getProblem()));
        } catch (YamlEngineException broken) {
            problems.addAt(0, "", null, problems.holdsSecrets() ? ADVICE : "is not YAML: " + broken.getMessage());
        } catch (StackOverflowError tooDeep) {
            // The parser recurses once for each bracket, and a few thousand of them fit into a small file.
            problems.addAt(0, "", null, "is nested too deeply");
        }
        return Optional.empty();
    }
}
