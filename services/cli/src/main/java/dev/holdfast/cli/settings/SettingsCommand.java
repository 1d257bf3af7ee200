package dev.holdfast.cli.settings;

import dev.holdfast.cli.drill.GapCommand;
import dev.holdfast.cli.drill.RehearseCommand;
import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** The cluster's settings. */
@Command(
        name = "settings",
        description = "Show and change the cluster's settings.",
        footer = {
            "  ./holdfast settings show",
            "  ./holdfast settings set --profile careful",
        },
        subcommands = {SettingsShow.class, SettingsSet.class, GapCommand.class, RehearseCommand.class})
public final class SettingsCommand extends Group implements TopCommand {}
