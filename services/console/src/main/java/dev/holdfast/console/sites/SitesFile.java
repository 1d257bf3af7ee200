package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads sites.yaml. A broken entry becomes a site with a problem, so that it does not hide the others. */
final class SitesFile {

    /** Each site has a process of its own. */
    static final int MOST_SITES = 20;

    private static final int MOST_BYTES = 1 << 16;
    private static final int LONGEST_LABEL = 60;
    private static final List<String> FIELDS =
            List.of("label", "cluster", "user", "passwordFile", "timeZone", "console");
    private static final String EXAMPLE = "See infra/examples/sites.yaml";

    private SitesFile() {}

    /** @throws Failure if the file as a whole is unusable */
    static List<Site> read(Path file) {
        List<Node> entries = entries(file);
        if (entries.size() > MOST_SITES) {
            throw Failure.badInput(file + " lists " + entries.size() + " sites; the limit is " + MOST_SITES
                    + ". Split them between two consoles");
        }
        List<Site> sites = new ArrayList<>();
        entries.forEach(entry -> sites.add(site(file, entry, sites)));
        return List.copyOf(sites);
    }

    private static List<Node> entries(Path file) {
        if (parse(file).orElse(null) instanceof MappingNode root
                && root.getValue().size() == 1
                && text(root.getValue().getFirst().getKeyNode()).equalsIgnoreCase("sites")
                && root.getValue().getFirst().getValueNode() instanceof SequenceNode list
                && !list.getValue().isEmpty()) {
            return list.getValue();
        }
        throw Failure.badInput(file + " must have one field, 'sites', with a list of at least one site. " + EXAMPLE);
    }

    /** Into nodes, so that a label such as 007 stays the text that was written. The parser reads byte order marks. */
    private static Optional<Node> parse(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw Failure.badInput(file + " is larger than " + (MOST_BYTES >> 10) + " KiB. " + EXAMPLE);
            }
            return new Compose(LoadSettings.builder().build()).composeInputStream(new ByteArrayInputStream(bytes));
        } catch (IOException unreadable) {
            throw Failure.badInput("cannot read " + file + ": " + Reason.of(unreadable));
        } catch (MarkedYamlEngineException broken) {
            throw Failure.badInput(file + ", line "
                    + broken.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1) + " is not YAML: "
                    + broken.getProblem() + ". Indent with spaces, and replace no-break spaces. " + EXAMPLE);
        } catch (YamlEngineException broken) {
            throw Failure.badInput(file
                    + (broken.getCause() instanceof CharacterCodingException
                            ? " is not in UTF-8 or UTF-16. Save it as UTF-8"
                            : " is not YAML: " + broken.getMessage()));
        } catch (StackOverflowError tooDeep) {
            throw Failure.badInput(file + " is nested too deeply. " + EXAMPLE);
        }
    }

    private static Site site(Path file, Node entry, List<Site> earlier) {
        List<NodeTuple> tuples = entry instanceof MappingNode mapping ? mapping.getValue() : List.of();
        String label = tuples.stream()
                .filter(tuple -> text(tuple.getKeyNode()).equalsIgnoreCase("label"))
                .map(tuple -> text(tuple.getValueNode()))
                .filter(text -> !text.isEmpty() && text.length() <= LONGEST_LABEL)
                .findFirst()
                .orElse(null);
        try {
            Map<String, String> fields = fields(tuples);
            require(label != null, "'label' must name the site in 1 to " + LONGEST_LABEL + " characters");
            require(
                    earlier.stream().noneMatch(site -> site.label().equalsIgnoreCase(label)),
                    "label '" + label + "' is used twice. Give each site its own");
            require(fields.containsKey("cluster"), "'cluster' is missing. Give the cluster's folder or cluster.yaml");
            Path cluster = path(file, "cluster", fields.get("cluster"));
            boolean isFile = Files.isRegularFile(cluster) || cluster.toString().endsWith(".yaml");
            return new Site(
                    label,
                    isFile ? cluster : new ClusterFolder(cluster).clusterYaml(),
                    user(fields.get("user")),
                    path(file, "passwordFile", fields.get("passwordFile")),
                    zone(fields.get("timeZone")),
                    console(fields.get("console")),
                    "");
        } catch (Failure bad) {
            int line = entry.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
            return Site.broken(
                    label == null ? "Site " + (earlier.size() + 1) : label,
                    file.getFileName() + ", site at line " + line + ": " + bad.getMessage()
                            + ". Then restart the console.");
        }
    }

    private static Map<String, String> fields(List<NodeTuple> tuples) {
        Map<String, String> fields = new HashMap<>();
        for (NodeTuple tuple : tuples) {
            String key = text(tuple.getKeyNode());
            String field = FIELDS.stream()
                    .filter(key::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() ->
                            Failure.badInput("'" + key + "' is not a known field. Use " + String.join(", ", FIELDS)));
            String value = text(tuple.getValueNode());
            require(!value.isEmpty(), "'" + field + "' has no text. Give it one");
            require(fields.put(field, value) == null, "'" + field + "' is given twice. Remove one");
        }
        return fields;
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
    }

    private static Path path(Path file, String field, String text) {
        try {
            return text == null
                    ? null
                    : file.toAbsolutePath().resolveSibling(text).normalize();
        } catch (InvalidPathException unusable) {
            throw Failure.badInput("'" + field + "' is not a path: " + unusable.getReason() + ". Correct it");
        }
    }

    private static String user(String text) {
        require(
                text == null || text.matches("(?i)[a-z][a-z0-9-]*"),
                "user '" + text + "' must have only letters, digits and dashes. Correct it");
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private static ZoneId zone(String text) {
        return text == null
                ? null
                : ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> Failure.badInput(
                                "timeZone '" + text + "' is not known. Use a name such as Europe/Lisbon")));
    }

    /** The value is not repeated: it may hold a password or a secret. */
    private static URI console(String text) {
        if (text == null) {
            return null;
        }
        String rule = "'console' must be an http or https address without a password or a query. "
                + "Write it like https://west.example.org:8443";
        try {
            URI address = new URI(text);
            require(
                    text.matches("(?i)https?://.*")
                            && address.getHost() != null
                            && address.getRawUserInfo() == null
                            && address.getRawQuery() == null,
                    rule);
            return address;
        } catch (URISyntaxException malformed) {
            throw Failure.badInput(rule);
        }
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw Failure.badInput(rule);
        }
    }
}
