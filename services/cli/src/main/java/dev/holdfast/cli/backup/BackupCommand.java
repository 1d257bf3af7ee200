package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about backups. */
@Command(
        name = "backup",
        description = "Make, prove and restore backups of guests.",
        footer = {"  ./holdfast backup now shop-db", "  ./holdfast backup list"},
        subcommands = {
            BackupTargetCommand.class,
            // .
            BackupNow.class,
            BackupProve.class,
            // .
            BackupList.class,
            BackupProofs.class,
            // .
            BackupRestore.class,
            BackupLs.class,
            BackupGet.class,
            // .
            BackupThin.class,
            BackupSpace.class,
            BackupCopyCommand.class,
        })
public final class BackupCommand extends Group implements TopCommand {}
