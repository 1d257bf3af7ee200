package dev.holdfast.cli.plan;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.plan.PlannedWork;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command stop. */
@Command(
        name = "stop",
        description = {
            "Stop all guests in order, and make last copies.",
            "Nothing fails over. The cluster starts by itself when its hosts have booted again."
        },
        footer = {"  ./holdfast cluster stop --poweroff"})
final class ClusterStopCommand extends ChangingVerb {

    @Option(names = "--poweroff", description = "Then switch the hosts off. Each must allow that in its host.yaml.")
    private boolean powerOff;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    public Integer call() {
        if (!yes) {
            Confirmation.require("This stops all guests" + (powerOff ? ", and switches all hosts off." : "."), "stop");
        }
        return ask(change, context -> new PlannedWork(context).stop(powerOff));
    }
}
