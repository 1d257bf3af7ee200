package dev.holdfast.operations.restore;

import dev.holdfast.view.output.Fields;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the restore of one guest ended.
 *
 * @param guest that got the data
 * @param node null if no node got it
 * @param notes those that were not about the choice of the backup
 */
public record RestoreResult(
        Result result, Chosen backup, String guest, String node, String sentence, List<String> notes) {

    /** The values of {@code result} in JSON, beside {@code exists} and {@code failed} for a guest that was not restored. */
    public enum Result {
        ADDED,
        REPLACED,
        RUNNING,
        WRITTEN,
        PLANNED
    }

    public Fields fields() {
        return backup.fields(guest)
                .and("bytes", backup.contents().bytes())
                .and("node", node)
                .and("result", result)
                .and(
                        "notes",
                        Stream.concat(backup.choice().notes().stream(), notes.stream())
                                .toList());
    }
}
