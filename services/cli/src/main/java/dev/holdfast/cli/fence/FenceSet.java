package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.fence.FencingChange;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a fencing file on every node, and puts it in force. */
@Command(
        name = "set",
        description = {
            "Say how the power of each node is cut.",
            "Checks the file against the fence agents and secrets of every node, then creates a new version of the settings.",
            "Nothing is switched. A new or changed level is used only once it is tested.",
            "infra/examples/fencing/fencing.yaml explains the fields.",
        },
        footer = {
            "  ./holdfast fence set fencing.yaml --why 'power fencing'",
            "  ./holdfast fence set fencing.yaml --check   only check it",
        })
public final class FenceSet extends ChangingVerb {

    @Parameters(paramLabel = "FILE", description = "The fence levels of each node.")
    private Path path;

    @Option(names = "--check", description = "Only check the file, and show what would change.")
    private boolean check;

    @Override
    public Integer call() {
        return operate(change, context -> switch (new FencingChange(context).set(path, check)) {
            case FencingChange.Accepted accepted -> show(accepted);
            case FencingChange.Refused refused -> show(refused);
        });
    }

    private int show(FencingChange.Accepted accepted) {
        List<String> lines = new ArrayList<>(accepted.changes());
        lines.addAll(List.of(PowerWords.sentence(accepted.settings()), accepted.answer()));
        screen().result(
                        String.join("\n", lines),
                        Fields.of("accepted", true)
                                .and("check", check)
                                .and("answer", accepted.answer())
                                .and("changes", accepted.changes()));
        if (!check && !accepted.changes().isEmpty()) {
            screen().progress("Next: ./holdfast fence check");
        }
        return ExitCode.OK;
    }

    private int show(FencingChange.Refused refused) {
        if (screen().isJson()) {
            screen().result(
                            "",
                            Fields.of("accepted", false)
                                    .and("check", check)
                                    .and("answer", refused.problems().getFirst())
                                    .and("problems", refused.problems()));
        } else {
            refused.problems().forEach(screen()::progress);
            screen().progress("holdfast: nothing was changed");
        }
        return refused.isFileInvalid() ? ExitCode.USAGE : ExitCode.FAILED;
    }
}
