package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Group;
import picocli.CommandLine.Command;

/** The target's copy of its backups. */
@Command(
        name = "copy",
        description = "At the target: keep a locked copy of the backups off site.",
        footer = {"  ./holdfast backup copy check", "  ./holdfast backup copy run /srv/holdfast-backup"},
        subcommands = {BackupCopyCheck.class, BackupCopyRun.class, BackupCopyList.class, BackupCopyFetch.class})
final class BackupCopyCommand extends Group {}
