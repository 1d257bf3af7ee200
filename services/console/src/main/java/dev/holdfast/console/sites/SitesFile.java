package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlFile;
import dev.holdfast.spec.yaml.YamlSection;
import dev.holdfast.view.Failure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads sites.yaml. A broken entry becomes a site with a problem, so that it does not hide the others. */
final class SitesFile {

    /** Each site has a process of its own. */
    static final int MOST_SITES = 20;

    private static final int MOST_BYTES = 1 << 16;
    private static final int LONGEST_LABEL = 60;
    private static final String EXAMPLE = "infra/examples/sites.yaml";

    private SitesFile() {}

    /** @throws Failure if the file as a whole is unusable */
    static List<Site> read(Path file) {
        List<YamlSection> entries = entries(file);
        if (entries.size() > MOST_SITES) {
            throw Failure.badInput(file + " lists " + entries.size() + " sites; the limit is " + MOST_SITES
                    + ". Split them between two consoles");
        }
        List<Site> sites = new ArrayList<>();
        entries.forEach(entry -> sites.add(site(file, entry, sites)));
        return List.copyOf(sites);
    }

    private static List<YamlSection> entries(Path file) {
        String text =
                YamlFile.text(file, MOST_BYTES, reason -> Failure.badInput("cannot read " + file + ": it " + reason));
        Problems problems = new Problems(file.toString())
                .withoutValues()
                .throwing(problem -> Failure.badInput(file + ": " + problem.atLine()));
        List<YamlSection> entries = YamlDocument.parse(text, EXAMPLE, problems)
                .orElseThrow()
                .only("sites")
                .sectionsApart("sites");
        require(
                !entries.isEmpty(),
                file + " must have one field, 'sites', with a list of at least one site. See " + EXAMPLE);
        return entries;
    }

    private static Site site(Path file, YamlSection entry, List<Site> earlier) {
        entry.only("label", "cluster", "user", "passwordFile", "timeZone", "console");
        Map<String, String> fields = new HashMap<>();
        entry.names().forEach(field -> entry.written(field).ifPresent(text -> fields.put(field, text.strip())));
        String label = fields.getOrDefault("label", "").length() <= LONGEST_LABEL ? fields.get("label") : null;
        try {
            if (!entry.names().isEmpty() && !entry.problems().isEmpty()) {
                Problem first = entry.problems().all().getFirst();
                throw Failure.badInput("'" + first.field().replaceFirst("^sites\\[\\d+]\\.", "") + "' " + first.rule());
            }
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
            int line = entry.line("");
            return Site.broken(
                    label == null ? "Site " + (earlier.size() + 1) : label,
                    file.getFileName() + ", site at line " + line + ": " + bad.getMessage()
                            + ". Then restart the console.");
        }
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
