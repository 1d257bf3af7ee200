package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.plan.PlannedWork;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command reboot. */
@Command(
        name = "reboot",
        description = {
            "Drain, update and reboot one host after the other.",
            "It halts at the first trouble. It goes on without this terminal; run it again to follow it.",
            "Each host must allow it in its host.yaml."
        },
        footer = {
            "  ./holdfast cluster reboot --run /usr/local/sbin/update --return",
            "  ./holdfast cluster reboot --cancel"
        })
final class ClusterRebootCommand extends ChangingVerb {

    @Option(names = "--run", paramLabel = "COMMAND", description = "Run this on each host before its reboot.")
    private String run;

    @Option(names = "--return", description = "Move all guests back to their nodes, as nodes.comeBack does for one.")
    private boolean comeBack;

    @Option(names = "--cancel", description = "End the one that is under way or has halted.")
    private boolean cancel;

    @Override
    public Integer call() {
        return ask(
                change,
                context -> cancel
                        ? new PlannedWork(context).ask(new OperatorCommand.CancelReboot())
                        : new PlannedWork(context).reboot(new OperatorCommand.RebootCluster(run, comeBack)));
    }
}
