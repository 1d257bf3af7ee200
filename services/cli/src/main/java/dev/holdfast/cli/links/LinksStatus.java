package dev.holdfast.cli.links;

import dev.holdfast.cluster.links.LinkStatus;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import java.io.IOException;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = "Show the state of every link in both directions.",
        footer = "  ./holdfast links status")
final class LinksStatus extends LinksVerb {

    private static final Listing<LinkStatus> LISTING = new Listing<LinkStatus>(link -> Fields.of("from", link.from())
                    .and("to", link.to())
                    .and("cut", link.cut())
                    .and("delayMs", link.delay()))
            .column("FROM", LinkStatus::from)
            .column("TO", LinkStatus::to)
            .column("STATE", link -> link.cut() ? "cut" : "open")
            .column("DELAY", link -> Span.of(link.delay()));

    @Override
    void ask(LinksClient links) throws IOException {
        screen().list(LISTING, links.status());
    }
}
