package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about guests. */
@Command(
        name = "guest",
        description = "Add, change, move and remove guests.",
        footer = {
            "  ./holdfast guest add db.yaml",
            "  ./holdfast guest switchover shop-db --to b",
        },
        subcommands = {
            GuestList.class,
            GuestShow.class,
            GuestAdd.class,
            GuestCreate.class,
            GuestImport.class,
            GuestSet.class,
            GuestRename.class,
            GuestRemove.class,
            GuestStart.class,
            GuestStop.class,
            GuestDisable.class,
            GuestIgnore.class,
            GuestMaintenance.class,
            GuestSwitchover.class,
            GuestClear.class,
            GuestAcceptLoss.class,
            GuestSnapshot.class,
            GuestSnapshotList.class,
            GuestRollback.class,
            GuestClone.class,
            GuestDisc.class,
            GuestAddDisk.class,
            GuestAttachDisk.class,
            GuestDeleteDisk.class,
            GuestReset.class,
            GuestPowerButton.class,
            GuestLog.class,
            GuestConsole.class,
        })
public final class GuestCommand extends Group implements TopCommand {}
