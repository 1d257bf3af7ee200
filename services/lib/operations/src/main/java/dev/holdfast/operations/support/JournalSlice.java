package dev.holdfast.operations.support;

import dev.holdfast.audit.file.JournalFile;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The part of the journal that goes into the bundle. */
public final class JournalSlice {

    public static final String FILE = "cluster.journal";
    public static final long MOST_BYTES = 256L << 20;

    private JournalSlice() {}

    /** The command that writes it. A slice starts at a checkpoint, so it starts early enough to meet one. */
    public static List<String> command(Path file, Instant since) {
        Instant from = since.isAfter(Instant.EPOCH) ? since.minus(CheckpointPlan.HOURLY.time()) : Instant.EPOCH;
        return List.of("export", "--from=" + from, file.toString());
    }

    /**
     * Why the exported file must stay out of the bundle; empty if it may go in. The export masks specifications only,
     * and masking any other text would break the replay.
     */
    public static Optional<String> objection(Path file, long mostBytes, Secrets secrets) throws IOException {
        long size = Files.size(file);
        if (size > mostBytes) {
            return Optional.of(
                    "The slice has " + Size.of(size) + " (limit " + Size.of(mostBytes) + "). Give a shorter --since.");
        }
        try (JournalFile journal = JournalFile.open(file)) {
            for (Iterator<byte[]> values = journal.values(); values.hasNext(); ) {
                if (secrets.isAnyIn(values.next())) {
                    return Optional.of("A password also appears where it cannot be masked, such as in a name or a "
                            + "--why text. Change the password, or write the journal with 'holdfast export'.");
                }
            }
        }
        return Optional.empty();
    }
}
