package dev.holdfast.cli.setup;

import dev.holdfast.cli.local.LocalCluster;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stops the whole cluster. */
@Command(
        name = "down",
        description = "Stop all nodes in an orderly way. The data stays; 'up' starts them again.")
public final class DownCommand extends Verb implements TopCommand {

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            converter = DurationOption.class,
            description = "How long the nodes may take. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Override
    public Integer call() {
        LocalCluster cluster = cluster();
        if (cluster.isRunning()) {
            screen().progress("stopping " + String.join(", ", cluster.config().nodes()) + " ...");
        }
        List<String> stopped = cluster.stop(timeout);
        screen().result(
                stopped.isEmpty() ? "Nothing was running." : "Down: " + String.join(", ", stopped) + ".",
                Fields.of("stopped", stopped));
        return ExitCode.OK;
    }
}
