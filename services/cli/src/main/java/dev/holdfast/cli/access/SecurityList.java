package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists certificates. */
@Command(
        name = "list",
        description = {
            "List the certificates in this folder and when they expire.",
            "For a node on another machine, run './holdfast security list' there, in a folder with the cluster.yaml.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast security list")
final class SecurityList extends Verb {

    /** Below this a certificate should be renewed. */
    private static final Duration SOON = Duration.ofDays(30);

    private record Row(String node, String who, Path file, X509Certificate certificate, AccessList list) {

        Instant end() {
            return certificate.getNotAfter().toInstant();
        }

        String standing() {
            Instant now = Instant.now();
            if (list.revoked().contains(certificate.getSerialNumber().toString(16))) {
                return "revoked";
            }
            return end().isBefore(now) ? "expired" : end().isBefore(now.plus(SOON)) ? "expires soon" : "valid";
        }
    }

    private static final Listing<Row> LISTING = new Listing<>(SecurityList::fields)
            .column("NODE", Row::node)
            .column("WHO", Row::who)
            .column("STANDING", Row::standing)
            .column("UNTIL", row -> row.end().toString())
            .column("SUBJECT", row -> row.certificate().getSubjectX500Principal().getName())
            .column("SERIAL", row -> row.certificate().getSerialNumber().toString(16));

    @Override
    public Integer call() {
        ClusterConfig config = secureConfig(config(), data());
        ClusterFolder folder = new ClusterFolder(data());
        List<Row> rows = new ArrayList<>();
        ClusterSecrets secrets = folder.secrets();
        add(rows, "", "authority", secrets.authority());
        add(rows, "", ServiceName.ADMINISTRATOR.toString(), secrets.administratorIdentity());
        for (String node : config.nodes()) {
            NodeSecrets of = folder.node(node).secrets();
            ClusterSecrets.servicesOf(config, node).forEach(service -> add(rows, node, service.toString(), of.identity(service)));
        }
        addIssued(rows, secrets.issued());
        screen().list(LISTING, rows);
        return ExitCode.OK;
    }

    /** Those of users, whose files are elsewhere. */
    private void addIssued(List<Row> rows, Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> file.toString().endsWith(".crt")).sorted().forEach(file -> add(rows, "", "user", file));
        } catch (IOException unreadable) {
            throw Failure.failed(folder + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    /** @throws Failure if the cluster was made without access control */
    static ClusterConfig secureConfig(ClusterConfig config, Path data) {
        if (!config.secure()) {
            throw Failure.badInput("the cluster in " + data + " has no access control, so it has no certificates or passwords. "
                    + "Turn it on with './holdfast security enable'");
        }
        return config;
    }

    private void add(List<Row> rows, String node, String who, Path file) {
        if (!Files.exists(file)) {
            return;
        }
        try {
            AccessList list = AccessList.read(AccessList.beside(new ClusterFolder(data()).secrets().authority()));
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

    private static Fields fields(Row row) {
        return Fields.of("node", row.node().isEmpty() ? null : row.node())
                .and("who", row.who())
                .and("standing", row.standing())
                .and("until", row.end().toString())
                .and("subject", row.certificate().getSubjectX500Principal().getName())
                .and("serial", row.certificate().getSerialNumber().toString(16))
                .and("file", row.file().toString());
    }
}
