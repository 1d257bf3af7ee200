package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes new certificates. */
@Command(
        name = "renew",
        description = {
            "Create new keys and certificates for nodes and the administrator.",
            "Nodes on this host use them for their next connection, without a restart. For a node on another machine, the files are "
                    + "created here. Copy each into that node's 'security' folder under a temporary name, then rename it.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast security renew   all nodes and the administrator",
            "  ./holdfast security renew b --days 30",
        })
final class SecurityRenew extends Verb {

    private static final int MOST_DAYS = 7300;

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
        ClusterConfig config = SecurityList.secureConfig(config(), data());
        ClusterFolder folder = new ClusterFolder(data());
        nodes.forEach(this::knownNode);
        Duration asked = validFor(days);
        List<String> of = nodes.isEmpty() ? unnamed(config, folder) : nodes;
        List<String> files = new ArrayList<>();
        try {
            for (String node : of) {
                folder.secrets().issue(folder.node(node).secrets(), config, node, asked);
                files.add(folder.node(node).secrets().folder().toString());
            }
            if (nodes.isEmpty()) {
                folder.secrets().issueAdministrator(config, asked);
                files.add(folder.secrets().folder().toString());
            }
        } catch (IOException failed) {
            throw Failure.failed("cannot create the certificates: " + failed.getMessage()
                    + ". Run this in the folder where the cluster was created", failed);
        }
        screen().result(
                "New certificates for " + String.join(", ", of) + (nodes.isEmpty() ? " and the administrator" : "") + "."
                        + (config.reach() instanceof Net || runningHere(config, folder).containsAll(of)
                                ? "" : "\nNext: copy them to the machines: " + String.join(", ", files)),
                Fields.of("nodes", of).and("administrator", nodes.isEmpty()).and("folders", files)
                        .and("days", days));
        return ExitCode.OK;
    }

    /** A machine whose node renews its own keeps no keys of the others. */
    private static List<String> unnamed(ClusterConfig config, ClusterFolder folder) {
        List<String> here = runningHere(config, folder);
        boolean isOneNodes = !(config.reach() instanceof Net) && here.size() == 1;
        return isOneNodes && Files.exists(folder.node(here.getFirst()).secrets().issuer()) ? here : config.nodes();
    }

    private static List<String> runningHere(ClusterConfig config, ClusterFolder folder) {
        return config.nodes().stream().filter(node -> Files.exists(folder.node(node).run().resolve(HostsFile.NAME))).toList();
    }

    /** @throws Failure if no certificate should be valid for so long, or so short */
    static Duration validFor(int days) {
        if (days < 1 || days > MOST_DAYS) {
            throw Failure.badInput("--days " + days + ": must be 1 to " + MOST_DAYS);
        }
        return Duration.ofDays(days);
    }
}
