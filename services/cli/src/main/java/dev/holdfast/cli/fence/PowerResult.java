package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.operations.fence.FollowedPower;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;

/** Shows what came of a request to switch the power of a node. */
final class PowerResult {

    private PowerResult() {}

    /** Returns the exit code. */
    static int show(FollowedPower.Result result, Screen screen) {
        boolean isOver = result.succeeded() != null;
        boolean isWell = isOver && result.succeeded();
        if (isWell || screen.isJson()) {
            screen.result(
                    result.answer().text(),
                    Change.fields(result.answer())
                            .and("result", isWell ? "done" : isOver ? "failed" : "pending")
                            .and("level", result.level())
                            .and("tookMs", result.took())
                            .and(
                                    "steps",
                                    result.steps().stream()
                                            .map(PowerResult::fields)
                                            .toList()));
        } else {
            screen.progress("holdfast: " + result.answer().text());
        }
        return isWell ? ExitCode.OK : isOver ? ExitCode.FAILED : ExitCode.NO_ANSWER;
    }

    private static Fields fields(FollowedPower.Step step) {
        return Fields.of("type", step.type()).and("afterMs", step.after()).and("summary", step.summary());
    }
}
