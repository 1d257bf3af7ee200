package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.BackupLedger.Filed;
import dev.holdfast.view.backup.BackupLedger.Filter;
import dev.holdfast.view.backup.ProofLines;
import dev.holdfast.view.backup.ProofReport;
import dev.holdfast.view.backup.ProofsPage;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The receipts of all test restores. */
@Command(
        name = "proofs",
        description = {
            "List the receipts of test restores, or write them as a page for an auditor.",
            "Without --since and --year it covers the last 365 days. './holdfast why DECISION' confirms a receipt.",
        },
        footer = {"  ./holdfast backup proofs shop-db", "  ./holdfast backup proofs --year 2026 --html proofs-2026.html"
        })
final class BackupProofs extends Verb {

    private static final Duration YEAR = Duration.ofDays(365);

    @Parameters(paramLabel = "GUEST", arity = "0..1", description = "Show only this guest.")
    private String guest;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "Begin at WHEN: a duration before now (720h) or a time.")
    private String since;

    @Option(names = "--year", paramLabel = "YEAR", description = "Cover this calendar year, in UTC.")
    private String year;

    @Option(names = "--html", paramLabel = "FILE", description = "Write one page to print or file. It replaces FILE.")
    private Path html;

    @Override
    public Integer call() {
        Instant now = Instant.now();
        Filter filter = filter(now);
        if (html != null
                && (Files.isDirectory(html)
                        || !Files.isDirectory(html.toAbsolutePath().getParent()))) {
            throw Failure.badInput("--html " + html + ": must be a file in a folder that exists");
        }
        ProofReport report;
        try (ClusterAccess access = access()) {
            ClusterState state = new StateReader(access).stateOrEmpty();
            screen().progress("Reading the log...");
            report = ProofReport.of(
                    config().name(), BackupLedger.read(access, filter), state, Secrets.NONE, Instant.now());
        }
        if (html == null) {
            show(report, screen());
        } else {
            write(report);
        }
        return ExitCode.OK;
    }

    private Filter filter(Instant now) {
        if (since != null && year != null) {
            throw Failure.badInput("--since and --year both give the period. Use one of them");
        }
        if (year != null) {
            return ProofReport.year(year, guest, now);
        }
        Instant from = since == null ? now.minus(YEAR) : Since.parse("--since", since, now);
        if (from.isAfter(now) || from.isBefore(Instant.EPOCH)) {
            throw Failure.badInput("--since '" + since + "': must be between 1970 and now");
        }
        return Filter.of(guest).between(from, Instant.MAX);
    }

    /** Programs get the receipts alone. */
    static void show(ProofReport report, Screen screen) {
        List<Filed<Proof>> receipts = report.guests().stream()
                .flatMap(each -> each.proofs().stream())
                .sorted(Comparator.comparingLong(Filed::decision))
                .toList();
        if (screen.format() != OutputFormat.TEXT) {
            screen.list(ProofLines.RECEIPTS, receipts);
            return;
        }
        if (!receipts.isEmpty()) {
            screen.list(ProofLines.RECEIPTS, receipts);
            screen.line("");
        }
        screen.line(totals(report));
        if (!report.guests().isEmpty()) {
            screen.list(ProofLines.SUMMARY, report.guests());
        }
        if (!report.without().isEmpty()) {
            screen.line("No backup in this period: " + String.join(", ", report.without()));
        }
    }

    private static String totals(ProofReport report) {
        return "Proofs from " + report.period() + ": " + report.count(Proof.Verdict.PROVEN) + " passed, "
                + report.count(Proof.Verdict.FAILED) + " failed, " + report.count(Proof.Verdict.NOT_PROVEN)
                + " not tried.";
    }

    private void write(ProofReport report) {
        try {
            Files.writeString(html, ProofsPage.of(report));
        } catch (IOException failed) {
            throw Failure.failed(
                    "--html " + html + " cannot be written (" + failed.getMessage() + "). Name another file", failed);
        }
        screen().result(
                        "Wrote " + html + ". " + totals(report),
                        Fields.of("file", html.toString())
                                .and("from", report.from())
                                .and("until", report.until())
                                .and("proven", report.count(Proof.Verdict.PROVEN))
                                .and("failed", report.count(Proof.Verdict.FAILED))
                                .and("notProven", report.count(Proof.Verdict.NOT_PROVEN))
                                .and("guestsWithoutBackups", report.without()));
    }
}
