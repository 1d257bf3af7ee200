package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Switches nodes on. */
@Command(
        name = "start",
        description = {
            "Start stopped nodes on this host.",
            "Each node keeps its data and rejoins the cluster by itself.",
        },
        footer = "  ./holdfast node start a")
final class NodeStart extends Verb {

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The nodes to start.")
    private List<String> nodes;

    @Option(names = "--no-wait", description = "Do not wait until they have joined.")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "How long to wait until they have joined. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Override
    public Integer call() {
        LocalCluster cluster = cluster();
        nodes.forEach(cluster::node);
        List<String> started = nodes.stream().filter(cluster::startNode).toList();
        Optional<String> awaited = LocalAccess.missingVoters(cluster).awaited();
        boolean quorum = awaited.isEmpty();
        if (!noWait && quorum) {
            new BringUp(cluster, screen()::progress).await(nodes, timeout);
        }
        String names = String.join(", ", nodes);
        return done(
                (started.isEmpty() ? names + ": already on." : "Started: " + String.join(", ", started) + ".")
                        + awaited.map(text -> " " + text + ".").orElse(""),
                Fields.of("nodes", nodes).and("started", started).and("joined", !noWait && quorum));
    }
}
