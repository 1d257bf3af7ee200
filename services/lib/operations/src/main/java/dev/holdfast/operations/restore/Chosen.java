package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** The backup of a guest that a command works with. */
public record Chosen(String guest, Archive archive, Archive.Contents contents, Choice choice) {

    /** The arguments are those of {@link Choice#of}. */
    public static Chosen from(Archive archive, String guest, Choice.Wish wish, List<Choice.Known> known)
            throws BackupException, InterruptedException {
        Choice choice = Choice.of(guest, wish, archive.list(), known);
        return new Chosen(guest, archive, archive.open(choice.id()), choice);
    }

    /** Says which it is and how old its data is. */
    public Chosen tell(Consumer<String> progress) {
        progress.accept("%s: backup %s, data from %s (%s old), %s"
                .formatted(
                        guest,
                        shortId(),
                        BackupText.time(contents.dataAt()),
                        BackupText.age(contents.dataAt(), Instant.now()),
                        Size.of(contents.bytes())));
        choice.notes().forEach(note -> progress.accept("  warning: " + note));
        return this;
    }

    public String shortId() {
        return Backup.shortId(choice.id());
    }

    /** For a result, as {@code backup 4f2a91c0 (data from 2026-03-01 02:10 UTC)}. */
    public String named() {
        return "backup %s (data from %s)".formatted(shortId(), BackupText.time(contents.dataAt()));
    }

    /** What every result has; the name is that of the guest that gets the data. */
    public Fields fields(String name) {
        return Fields.of("guest", name)
                .and("source", guest)
                .and("backup", choice.id())
                .and("dataAt", contents.dataAt())
                .and("knownToLog", choice.knownToLog());
    }
}
