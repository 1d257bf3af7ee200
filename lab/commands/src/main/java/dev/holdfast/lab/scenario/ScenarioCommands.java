package dev.holdfast.lab.scenario;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.simulator.scenario.Commands;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import picocli.CommandLine.Command;

/** What may be done in a scenario. */
@Command(
        name = "commands",
        description = "List the commands that a scenario can use.",
        footer = {
            "  ./holdfast scenario commands",
        })
final class ScenarioCommands extends Verb {

    @Override
    public Integer call() {
        screen().list(
                new Listing<Commands.Form>(form ->
                                Fields.of("command", form.written()).and("sentence", form.sentence()))
                        .column("COMMAND", Commands.Form::written)
                        .column("WHAT IT DOES", Commands.Form::sentence),
                Commands.forms());
        return ExitCode.OK;
    }
}
