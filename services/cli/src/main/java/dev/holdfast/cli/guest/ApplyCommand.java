package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.apply.ApplyPlan;
import dev.holdfast.operations.apply.ApplyPlanner;
import dev.holdfast.operations.apply.ApplyRun;
import dev.holdfast.operations.apply.GuestFolder;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the guests match a folder of files. */
@Command(
        name = "apply",
        description = {
            "Make the guests match a folder of guest files.",
            "Shows the differences, and then adds and changes guests. If any file is wrong, it changes nothing. "
                    + "It never removes a guest. A stopped guest stays stopped unless its file has requestedState.",
        },
        footer = {
            "  ./holdfast apply guests --check    only show the differences",
            "  ./holdfast apply guests --why 'commit 4f2a'",
        })
@NullMarked
public final class ApplyCommand extends ChangingVerb implements TopCommand {
    @Parameters(paramLabel = "FOLDER", description = "Holds one .yaml file for each guest.")
    private Path folder = Path.of("");

    @Option(
            names = "--check",
            description = "Change nothing. The exit code is 1 if anything differs, and 2 if a file is wrong.")
    private boolean check;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "The node on this host that gets cloud images. Default: the first that the guest allows")
    private @Nullable String node;

    @Override
    public Integer call() {
        return operate(change, context -> {
            ClusterState state = new StateReader(context.access()).stateWithSettings();
            ApplyPlan plan = new ApplyPlanner(context, state, node).plan(GuestFolder.read(folder, state));
            show(plan);
            if (check) {
                return plan.due().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
            }
            carryOut(plan.due(), new ApplyRun(context));
            return ExitCode.OK;
        });
    }

    private void show(ApplyPlan plan) {
        if (screen().format() != OutputFormat.TEXT) {
            screen().list(
                            new Listing<ApplyPlan.Step>(ApplyCommand::fields)
                                    .column("GUEST", step -> step.file().guest())
                                    .column(
                                            "ACTION",
                                            step -> step.action().name().toLowerCase(Locale.ROOT))
                                    .column("FILE", step -> step.file().path().toString()),
                            plan.steps());
            return;
        }
        for (ApplyPlan.Step step : plan.due()) {
            String verb = step.action() == ApplyPlan.Action.ADD ? "Add " : "Change ";
            screen().line(PlainText.line(
                    verb + step.file().guest() + " (" + step.file().path() + ")"));
            step.changes().forEach(difference -> screen().line("  " + PlainText.line(difference)));
            if (!step.atNextStart().isEmpty()) {
                screen().line("  Waits for a restart: " + String.join(", ", step.atNextStart()));
            }
        }
        screen().line(
                        plan.due().isEmpty()
                                ? "Every guest matches its file. There is nothing to do."
                                : "Guests to add: %d. To change: %d. Matching: %d."
                                        .formatted(
                                                count(plan, ApplyPlan.Action.ADD),
                                                count(plan, ApplyPlan.Action.CHANGE),
                                                count(plan, ApplyPlan.Action.NONE)));
        if (!plan.withoutFile().isEmpty()) {
            screen().line("These guests have no file, and stay as they are: " + Cost.some(plan.withoutFile()));
        }
    }

    private static long count(ApplyPlan plan, ApplyPlan.Action action) {
        return plan.steps().stream().filter(step -> step.action() == action).count();
    }

    private static Fields fields(ApplyPlan.Step step) {
        return Fields.of("guest", step.file().guest())
                .and("file", step.file().path().toString())
                .and("action", step.action())
                .and("changes", step.changes())
                .and("atNextStart", step.atNextStart());
    }

    private void carryOut(List<ApplyPlan.Step> steps, ApplyRun run) {
        for (int done = 0; done < steps.size(); done++) {
            try {
                screen().progress("(%d of %d) %s"
                        .formatted(done + 1, steps.size(), PlainText.line(run.carryOut(steps.get(done)))));
            } catch (Failure failure) {
                List<String> left = steps.stream()
                        .skip(done)
                        .map(step -> step.file().guest())
                        .toList();
                screen().progress(steps.get(done).file().path() + " failed. These guests are not done: "
                        + Cost.some(left) + ". Run the command again to go on.");
                throw failure;
            }
        }
    }
}
