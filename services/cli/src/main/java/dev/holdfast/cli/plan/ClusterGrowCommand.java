package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.operations.node.Growth;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** Gives a cluster with one voter three. */
@NullMarked
@Command(
        name = "grow",
        description = {
            "Make all three nodes voters, in a cluster that has one voter.",
            "'invite' runs this when the third host has joined. Run it yourself if that was interrupted. Guests run on.",
        },
        footer = "  ./holdfast cluster grow")
final class ClusterGrowCommand extends ChangingVerb {

    /** The new voters copy the whole log. */
    private static final Duration WITHIN = Duration.ofMinutes(30);

    @Override
    public Integer call() {
        return operate(administratorAccess(), change, context -> {
            new Growth(context).run(WITHIN);
            ClusterSettings settings = new StateReader(context.access()).state().settings();
            return done(
                    "The voters are " + String.join(", ", settings.voters()) + ", and each holds the log.",
                    Fields.of("voters", settings.voters()));
        });
    }
}
