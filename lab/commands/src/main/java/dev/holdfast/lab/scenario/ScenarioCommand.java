package dev.holdfast.lab.scenario;

import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Stories about a cluster, and whether it still behaves as they say. */
@Command(
        name = "scenario",
        description = {
            "Run scenario files and compare the result with what they expect.",
            "A scenario is a text file with a cluster, commands and the expected events, timed to 0.1 s. Scenarios "
                    + "run on the simulator and need no cluster. You can write your own.",
        },
        subcommands = {ScenarioList.class, ScenarioShow.class, ScenarioRun.class, ScenarioCommands.class},
        footer = {
            "  ./holdfast scenario list                  list the built-in scenarios",
            "  ./holdfast scenario run owner-pulled      run one and show its events",
            "  ./holdfast scenario run                   run all and check the results",
            "  ./holdfast scenario commands              list the commands a scenario can use",
            "  ./holdfast scenario run my.txt --update   write the actual events into your file",
        })
public final class ScenarioCommand implements Runnable, TopCommand {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Missing command: " + String.join(", ", spec.subcommands().keySet()));
    }
}
