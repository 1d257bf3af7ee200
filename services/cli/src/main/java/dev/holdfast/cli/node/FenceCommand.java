package dev.holdfast.cli.node;

import dev.holdfast.cli.fence.FenceCheckCommand;
import dev.holdfast.cli.fence.FenceList;
import dev.holdfast.cli.fence.FenceOff;
import dev.holdfast.cli.fence.FenceOn;
import dev.holdfast.cli.fence.FenceSecret;
import dev.holdfast.cli.fence.FenceSet;
import dev.holdfast.cli.fence.FenceTestCommand;
import dev.holdfast.cli.fence.FenceUnset;
import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about what can certainly not run any more. */
@Command(
        name = "fence",
        description = "Set up and test power fencing, switch a node, or confirm that it is off.",
        footer = {"  ./holdfast fence set fencing.yaml", "  ./holdfast fence test a", "  ./holdfast fence confirm a"},
        subcommands = {
            FenceSet.class,
            FenceSecret.class,
            FenceList.class,
            FenceCheckCommand.class,
            FenceTestCommand.class,
            FenceOff.class,
            FenceOn.class,
            FenceUnset.class,
            FenceConfirm.class,
            FenceEndPromises.class,
        })
public final class FenceCommand extends Group implements TopCommand {}
