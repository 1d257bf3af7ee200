package dev.holdfast.cli.setup;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stops the whole cluster. */
@Command(
        name = "down",
        description = {
            "Stop all nodes of a single-host cluster cleanly.",
            "The data is kept. 'up' starts the nodes again.",
        },
        footer = "  ./holdfast down")
public final class DownCommand extends Verb implements TopCommand {

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long to wait for the nodes to stop. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Override
    public Integer call() {
        LocalCluster cluster = cluster();
        if (cluster.isRunning()) {
            screen().progress("stopping " + String.join(", ", cluster.config().nodes()) + " ...");
        }
        List<String> stopped = cluster.stop(timeout);
        return done(
                stopped.isEmpty() ? "Nothing was running." : "Down: " + String.join(", ", stopped) + ".",
                Fields.of("stopped", stopped));
    }
}
