package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.security.ClusterCertificates;
import dev.holdfast.view.output.Fields;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes new certificates. */
@Command(
        name = "renew",
        description = {
            "Create new keys and certificates for nodes and the administrator.",
            "Nodes on this host use them for their next connection, without a restart. For a node on another host, the files are "
                    + "created here. Copy each into that node's 'security' folder under a temporary name, then rename it.",
        },
        footer = {
            "  ./holdfast security renew   all nodes and the administrator",
            "  ./holdfast security renew b --days 30",
        })
final class SecurityRenew extends Verb {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Renew only these nodes. Default: all nodes and the administrator")
    private List<String> nodes = List.of();

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "730",
            description = "Days until they expire, 1 to 7300. Default: ${DEFAULT-VALUE}")
    private int days;

    @Override
    public Integer call() {
        ClusterCertificates.Renewal renewal = new ClusterCertificates(config(), data()).renew(nodes, days);
        return done(
                "New certificates for " + String.join(", ", renewal.nodes()) + (nodes.isEmpty() ? " and the administrator" : "") + "."
                        + (renewal.isInPlace() ? "" : "\nNext: copy them to the hosts: " + String.join(", ", renewal.folders())),
                Fields.of("nodes", renewal.nodes()).and("administrator", nodes.isEmpty()).and("folders", renewal.folders())
                        .and("days", days));
    }
}
