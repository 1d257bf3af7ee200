package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Who works on what. */
@Command(
        name = "trouble",
        description = "Show who works on a trouble, or tell the others that you do.",
        footer = "  ./holdfast trouble claim a --why 'on my way to the rack'",
        subcommands = {
            TroubleList.class,
            TroubleClaim.class,
            TroubleRelease.class,
        })
public final class TroubleCommand extends Group implements TopCommand {}
