package dev.holdfast.cli.backup;

import dev.holdfast.operations.restore.DisasterRestores;
import dev.holdfast.operations.restore.RestoreResult;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;

/** Shows how the restore of each guest ended. */
record RestoreLines(Screen screen) implements DisasterRestores.Results {

    @Override
    public void restored(RestoreResult result) {
        result.notes().forEach(note -> screen.progress("  note: " + note));
        screen.result(result.sentence(), result.fields());
    }

    @Override
    public void exists(String guest) {
        screen.result(
                guest + " exists, and is left as it is.",
                Fields.of("guest", guest).and("result", "exists"));
    }

    @Override
    public void failed(String guest, String reason) {
        screen.result(
                guest + " FAILED: " + reason,
                Fields.of("guest", guest).and("result", "failed").and("reason", reason));
    }
}
