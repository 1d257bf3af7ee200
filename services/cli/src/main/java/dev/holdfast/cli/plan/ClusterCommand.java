package dev.holdfast.cli.plan;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** The commands about all hosts at once. */
@Command(
        name = "cluster",
        description = "Stop, start, reboot or grow the whole cluster.",
        footer = {"  ./holdfast cluster stop --poweroff", "  ./holdfast cluster reboot"},
        subcommands = {
            ClusterStopCommand.class,
            ClusterStartCommand.class,
            ClusterRebootCommand.class,
            ClusterGrowCommand.class
        })
public final class ClusterCommand extends Group implements TopCommand {}
