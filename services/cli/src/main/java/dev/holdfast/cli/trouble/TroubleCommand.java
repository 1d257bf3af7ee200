package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Who works on what. */
@Command(
        name = "trouble",
        description = "Show the open troubles, and who works on them.",
        footer = "  ./holdfast trouble list",
        subcommands = {
            TroubleList.class,
            TroubleClaim.class,
            TroubleRelease.class,
        })
public final class TroubleCommand extends Group implements TopCommand {}
