package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.fence.FenceCheck;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.fence.LevelLines;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Has every node read every level now. */
@Command(
        name = "check",
        description = {
            "Have every node read the fence levels now, without switching anything.",
            "Exits with 1 if a node cannot read a level, or a level was seen to be wrong. A level that only lacks its test is no failure.",
            "Warns if a node came back from a silence of over half of patience.",
        },
        footer = {
            "  ./holdfast fence check",
            "  ./holdfast fence check a",
        })
public final class FenceCheckCommand extends ChangingVerb {

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Only the levels of this node.")
    private String node;

    @Override
    public Integer call() {
        if (node != null) {
            knownNode(node);
        }
        return operate(change, context -> {
            FenceCheck.Result result = new FenceCheck(context).run(node);
            screen().list(LevelLines.listing(result.settings(), Instant.now()), result.rows());
            result.warnings().forEach(screen()::progress);
            return result.isWell() ? ExitCode.OK : ExitCode.FAILED;
        });
    }
}
