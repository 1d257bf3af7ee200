package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Group;
import picocli.CommandLine.Command;

/** The places that backups go to. */
@Command(
        name = "target",
        description = "Set up and check the places that backups go to.",
        footer = {"  ./holdfast backup target set vault.yaml", "  ./holdfast backup target check vault"},
        subcommands = {BackupTargetSet.class, BackupTargetCheck.class, BackupTargetList.class, BackupTargetRenew.class})
final class BackupTargetCommand extends Group {}
