package dev.holdfast.cli.links;

import dev.holdfast.cluster.links.LinksClient;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "cut",
        description = "Drop all traffic from one node to another, without closing connections.",
        footer = "  ./holdfast links cut a b")
final class LinksCut extends LinksVerb {

    @Parameters(paramLabel = "FROM", description = "The sending node.")
    private String from;

    @Parameters(paramLabel = "TO", description = "The receiving node.")
    private String to;

    @Override
    void ask(LinksClient links) throws IOException {
        links.cut(from, to);
    }
}
