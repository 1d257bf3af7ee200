package dev.holdfast.cli.links;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** For developers: disturb the links between the nodes of a cluster on this host. */
@Command(
        name = "links",
        hidden = true,
        description = "Cut, delay and heal the links between nodes, for tests.",
        footer = {
            "  ./holdfast links cut a b",
            "  ./holdfast links heal",
        },
        subcommands = {LinksStatus.class, LinksCut.class, LinksHeal.class, LinksSilence.class, LinksDelay.class})
public final class LinksCommand extends Group implements TopCommand {}
