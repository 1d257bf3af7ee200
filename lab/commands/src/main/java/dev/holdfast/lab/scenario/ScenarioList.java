package dev.holdfast.lab.scenario;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.simulator.scenario.Scenario;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists scenarios. */
@Command(
        name = "list",
        description = "List the scenarios in a folder.",
        footer = {
            "  ./holdfast scenario list",
            "  ./holdfast scenario list my-scenarios",
        })
final class ScenarioList extends Verb {

    @Parameters(arity = "0..1", paramLabel = "DIR", description = "The folder. Default: the built-in scenarios")
    private Path folder;

    @Override
    public Integer call() {
        List<Scenario> scenarios = ScenarioFile.in(folder == null ? ScenarioFile.folder() : folder).stream()
                .map(ScenarioFile::scenario)
                .toList();
        screen().list(
                new Listing<Scenario>(scenario -> Fields.of("scenario", scenario.name())
                                .and("title", scenario.title())
                                .and("profile", scenario.setting().timing().profile())
                                .and("nodes", scenario.setting().nodes())
                                .and("realProcesses", scenario.isAlsoReal()))
                        .column("SCENARIO", Scenario::name)
                        .column("PROFILE", scenario -> scenario.setting().timing().profile())
                        .column("ALSO REAL", scenario -> scenario.isAlsoReal() ? "yes" : "no")
                        .column("STORY", Scenario::title),
                scenarios);
        return ExitCode.OK;
    }
}
