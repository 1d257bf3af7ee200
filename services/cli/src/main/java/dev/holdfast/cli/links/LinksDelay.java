package dev.holdfast.cli.links;

import dev.holdfast.cluster.links.LinksClient;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "delay",
        description = "Delay all traffic from one node to another.",
        footer = "  ./holdfast links delay a b 20ms")
final class LinksDelay extends LinksVerb {

    @Parameters(paramLabel = "FROM", description = "The sending node.")
    private String from;

    @Parameters(paramLabel = "TO", description = "The receiving node.")
    private String to;

    @Parameters(paramLabel = "DELAY", description = "For example 20ms. 0ms removes the delay.")
    private Duration delay;

    @Override
    void ask(LinksClient links) throws IOException {
        links.delay(from, to, delay);
    }
}
