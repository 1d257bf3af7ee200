package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.BackupFinder;
import dev.holdfast.operations.restore.Choice;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Option;

/** What the commands that read backups have in common: at which target they look, and which backup they take. */
abstract class BackupReading extends Verb {

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description = {
                "The backup, or the first digits of its id. Default: the newest that the log knows and whose proof has not failed"
            })
    private String backup;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = {
                "Take the newest backup from before this time, as 2026-11-23T10:00:00Z, or 48h for so long ago."
            })
    private String before;

    @Option(
            names = "--target",
            paramLabel = "NAME",
            description = "A target that is set on this host. Default: that of the guest")
    private String target;

    @Option(names = "--from", paramLabel = "FILE", description = "A target's file, with its address and password.")
    private Path from;

    private BackupFinder finder;

    final Choice.Wish wish() {
        if (backup != null && before != null) {
            throw Failure.badInput("give --backup or --before, not both");
        }
        return new Choice.Wish(backup, before == null ? null : Since.parse("--before", before, Instant.now()));
    }

    final BackupFinder finder() {
        if (finder == null) {
            finder = new BackupFinder(this::data, target, from, progress());
        }
        return finder;
    }

    /** For a command that changes nothing in a cluster: with a target's file it needs none. */
    final BackupTargetAccess openToRead(String guest) {
        wish();
        return finder().openToRead(this::access, guest);
    }
}
