package dev.holdfast.alerts;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.spec.yaml.YamlFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The file alerts.yaml in a node's folder. It holds secrets, so only the node's user may read it. */
public record ReceiversFile(NodeFolder node) {

    /** Its name in the folder. */
    public static final String NAME = "alerts.yaml";

    static final int MOST_BYTES = 64 * 1024;

    /**
     * By node, the files of the nodes that run from this folder. In a cluster of machines a node that never started
     * here does not: its folder was copied to its machine.
     */
    public static Map<String, ReceiversFile> onThisMachine(ClusterConfig config, ClusterFolder folder) {
        Map<String, ReceiversFile> files = new LinkedHashMap<>();
        for (String name : config.nodes()) {
            NodeFolder node = folder.node(name);
            if (Files.exists(
                    config.reach() instanceof Net ? node.nodeYaml() : node.run().resolve(HostsFile.NAME))) {
                files.put(name, new ReceiversFile(node));
            }
        }
        return files;
    }

    public Path path() {
        return node.root().resolve(NAME);
    }

    /**
     * The text of a file that is to be installed.
     *
     * @throws UnusableReceivers if it cannot be read or has a mistake
     */
    public static String checkedText(Path file) {
        String text = text(file, file.toString());
        parse(text, file);
        return text;
    }

    /** The text of this file or of one that it names; {@code name} is what messages call it. */
    static String text(Path file, String name) {
        return YamlFile.text(file, MOST_BYTES, reason -> new UnusableReceivers(name + " " + reason));
    }

    private static Receivers parse(String text, Path file) {
        try {
            return ReceiversYaml.parse(text, file.toAbsolutePath().getParent());
        } catch (UnusableReceivers mistake) {
            throw new UnusableReceivers(file + ": " + mistake.getMessage());
        }
    }

    /** @throws UnusableReceivers if it is missing or has a mistake */
    public Receivers read() {
        return parse(text(path(), path().toString()), path());
    }

    /**
     * Checks the installed file and the files that it names.
     *
     * @return its receivers, such as "e-mail"
     * @throws UnusableReceivers with the first mistake
     */
    public List<String> check() {
        return check(read());
    }

    /** As {@link #check()}, for a text that is not installed yet. */
    public List<String> check(String text) {
        return check(parse(text, path()));
    }

    private static List<String> check(Receivers receivers) {
        receivers.email().ifPresent(mail -> {
            mail.login().ifPresent(login -> login.password().value());
            mail.caFile().ifPresent(Trust::only);
        });
        receivers.endpoints().forEach(endpoint -> {
            ReceiversYaml.url(endpoint.url());
            endpoint.caFile().ifPresent(Trust::only);
        });
        return Stream.of(Channel.values())
                .filter(receivers::has)
                .map(channel -> channel.label)
                .toList();
    }

    /** Replaces the file at once. It gets the owner of node.yaml, and nobody else can read it at any moment. */
    public void install(String text) throws IOException {
        AtomicFile.replaceSecret(
                path(),
                text.getBytes(StandardCharsets.UTF_8),
                draft -> Files.setOwner(draft, Files.getOwner(node.nodeYaml())));
    }

    /** The password and the URLs, as far as they can be read. */
    public List<String> secrets() {
        Receivers receivers;
        try {
            receivers = read();
        } catch (UnusableReceivers unusable) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        receivers.email().flatMap(Receivers.Mail::login).ifPresent(login -> add(login.password(), found));
        receivers.endpoints().forEach(endpoint -> add(endpoint.url(), found));
        return found;
    }

    private static void add(Secret secret, List<String> found) {
        try {
            found.add(secret.value());
        } catch (UnusableReceivers unreadable) {
            // The other secrets still count.
        }
    }
}
