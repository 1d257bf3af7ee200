package dev.holdfast.cli.verb;

import dev.holdfast.setup.local.LocalNode;
import java.util.List;

/** What this host cannot read of nodes that are on it: one line each, beside all that it can show of the others. */
public final class Troubles {

    private Troubles() {}

    public static List<String> of(List<LocalNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.trouble().map(why -> "Node " + node.name() + ": " + why).stream())
                .toList();
    }
}
