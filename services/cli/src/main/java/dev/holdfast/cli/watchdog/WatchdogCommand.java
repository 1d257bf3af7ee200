package dev.holdfast.cli.watchdog;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about the watchdog devices of the nodes. */
@Command(
        name = "watchdog",
        description = "Test the watchdog device of a node.",
        footer = "  ./holdfast watchdog test a",
        subcommands = {WatchdogTestCommand.class})
public final class WatchdogCommand extends Group implements TopCommand {}
