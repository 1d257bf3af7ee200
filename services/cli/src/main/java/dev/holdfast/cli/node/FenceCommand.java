package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about what can certainly not run any more. */
@Command(
        name = "fence",
        description = "Say that a node has no power, where the log alone cannot prove it.",
        subcommands = {FenceConfirm.class})
public final class FenceCommand extends Group implements TopCommand {}
