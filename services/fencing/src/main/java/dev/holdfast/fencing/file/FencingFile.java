package dev.holdfast.fencing.file;

import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.FencingSettingsRule;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.fencing.agent.AgentMetadata;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.TypedText;
import dev.holdfast.spec.yaml.YamlDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One reading of fencing.yaml, with all that was found wrong so far. {@value #EXAMPLE} explains every field. */
public final class FencingFile {

    public static final String EXAMPLE = "infra/examples/fencing/fencing.yaml";

    /** Comments and UTF-16 included. What fits into a record of the log is judged on the settings. */
    private static final int MOST_BYTES = 256 * 1024;

    private final Problems problems;
    private FencingSettings settings;

    private FencingFile(String name) {
        this.problems = new Problems(name);
    }

    /**
     * Reads a file; one that cannot be read is refused like one that is wrong.
     *
     * @param nodes the nodes of the cluster
     */
    public static FencingFile read(Path file, List<String> nodes) {
        if (Files.isDirectory(file)) {
            return refused(file.toString(), "is a folder: name a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return parse(file.toString(), in.readNBytes(MOST_BYTES + 1), nodes);
        } catch (NoSuchFileException missing) {
            return refused(file.toString(), "does not exist: begin with " + EXAMPLE);
        } catch (IOException unreadable) {
            return refused(file.toString(), "cannot be read: " + unreadable);
        }
    }

    static FencingFile parse(String name, byte[] bytes, List<String> nodes) {
        if (bytes.length > MOST_BYTES) {
            return refused(name, "is larger than " + MOST_BYTES / 1024 + " KiB, the limit for a fencing file");
        }
        FencingFile file = new FencingFile(name);
        YamlDocument.parse(TypedText.of(bytes), EXAMPLE, file.problems)
                .map(root -> FencingFields.read(root, nodes))
                // What could not be read has a stand-in value, of which nothing must be said.
                .filter(_ -> file.problems.isEmpty())
                .ifPresent(read -> file.judge(read, nodes));
        return file;
    }

    private static FencingFile refused(String name, String rule) {
        FencingFile file = new FencingFile(name);
        file.problems.addAt(0, "", null, rule);
        return file;
    }

    private void judge(FencingSettings read, List<String> nodes) {
        settings = read;
        if (read.nodes().isEmpty()) {
            problems.add("nodes", null, "gives no node a level. To turn power fencing off, run 'holdfast fence unset'");
        } else {
            FencingSettingsRule.violations(read, nodes).forEach(this::add);
        }
    }

    /** Compares every level of that agent with what one node's copy of it says of itself. */
    public void check(String agent, AgentMetadata metadata) {
        settings.nodes().forEach((node, levels) -> {
            for (int i = 0; i < levels.size(); i++) {
                String path = "nodes." + node + "[" + i + "]";
                if (levels.get(i).agent().equals(agent)) {
                    AgentOptions.violations(levels.get(i), metadata).forEach(violation -> add(violation.within(path)));
                }
            }
        });
    }

    private void add(Violation violation) {
        problems.add(violation.field(), violation.value(), violation.rule());
    }

    /** Empty if anything is wrong. */
    public Optional<FencingSettings> settings() {
        return problems.isEmpty() ? Optional.of(settings) : Optional.empty();
    }

    /** In the order of the file, each as {@code fencing.yaml:7: nodes.a[0].options.method 'cycle': …}. */
    public List<String> problems() {
        return problems.all().stream().map(FencingFile::text).toList();
    }

    private static String text(Problem problem) {
        String place = new Problem(problem.file(), problem.line(), problem.field(), problem.value(), "")
                .toString()
                .stripTrailing();
        return place + (place.endsWith(":") ? " " : ": ") + problem.rule();
    }
}
