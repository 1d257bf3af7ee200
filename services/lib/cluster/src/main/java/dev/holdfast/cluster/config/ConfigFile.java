package dev.holdfast.cluster.config;

import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlSection;
import dev.holdfast.spec.yaml.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes cluster.yaml and node.yaml; node.yaml is cluster.yaml plus what is the node's own. */
public final class ConfigFile {
    private static final String NON_VOTERS = "nonVoters";
    private static final String NO_GUESTS = "noGuests";
    private static final String ALLOWED_PROGRAMS = "allowedPrograms";
    private static final String WATCHDOG = "watchdog";
    private static final String DISK_WARNS_AT = "diskWarnsAt";
    private static final String RESERVE_MEMORY = "reserveMemory";
    private static final List<String> CLUSTER_FIELDS = List.of(
            "name", "clusterId", "net", Addresses.FIELD, "nodes", NON_VOTERS, "profile", "registryUrl", "dataset",
            "secure", "domain", RESERVE_MEMORY, NO_GUESTS);

    private ConfigFile() {
    }

    /** @throws InvalidConfig naming file, field, value and rule @throws UncheckedIOException if it cannot be read */
    public static ClusterConfig readCluster(Path file) {
        return named(file, () -> cluster(load(file)));
    }

    /** @throws InvalidConfig naming file, field, value and rule @throws UncheckedIOException if it cannot be read */
    public static NodeConfig readNode(Path file) {
        return named(file, () -> {
            YamlSection fields = load(file);
            allowedPrograms(fields);
            watchdog(fields);
            diskWarnsAt(fields);
            String node = text(fields, "node");
            ReplicationConfig replication = ReplicationFields.read(fields);
            return new NodeConfig(cluster(fields), node, replication);
        });
    }

    /** The only programs that the node runs for guests; empty if its node.yaml sets no limit. */
    public static Optional<List<String>> allowedPrograms(Path file) {
        return named(file, () -> allowedPrograms(load(file)));
    }

    private static Optional<List<String>> allowedPrograms(YamlSection fields) {
        if (fields.lacks(ALLOWED_PROGRAMS) && !fields.names().contains(ALLOWED_PROGRAMS)) {
            return Optional.empty();
        }
        String rule = "must be a list of absolute paths, for example [/usr/sbin/nginx]";
        if (!fields.isList(ALLOWED_PROGRAMS)) {
            fields.refuse(ALLOWED_PROGRAMS, null, rule);
        }
        List<String> programs = List.copyOf(fields.texts(ALLOWED_PROGRAMS));
        programs.stream().filter(each -> !each.startsWith("/")).forEach(each -> fields.refuse(ALLOWED_PROGRAMS, each, rule));
        return Optional.of(programs);
    }

    /** The watchdog device that the node's guard feeds; empty if its node.yaml names none. */
    public static Optional<Path> watchdog(Path file) {
        return named(file, () -> watchdog(load(file)));
    }

    private static Optional<Path> watchdog(YamlSection fields) {
        String path = text(fields, WATCHDOG);
        if (path != null && !path.startsWith("/")) {
            fields.refuse(WATCHDOG, path, "must be the path of a device, for example /dev/watchdog1, or left out");
        }
        return Optional.ofNullable(path).map(Path::of);
    }

    /** From which share of use the node's disks warn, in percent; empty if its node.yaml names none. */
    public static Optional<Integer> diskWarnsAt(Path file) {
        return named(file, () -> diskWarnsAt(load(file)));
    }

    private static Optional<Integer> diskWarnsAt(YamlSection fields) {
        String percent = text(fields, DISK_WARNS_AT);
        if (percent != null && !percent.matches("[5-9][0-9]|100")) {
            fields.refuse(DISK_WARNS_AT, percent, "must be a percentage from 50 to 100, for example 90, or left out");
        }
        return Optional.ofNullable(percent).map(Integer::valueOf);
    }

    /** For a node that is a visitor on its disk, as in the demo: it warns only when room really runs short. */
    public static void ignoreDiskShare(Path file) {
        try {
            if (diskWarnsAt(file).isEmpty()) {
                AtomicFile.replace(file, Files.readString(file) + DISK_WARNS_AT + ": 100\n");
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + file, failed);
        }
    }

    /** Writes durably and at once: a reader sees the old file or the new one, never half of one. */
    public static void write(Path file, ClusterConfig config) throws IOException {
        AtomicFile.replace(file, text(config));
    }

    /** The content of cluster.yaml. */
    public static String text(ClusterConfig config) {
        return YamlText.compact(fields(config));
    }

