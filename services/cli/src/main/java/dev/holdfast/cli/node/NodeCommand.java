package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about single nodes. */
@Command(
        name = "node",
        description = "List, start, stop, add, remove and replace nodes.",
        footer = {
            "  ./holdfast node list",
            "  ./holdfast node maintenance on a",
        },
        subcommands = {
            NodeList.class,
            NodeRun.class,
            NodeSshKey.class,
            NodeStart.class,
            NodeStop.class, NodeReload.class,
            NodeDrain.class,
            NodeMaintenance.class,
            NodeKill.class,
            NodeAdd.class,
            NodeAddress.class,
            NodeReplace.class,
            NodeRemove.class,
        })
public final class NodeCommand extends Group implements TopCommand {}
