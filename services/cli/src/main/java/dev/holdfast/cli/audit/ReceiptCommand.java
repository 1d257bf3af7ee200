package dev.holdfast.cli.audit;

import dev.holdfast.audit.history.History;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.receipt.ReceiptFields;
import dev.holdfast.view.receipt.ReceiptFiles;
import dev.holdfast.view.receipt.ReceiptSecrets;
import dev.holdfast.view.receipt.ReceiptText;
import dev.holdfast.view.receipt.ReceiptWords;
import java.nio.file.Path;
import java.time.ZoneId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is filed of an outage. */
@Command(
        name = "receipt",
        description = {
            "Show how long an outage lasted, what data was lost and how it ended.",
        },
        footer = {
            "  ./holdfast receipt                             list all outages",
            "  ./holdfast receipt shop-db                     the last outage of this guest",
            "  ./holdfast receipt 42 --html outage-42.html    a page to print, sign and file",
            "  ./holdfast receipt 42 --file incident.journal  from an exported journal, without a cluster",
        })
public final class ReceiptCommand extends JournalVerb implements TopCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "EVENT|GUEST",
            description = "A guest, for its last outage, or the number of any decision of an outage "
                    + "('events -o json' shows the numbers). Default: list all outages")
    private String subject;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write the receipt to this file as a self-contained, printable page without scripts.")
    private Path html;

    @Override
    public Integer call() {
        if (html != null && subject == null) {
            throw Failure.badInput("--html needs a guest or a decision number. List the outages with: ./holdfast receipt");
        }
        return journal.read(this, source -> {
            History history = source.history(screen()::progress);
            if (subject == null) {
                screen().list(listing(source.cluster()), history.receipts());
            } else {
                show(history.receipt(subject).orElseThrow(this::none), history, source.cluster());
            }
            return ExitCode.OK;
        });
    }

    private Failure none() {
        return Failure.badInput("no finished outage found for '" + subject + "'. List them with: ./holdfast receipt");
    }

    private void show(Receipt receipt, History history, String cluster) {
        if (screen().isJson()) {
            screen().line(Json.line(ReceiptFields.of(receipt, cluster)));
        } else {
            ReceiptText.lines(receipt, cluster, ZoneId.systemDefault()).forEach(screen()::line);
        }
        if (html != null) {
            ReceiptFiles.page(html, receipt, cluster, ReceiptSecrets.of(history, receipt));
            screen().progress("written to " + html + "; print it from any browser");
        }
    }

    private static Listing<Receipt> listing(String cluster) {
        ReceiptWords words = new ReceiptWords(ZoneId.systemDefault());
        return new Listing<Receipt>(receipt -> ReceiptFields.of(receipt, cluster))
                .column("EVENT", receipt -> String.valueOf(receipt.number()))
                .column("TIME", receipt -> words.second(receipt.recovered().at()))
                .column("GUEST", Receipt::guest)
                .column("WHAT", receipt -> ReceiptWords.kind(receipt) + (receipt.isDrill() ? ", drill" : ""))
                .column("FROM", receipt -> receipt.from() == null ? null : receipt.from().node())
                .column("TO", receipt -> receipt.to().node())
                .column("OUTAGE", ReceiptWords::outage)
                .column("RPO", ReceiptWords::loss)
                .column("RULE", receipt -> receipt.proof().rule().name());
    }
}
