package dev.holdfast.operations.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The certificates in the folder of a cluster with access control. None of this needs the cluster to run. */
public record ClusterCertificates(ClusterConfig config, Path data) {

    /** Below this a certificate should be renewed. */
    private static final Duration SOON = Duration.ofDays(30);

    private static final int MOST_DAYS = 7300;

    /** One certificate. The node is empty unless it is that of a node's service. */
    public record Row(String node, String who, Path file, X509Certificate certificate, AccessList list) {

        public String subject() {
            return certificate.getSubjectX500Principal().getName();
        }

        public String serial() {
            return certificate.getSerialNumber().toString(16);
        }

        public Instant end() {
            return certificate.getNotAfter().toInstant();
        }

        public String standing() {
            Instant now = Instant.now();
            if (list.revoked().contains(serial())) {
                return "revoked";
            }
            return end().isBefore(now) ? "expired" : end().isBefore(now.plus(SOON)) ? "expires soon" : "valid";
        }
    }

    /** Who has new certificates, in which folders, and whether those are where the nodes read them. */
    public record Renewal(List<String> nodes, List<String> folders, boolean isInPlace) {}

    public ClusterCertificates {
        requireSecure(config, data);
    }

    /** @throws Failure if the cluster was made without access control */
    public static ClusterConfig requireSecure(ClusterConfig config, Path data) {
        if (!config.secure()) {
            throw Failure.badInput(
                    "the cluster in " + data + " has no access control, so it has no certificates or passwords. "
                            + "Turn it on with './holdfast security enable'");
        }
        return config;
    }

    public List<Row> list() {
        List<Row> rows = new ArrayList<>();
        ClusterSecrets secrets = folder().secrets();
        add(rows, "", "authority", secrets.authority());
        add(rows, "", ServiceName.ADMINISTRATOR.toString(), secrets.administratorIdentity());
        for (String node : config.nodes()) {
            NodeSecrets of = folder().node(node).secrets();
            ClusterSecrets.servicesOf(config, node)
                    .forEach(service -> add(rows, node, service.toString(), of.identity(service)));
        }
        addIssued(rows, secrets.issued());
        return rows;
    }

    /** Those of users, whose files are elsewhere. */
    private void addIssued(List<Row> rows, Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> file.toString().endsWith(".crt"))
                    .sorted()
                    .forEach(file -> add(rows, "", "user", file));
        } catch (IOException unreadable) {
            throw Failure.failed(folder + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private void add(List<Row> rows, String node, String who, Path file) {
        if (!Files.exists(file)) {
            return;
        }
        try {
            AccessList list =
                    AccessList.read(AccessList.beside(folder().secrets().authority()));
            List<X509Certificate> found = Authority.certificates(file);
            for (X509Certificate each : node.isEmpty() ? found : found.subList(0, 1)) {
                if (rows.stream().map(Row::certificate).noneMatch(each::equals)) {
                    rows.add(new Row(node, who, file, each, list));
                }
            }
        } catch (IOException unusable) {
            throw Failure.failed(unusable.getMessage(), unusable);
        }
    }

    /** Makes new keys and certificates for these nodes; for all nodes and the administrator if there are none. */
    public Renewal renew(List<String> nodes, int days) {
        nodes.forEach(node -> ClusterFile.requireNode(config, node));
        Duration valid = validFor(days);
        List<String> renewed = nodes.isEmpty() ? unnamed() : nodes;
        List<String> folders = new ArrayList<>();
        try {
            for (String node : renewed) {
                folder().secrets().issue(folder().node(node).secrets(), config, node, valid);
                folders.add(folder().node(node).secrets().folder().toString());
            }
            if (nodes.isEmpty()) {
                folder().secrets().issueAdministrator(config, valid);
                folders.add(folder().secrets().folder().toString());
            }
        } catch (IOException failed) {
            throw cannotCreate("certificates", failed);
        }
        return new Renewal(
                renewed, folders, config.reach() instanceof Net || runningHere().containsAll(renewed));
    }

    /** Writes a key and a client certificate of a shared user to a new file. */
    public void issue(String user, Path file, int days) {
        if (!ClusterSecrets.USERS.contains(user)) {
            throw Failure.badInput("USER '" + user + "': must be one of " + String.join(", ", ClusterSecrets.USERS));
        }
        if (Files.exists(file)) {
            throw Failure.badInput(
                    "--file " + file + ": the file already exists. Choose another name, or move it away");
        }
        try {
            folder().secrets().issueUser(config, user, file, validFor(days));
        } catch (IOException failed) {
            throw cannotCreate("certificate", failed);
        }
    }

    /** A machine whose node renews its own keeps no keys of the others. */
    private List<String> unnamed() {
        List<String> here = runningHere();
        boolean isOneNodes = !(config.reach() instanceof Net) && here.size() == 1;
        return isOneNodes
                        && Files.exists(folder().node(here.getFirst()).secrets().issuer())
                ? here
                : config.nodes();
    }

    private List<String> runningHere() {
        return config.nodes().stream()
                .filter(node -> Files.exists(folder().node(node).run().resolve(HostsFile.NAME)))
                .toList();
    }

    private ClusterFolder folder() {
        return new ClusterFolder(data);
    }

    /** @throws Failure if no certificate should be valid for so long, or so short */
    private static Duration validFor(int days) {
        if (days < 1 || days > MOST_DAYS) {
            throw Failure.badInput("--days " + days + ": must be 1 to " + MOST_DAYS);
        }
        return Duration.ofDays(days);
    }

    private static Failure cannotCreate(String what, IOException failed) {
        String remedy = ". Run this in the folder where the cluster was created";
        return Failure.failed("cannot create the " + what + ": " + failed.getMessage() + remedy, failed);
    }
}
