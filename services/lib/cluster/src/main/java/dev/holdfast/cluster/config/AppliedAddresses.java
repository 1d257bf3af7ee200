package dev.holdfast.cluster.config;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The addresses on the log that a node has written to its node.yaml. Each is written once. So an address that a person sets in
 * that file later, while the log is out of reach, is not taken back.
 *
 * @param version of the settings that named them
 */
public record AppliedAddresses(long version, Map<String, String> byNode) {

    /** No name of a node. */
    private static final String VERSION = "settings.version";

    /** Version 0 and no addresses if the node has applied none. */
    public static AppliedAddresses read(NodeFolder folder) throws IOException {
        Properties lines = new Properties();
        if (Files.exists(file(folder))) {
            lines.load(new StringReader(Files.readString(file(folder))));
        }
        Map<String, String> byNode = new HashMap<>();
        lines.stringPropertyNames().forEach(key -> byNode.put(key, lines.getProperty(key)));
        try {
            return new AppliedAddresses(Long.parseLong(Objects.requireNonNullElse(byNode.remove(VERSION), "0")), byNode);
        } catch (NumberFormatException damaged) {
            throw new IOException(file(folder) + " is damaged: remove it", damaged);
        }
    }

    public void write(NodeFolder folder) throws IOException {
        AtomicFile.replace(file(folder), VERSION + "=" + version + "\n"
                + byNode.entrySet().stream().map(node -> node.getKey() + "=" + node.getValue() + "\n").collect(Collectors.joining()));
    }

    /** Those of the given addresses that were not applied yet. */
    public Map<String, String> newIn(Map<String, String> addresses) {
        Map<String, String> news = new HashMap<>(addresses);
        news.entrySet().removeAll(byNode.entrySet());
        return news;
    }

    private static Path file(NodeFolder folder) {
        return folder.root().resolve("addresses.applied");
    }
}
