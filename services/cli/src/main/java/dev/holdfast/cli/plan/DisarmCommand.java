package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.plan.PlannedWork;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command disarm. */
@Command(
        name = "disarm",
        description = {
            "Switch protection off, for work on the network.",
            "Guests run on when cables are pulled. None fails over or is restarted, and mirrors end."
        },
        footer = {"  ./holdfast disarm --for 2h --why 'new switch'"})
public final class DisarmCommand extends ChangingVerb implements TopCommand {

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            required = true,
            description = "After this time, at most 168h, the cluster arms itself as soon as no node is silent.")
    private Duration duration;

    @Override
    public Integer call() {
        return ask(change, context -> new PlannedWork(context).disarm(duration));
    }
}