    /** Writes durably and at once: a reader sees the old file or the new one, never half of one. */
    public static void write(Path file, NodeConfig config) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("node", config.node());
        fields.putAll(fields(config.cluster()));
        Map<String, Object> replication = ReplicationFields.of(config.replication());
        if (!replication.isEmpty()) {
            fields.put(ReplicationConfig.FIELD, replication);
        }
        if (Files.exists(file)) {
            // Only the owner of the machine sets or lifts this limit.
            allowedPrograms(file).ifPresent(programs -> fields.put(ALLOWED_PROGRAMS, programs));
            watchdog(file).ifPresent(device -> fields.put(WATCHDOG, device.toString()));
            diskWarnsAt(file).ifPresent(percent -> fields.put(DISK_WARNS_AT, percent));
        }
        AtomicFile.replace(file, YamlText.compact(fields));
    }

    private static ClusterConfig cluster(YamlSection fields) {
        CLUSTER_FIELDS.forEach(fields::lacks);
        fields.end();
        if (!fields.isList("nodes")) {
            fields.refuse("nodes", text(fields, "nodes"), "must list 3, 5 or 7 node names");
        }
        return new ClusterConfig(text(fields, "name"), text(fields, "clusterId"), reach(fields), List.copyOf(fields.texts("nodes")),
                fields.lacks(NON_VOTERS) ? List.of() : fields.sections(NON_VOTERS).stream().map(ConfigFile::nonVoter).toList(),
                text(fields, "profile"), Optional.ofNullable(text(fields, "registryUrl")).map(ConfigFile::url),
                Optional.ofNullable(text(fields, "dataset")), !fields.lacks("secure") && fields.flag("secure", false),
                Optional.ofNullable(text(fields, "domain")), !fields.lacks(RESERVE_MEMORY) && fields.flag(RESERVE_MEMORY, false),
                fields.lacks(NO_GUESTS) ? List.of() : fields.sections(NO_GUESTS).stream().map(ConfigFile::guestless).toList());
    }

    private static Reach reach(YamlSection fields) {
        String net = text(fields, "net");
        if (fields.lacks(Addresses.FIELD)) {
            return net == null ? null : new Net(net);
        }
        if (net != null) {
            fields.refuse(Addresses.FIELD, null, "must be left out when 'net' is set, because all nodes then run on one host");
        }
        return new Addresses(fields.textsByName(Addresses.FIELD));
    }

    private static URI url(String text) {
        try {
            return URI.create(text);
        } catch (IllegalArgumentException malformed) {
            throw new InvalidConfig("registryUrl", ClusterConfig.shown(text), "must be a URL, with special characters written as %XX");
        }
    }

    /** Null if the field is missing or has no value. */
    static String text(YamlSection fields, String field) {
        return fields.lacks(field) ? null : fields.text(field, null);
    }

    private static NonVoter nonVoter(YamlSection fields) {
        String rule = "must have a name, an id, and an address if it has a host of its own";
        fields.require("name", "each " + rule);
        fields.require("id", "each " + rule);
        String name = fields.text("name", null);
        int id = fields.number("id", 0);
        String address = text(fields, "address");
        try {
            return new NonVoter(name, id, address);
        } catch (IllegalArgumentException invalid) {
            throw new InvalidConfig(NON_VOTERS, name, "is invalid: " + invalid.getMessage());
        }
    }

    private static GuestlessVoter guestless(YamlSection fields) {
        fields.require("name", "each must have the name of a voter");
        return new GuestlessVoter(fields.text("name", null), !fields.lacks("mayLead") && fields.flag("mayLead", false));
    }

    private static Map<String, Object> fields(GuestlessVoter voter) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", voter.name());
        fields.put("mayLead", voter.mayLead());
        return fields;
    }

    private static Map<String, Object> fields(NonVoter node) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", node.name());
        fields.put("id", node.id());
        if (node.address() != null) {
            fields.put("address", node.address());
        }
        return fields;
    }

    private static Map<String, Object> fields(ClusterConfig config) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", config.name());
        fields.put("clusterId", config.clusterId());
        switch (config.reach()) {
            case Net net -> fields.put("net", net.prefix());
            case Addresses addresses -> fields.put(Addresses.FIELD, addresses.byNode());
        }
        fields.put("nodes", config.voters());
        if (!config.nonVoters().isEmpty()) {
            fields.put(NON_VOTERS, config.nonVoters().stream().map(ConfigFile::fields).toList());
        }
        if (!config.guestless().isEmpty()) {
            fields.put(NO_GUESTS, config.guestless().stream().map(ConfigFile::fields).toList());
        }
        fields.put("profile", config.profile());
        config.registryUrl().ifPresent(url -> fields.put("registryUrl", url.toString()));
        config.dataset().ifPresent(dataset -> fields.put("dataset", dataset));
        config.domain().ifPresent(domain -> fields.put("domain", domain));
        if (config.secure()) {
            fields.put("secure", true);
        }
        if (config.reservesMemory()) {
            fields.put(RESERVE_MEMORY, true);
        }
        return fields;
    }

    private static YamlSection load(Path file) {
        try {
            Problems problems = new Problems(file.toString()).throwing(InvalidConfig::new);
            return YamlDocument.parse(Files.readString(file), "a copy from another node", problems).orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    private static <T> T named(Path file, java.util.function.Supplier<T> read) {
        try {
            return read.get();
        } catch (InvalidConfig invalid) {
            throw new InvalidConfig(file.toString(), invalid);
        }
    }
}
