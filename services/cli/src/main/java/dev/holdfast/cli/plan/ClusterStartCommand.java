package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.plan.PlannedWork;
import picocli.CommandLine.Command;

/** The command start. */
@Command(
        name = "start",
        description = {"Start the guests again after 'cluster stop'."},
        footer = {"  ./holdfast cluster start"})
final class ClusterStartCommand extends ChangingVerb {

    @Override
    public Integer call() {
        return ask(change, context -> new PlannedWork(context).ask(new OperatorCommand.StartCluster()));
    }
}
