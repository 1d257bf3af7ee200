package dev.holdfast.cluster.release;

import java.lang.module.ModuleDescriptor.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node says of its release, at {@link #PATH} and in its {@link VersionFile}. Older releases read the text: add lines, and
 * change none.
 *
 * @param oldestPeer the {@link Releases#OLDEST_PEER} of that release
 * @param schemas the derived ids of the schemas in force; empty until the node has read them from the log
 */
public record VersionReport(Version version, Version oldestPeer, String clusterId, List<Integer> schemas) {

    public static final String PATH = "/version";

    private static final Pattern NUMBER = Pattern.compile("\\d[\\w.+-]{0,39}");

    public VersionReport {
        schemas = List.copyOf(schemas);
    }

    /** Of this build. */
    public static VersionReport own(String clusterId, List<Integer> schemas) {
        return new VersionReport(Releases.CURRENT, Releases.OLDEST_PEER, clusterId, schemas);
    }

    public String text() {
        return "version=" + version + "\noldestPeer=" + oldestPeer + "\nclusterId=" + clusterId + "\nschemas="
                + schemas.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
    }

    /** Empty if the text is no report. */
    static Optional<VersionReport> parse(String text) {
        Map<String, String> fields = new HashMap<>();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> fields.put(pair[0], pair[1].strip()));
        try {
            return Optional.of(new VersionReport(
                    number(fields.getOrDefault("version", "")),
                    number(fields.getOrDefault("oldestPeer", "")),
                    fields.getOrDefault("clusterId", ""),
                    Stream.of(fields.getOrDefault("schemas", "").split(","))
                            .filter(id -> !id.isEmpty())
                            .map(Integer::valueOf)
                            .toList()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The text is shown to people, and {@link Version} alone takes any characters. */
    private static Version number(String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException("not a version");
        }
        return Version.parse(text);
    }
}
