package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.plan.PlannedWork;
import picocli.CommandLine.Command;

/** The command arm. */
@Command(
        name = "arm",
        description = {"Switch protection on again.", "It waits until every node holds its lease, or is proven off."},
        footer = {"  ./holdfast arm"})
public final class ArmCommand extends ChangingVerb implements TopCommand {

    @Override
    public Integer call() {
        return ask(change, context -> new PlannedWork(context).arm());
    }
}
