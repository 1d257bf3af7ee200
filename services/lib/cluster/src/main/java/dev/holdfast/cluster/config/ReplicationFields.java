package dev.holdfast.cluster.config;

import dev.holdfast.cluster.ssh.SshSettings;
import dev.holdfast.core.node.Subnet;
import dev.holdfast.spec.yaml.YamlSection;
import java.math.BigInteger;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** The part of node.yaml that is about replication. */
final class ReplicationFields {
    private static final String TRANSPORT = "transport";
    private static final String USER = "user";
    private static final String PORT = "port";
    private static final String KEY_FILE = "keyFile";
    private static final String KNOWN_HOSTS = "knownHosts";
    private static final String BYTES_PER_SECOND = "bytesPerSecond";
    private static final String NETWORK = "network";
    private static final List<String> OF_SSH = List.of(USER, PORT, KEY_FILE, KNOWN_HOSTS);

    private ReplicationFields() {
    }

    /** @throws InvalidConfig naming the first field that breaks its rule */
    static ReplicationConfig read(YamlSection node) {
        if (node.lacks(ReplicationConfig.FIELD)) {
            return ReplicationConfig.DEFAULT;
        }
        YamlSection fields = node.section(ReplicationConfig.FIELD).orElseThrow();
        String transport = Objects.requireNonNullElse(ConfigFile.text(fields, TRANSPORT), "tcp");
        String limit = fields.text(BYTES_PER_SECOND, null);
        String range = ConfigFile.text(fields, NETWORK);
        Optional<Subnet> network = Optional.ofNullable(range).flatMap(Subnet::parse);
        OF_SSH.forEach(fields::lacks);
        fields.end();
        if (limit != null && !(limit.matches("-?\\d+") && new BigInteger(limit).bitLength() < Long.SIZE)) {
            fields.refuse(BYTES_PER_SECOND, limit, "must be a whole number");
        }
        if (range != null && network.isEmpty()) {
            fields.refuse(NETWORK, range, "must be an IPv4 network, for example 10.99.0.0/16, or left out");
        }
        return new ReplicationConfig(
                ssh(fields, transport), limit == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(limit)), network);
    }

    /** What to write; empty for the default. */
    static Map<String, Object> of(ReplicationConfig config) {
        Map<String, Object> fields = new LinkedHashMap<>();
        config.ssh().ifPresent(ssh -> {
            fields.put(TRANSPORT, "ssh");
            fields.put(USER, ssh.user());
            fields.put(PORT, ssh.port());
            ssh.keyFile().ifPresent(file -> fields.put(KEY_FILE, file.toString()));
            ssh.knownHosts().ifPresent(file -> fields.put(KNOWN_HOSTS, file.toString()));
        });
        config.bytesPerSecond().ifPresent(limit -> fields.put(BYTES_PER_SECOND, limit));
        config.network().ifPresent(network -> fields.put(NETWORK, network.toString()));
        return fields;
    }

    private static Optional<ReplicationConfig.Ssh> ssh(YamlSection fields, String transport) {
        if (transport.equals("tcp")) {
            fields.names().stream().filter(OF_SSH::contains).forEach(
                    field -> fields.refuse(field, ConfigFile.text(fields, field), "must be left out, or transport must be ssh"));
            return Optional.empty();
        }
        if (!transport.equals("ssh")) {
            fields.refuse(TRANSPORT, transport, "must be tcp or ssh");
        }
        fields.require(USER, "must name the account that this node uses to log in to the other hosts");
        return Optional.of(new ReplicationConfig.Ssh(
                fields.text(USER, null), fields.number(PORT, SshSettings.DEFAULT_PORT), path(fields, KEY_FILE), path(fields, KNOWN_HOSTS)));
    }

    private static Optional<Path> path(YamlSection fields, String field) {
        try {
            return Optional.ofNullable(ConfigFile.text(fields, field)).map(Path::of);
        } catch (InvalidPathException malformed) {
            throw new InvalidConfig(fields.full(field), malformed.getInput(), "must be a path");
        }
    }
}
