package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.operations.security.ClusterCertificates.Row;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import picocli.CommandLine.Command;

/** Lists certificates. */
@Command(
        name = "list",
        description = {
            "List the certificates in this folder and when they expire.",
            "For a node on another host, run './holdfast security list' there, in a folder with the cluster.yaml.",
        },
        footer = "  ./holdfast security list")
final class SecurityList extends Verb {

    private static final Listing<Row> LISTING = new Listing<>(SecurityList::fields)
            .column("NODE", Row::node)
            .column("WHO", Row::who)
            .column("STANDING", Row::standing)
            .column("UNTIL", row -> row.end().toString())
            .column("SUBJECT", Row::subject)
            .column("SERIAL", Row::serial);

    @Override
    public Integer call() {
        screen().list(LISTING, new ClusterCertificates(config(), data()).list());
        return ExitCode.OK;
    }

    private static Fields fields(Row row) {
        return Fields.of("node", row.node().isEmpty() ? null : row.node())
                .and("who", row.who())
                .and("standing", row.standing())
                .and("until", row.end().toString())
                .and("subject", row.subject())
                .and("serial", row.serial())
                .and("file", row.file().toString());
    }
}
