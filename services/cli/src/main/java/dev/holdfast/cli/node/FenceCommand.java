package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about what can certainly not run any more. */
@Command(
        name = "fence",
        description = "Fence a node by hand when the cluster cannot prove that it is off.",
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast fence confirm a",
        subcommands = {FenceConfirm.class})
public final class FenceCommand extends Group implements TopCommand {}
