package dev.holdfast.storage.capture;

import dev.holdfast.storage.capture.Capture.Change;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of live files beside a reference, so that a file that still looks as described need not be read again.
 *
 * @param files as they looked, quiet, when they were compared with the reference; in the order of a {@link LiveTree}
 * @param changes what was found then, kept in the same scratch file; no entry for a file that is as in the reference
 */
public record Known(Map<String, LiveFile> files, Map<String, Map<Integer, Change>> changes) {

    /** Files that are as in the reference. */
    public static Known unchanged(Map<String, LiveFile> files) {
        return new Known(files, Map.of());
    }

    public boolean holds(LiveFile file) {
        return file.equals(files.get(file.path()));
    }

    Optional<Map<Integer, Change>> changes(String path) {
        return Optional.ofNullable(changes.get(path));
    }
}
