package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.fence.LevelLines;
import dev.holdfast.view.fence.LevelRow;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows the levels as the log knows them. */
@Command(
        name = "list",
        aliases = "show",
        description = {
            "List the fence levels of each node.",
            "Shows what the log knows: the last reading with its age, and whether a level is tested and used.",
            "'fence check' reads them now.",
        },
        footer = {
            "  ./holdfast fence list",
            "  ./holdfast fence list -o json   with options and outlets",
        })
public final class FenceList extends Verb {

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            ClusterState state = new SettingsReader(access).state();
            ClusterSettings settings = state.settings();
            List<NodeState> nodes = settings.nodes().stream().map(state::node).toList();
            screen().list(
                            LevelLines.listing(settings, Instant.now()),
                            nodes.stream()
                                    .flatMap(node -> LevelRow.of(settings, node).stream())
                                    .toList());
            if (screen().format() == OutputFormat.TEXT) {
                screen().line(PowerWords.sentence(settings));
                nodes.stream()
                        .filter(node -> PowerWords.now(node) != null)
                        .forEach(node -> screen().line(node.name() + ": " + PowerWords.now(node) + "."));
            }
            return ExitCode.OK;
        }
    }
}
