package dev.holdfast.backup.archive;

import dev.holdfast.backup.restic.ResticSnapshot;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/** The tags of the snapshots in a guest's repository. */
public final class Tags {

    static final String BACKUP = "holdfast";
    static final String DEVICE = "holdfast-device";
    /** A note that its run may have stored less than its source. Anybody can add one, so it is only a reason to look. */
    static final String FAILED = "holdfast-failed";
    /** On a backup of a snapshot that lacked files of its volume. */
    static final String LEFT_OUT = "holdfast-incomplete";

    /** The same on all snapshots of one attempt. */
    static final String RUN = "run=";

    static final String DATA_AT = "data=";
    static final String NEEDS = "needs=";

    private Tags() {}

    /** Whether it is a backup, and not a block device of one or a note. */
    public static boolean isBackup(ResticSnapshot snapshot) {
        return snapshot.tags().contains(BACKUP);
    }

    /** The ids of the snapshots that have to be kept with this one. */
    public static List<String> needs(ResticSnapshot snapshot) {
        return values(snapshot, NEEDS);
    }

    static List<String> values(ResticSnapshot snapshot, String prefix) {
        return snapshot.tags().stream()
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> tag.substring(prefix.length()))
                .toList();
    }

    /** The snapshot's own time if no tag says it. */
    static Instant dataAt(ResticSnapshot snapshot) {
        try {
            return values(snapshot, DATA_AT).stream()
                    .findFirst()
                    .map(Instant::parse)
                    .orElse(snapshot.time());
        } catch (DateTimeParseException notOurs) {
            return snapshot.time();
        }
    }
}
