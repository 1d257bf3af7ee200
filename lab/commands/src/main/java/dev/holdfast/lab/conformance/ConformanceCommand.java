package dev.holdfast.lab.conformance;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.simulator.conformance.Conformance;
import dev.holdfast.simulator.conformance.Conformance.Outcome;
import dev.holdfast.simulator.conformance.Scenario;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Plays scenarios of another HA manager. Needs no cluster and starts none. */
@Command(
        name = "conformance",
        hidden = true,
        description = {
            "Run another HA manager's scenarios on the simulator and check the results.",
            "It checks where each guest runs, its requested state, and which nodes were fenced. A scenario that needs "
                    + "a feature Holdfast lacks is reported as notSupported. The exit code is 1 if a scenario fails, 2 if "
                    + "the folder has no scenarios, and otherwise 0.",
        },
        footer = {
            "  ./holdfast conformance ../scenarios -o json",
        })
public final class ConformanceCommand extends Verb implements TopCommand {

    private static final String INDEX = "index.json";

    @Parameters(paramLabel = "DIR", description = "Folder with index.json and one file for each scenario.")
    private Path folder;

    @Override
    public Integer call() {
        Map<String, Map<Outcome, Integer>> totals = new TreeMap<>();
        for (Document entry : entries()) {
            Scenario scenario = new ScenarioFile(Document.read(folder.resolve(entry.text("file")))).scenario();
            Conformance.Verdict verdict = Conformance.judge(scenario);
            tell(scenario, verdict);
            totals.computeIfAbsent(scenario.group(), group -> new EnumMap<>(Outcome.class))
                    .merge(verdict.outcome(), 1, Integer::sum);
        }
        totals.forEach(this::tellTotals);
        boolean failed = totals.values().stream().anyMatch(group -> group.containsKey(Outcome.FAILED));
        return failed ? ExitCode.FAILED : ExitCode.OK;
    }

    /** A run without scenarios checks nothing, so it must not pass. */
    private List<Document> entries() {
        if (!Files.isDirectory(folder)) {
            throw noScenarios("there is no such folder");
        }
        if (!Files.isRegularFile(folder.resolve(INDEX))) {
            throw noScenarios("it has no " + INDEX);
        }
        List<Document> entries = Document.read(folder.resolve(INDEX)).list("scenarios");
        if (entries.isEmpty()) {
            throw noScenarios("its " + INDEX + " lists none");
        }
        return entries;
    }

    private Failure noScenarios(String why) {
        return Failure.badInput("no scenarios in " + folder + ": " + why + ". They do not come with Holdfast. "
                + "Give a folder with the scenario files and an " + INDEX + " that lists them.");
    }

    private void tell(Scenario scenario, Conformance.Verdict verdict) {
        screen().result(
                scenario.name() + " (" + scenario.group() + ", " + scenario.portability() + "): "
                        + verdict.outcome().id() + (verdict.reason() == null ? "" : ": " + verdict.reason()),
                Fields.of("name", scenario.name())
                        .and("group", scenario.group())
                        .and("portability", scenario.portability())
                        .and("outcome", verdict.outcome().id())
                        .and("reason", verdict.reason()));
    }

    private void tellTotals(String group, Map<Outcome, Integer> outcomes) {
        Fields fields = Fields.of("group", group);
        List.of(Outcome.values()).forEach(outcome -> fields.and(outcome.id(), outcomes.getOrDefault(outcome, 0)));
        screen().result(
                "group " + group + ": " + outcomes.getOrDefault(Outcome.PASSED, 0) + " passed, "
                        + outcomes.getOrDefault(Outcome.FAILED, 0) + " failed, "
                        + outcomes.getOrDefault(Outcome.NOT_SUPPORTED, 0) + " not supported",
                fields);
    }
}
