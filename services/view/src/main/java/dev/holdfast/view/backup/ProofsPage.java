package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.view.backup.BackupLedger.Filed;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.receipt.ReceiptPage;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Stream;

/** Every proof of a period as a page to be printed on A4: one file that loads nothing and runs nothing. All values are escaped. */
public final class ProofsPage {

    /** A longer one gets a line of its own. */
    private static final int SHORT_DETAIL = 40;

    private static final String STYLE = """
            body { overflow-wrap: break-word }
            h2, td.text, .names { overflow-wrap: anywhere }
            .receipts { font-size: 8.5pt }
            .receipts tbody { break-inside: avoid; border-bottom: .2mm solid #ccc }
            .receipts td { padding-top: .5mm; padding-bottom: .5mm; border: 0 }
            .receipts td.text { width: 30% }
            .one { white-space: nowrap }
            .failed { background: #fcebea }
            .failed .verdict, td.bad { font-weight: bold; color: #a01810 }
            th.n { white-space: normal }
            th { vertical-align: bottom }
            a { color: inherit }
            @media screen and (max-width: 720px) {
              body { padding: 4mm }
              .big { gap: 4mm }
              .big b { font-size: 17pt }
              th, td { padding-right: 1.5mm }
              .summary { font-size: 8.5pt }
              .summary th { font-size: 6.5pt }
              .summary td:first-child { overflow-wrap: anywhere; min-width: 16mm }
              .summary .one { white-space: normal }
              .summary td.n { white-space: normal }
              .receipts thead { display: none }
              .receipts tr { display: flex; flex-wrap: wrap; padding: 1mm 0 }
              .receipts td { padding: 0 2.5mm 0 0 }
              .receipts td.text { width: 100% }
              .receipts td[data-name]::before { content: attr(data-name) " "; color: #444 }
            }
            """;

    private final StringBuilder page = new StringBuilder();
    private final ProofReport report;

    private ProofsPage(ProofReport report) {
        this.report = report;
    }

    /** The whole file. */
    public static String of(ProofReport report) {
        return new ProofsPage(report).written();
    }

    /** The exact text of the page's only style element. */
    public static String style() {
        return ReceiptPage.style() + STYLE;
    }

    private String written() {
        String title = "Proofs of the backups of " + Objects.requireNonNullElse(report.only(), "all guests");
        add(
                "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                        + "<meta name=\"viewport\" content=\"width=device-width\">\n<title>%s, %s</title>\n<style>",
                title, report.cluster());
        page.append(style());
        add(
                "</style>\n</head>\n<body>\n<p class=\"over\"><span>Test restores</span><span>Cluster %s</span></p>\n",
                report.cluster());
        add("<h1>%s</h1>\n<p id=\"period\">From %s.</p>\n", title, report.period());
        add(
                "<p>A proof restores a backup, starts the copy apart from everything else and asks the guest's own probe.</p>\n");
        add(
                "<div class=\"big\">\n<div id=\"passed\"><b>%s</b><span>passed: the restored copy answered</span></div>\n"
                        + "<div id=\"failed\"><b>%s</b><span>failed: the backup was damaged, or the copy did not answer</span></div>\n"
                        + "<div id=\"not-tried\"><b>%s</b><span>not tried to the end: this says nothing about the backup</span></div>\n"
                        + "</div>\n",
                report.count(Proof.Verdict.PROVEN),
                report.count(Proof.Verdict.FAILED),
                report.count(Proof.Verdict.NOT_PROVEN));
        summary();
        without();
        report.guests().stream().filter(guest -> !guest.proofs().isEmpty()).forEach(this::receipts);
        checks();
        add("<div class=\"sign\"><div>Name</div><div>Date</div><div>Signature</div></div>\n</body>\n</html>\n");
        return page.toString();
    }

    private void summary() {
        if (report.guests().isEmpty()) {
            add("<h2>Summary</h2>\n<p>The log has no backup and no proof in this period.</p>\n");
            return;
        }
        add("<h2>Summary</h2>\n<table class=\"summary\">\n<thead><tr><th>guest</th><th class=\"n\">backups made</th>"
                + "<th class=\"n\">backups failed</th><th class=\"n\">proofs passed</th><th class=\"n\">proofs failed</th>"
                + "<th class=\"n\">not tried</th><th>longest gap without a passed proof</th></tr></thead>\n");
        for (ProofReport.Guest guest : report.guests()) {
            long passed = guest.count(Proof.Verdict.PROVEN);
            long failed = guest.count(Proof.Verdict.FAILED);
            add(
                    guest.proofs().isEmpty() ? "<tr><td>%s</td>" : "<tr><td><a href=\"#guest-%1$s\">%1$s</a></td>",
                    guest.name());
            add(
                    "<td class=\"n\">%s</td><td class=\"n\">%s</td><td class=\"n%s\">%s</td>"
                            + "<td class=\"n%s\">%s</td><td class=\"n\">%s</td>",
                    guest.backups(),
                    guest.failedBackups(),
                    passed == 0 ? " bad" : "",
                    passed,
                    failed > 0 ? " bad" : "",
                    failed,
                    guest.count(Proof.Verdict.NOT_PROVEN));
            add(
                    "<td>%s <span class=\"note one\">from %s</span></td></tr>\n",
                    ProofLines.gap(guest), day(guest.gap().from()));
        }
        add(
                "</table>\n<p class=\"note\">Gaps are counted within this period: from its beginning or the guest's very first backup, "
                        + "to its end or until the guest was removed or its backups were switched off.</p>\n");
    }

    private void without() {
        if (!report.without().isEmpty()) {
            add(
                    "<h2>Guests without backups</h2>\n<p id=\"without\" class=\"names\">%s</p>\n<p class=\"note\">The log has no backup of "
                            + "them in this period. Named are today's guests, "
                            + "and those that were declared, changed or removed in it.</p>\n",
                    String.join(", ", report.without()));
        }
    }

    private void receipts(ProofReport.Guest guest) {
        add(
                "<h2 id=\"guest-%1$s\">Receipts of %1$s</h2>\n<table class=\"receipts\">\n<thead><tr><th class=\"n\">decision</th>"
                        + "<th>ended, UTC</th><th>proof</th><th>backup</th><th class=\"n\">data age</th><th class=\"n\">size</th>"
                        + "<th class=\"n\">restore</th><th class=\"n\">first answer</th><th>target, node and result</th></tr></thead>\n",
                guest.name());
        for (Filed<Proof> filed : guest.proofs()) {
            Proof proof = filed.what();
            add(
                    "<tbody class=\"%s\"><tr><td class=\"n\" data-name=\"decision\">%s</td><td class=\"one\">%s</td>"
                            + "<td class=\"one verdict\">%s</td><td data-name=\"backup\"><code title=\"%s\">%s</code></td>",
                    proof.verdict() == Proof.Verdict.FAILED ? "failed" : "",
                    filed.decision(),
                    BackupText.time(proof.at()).replace(" UTC", ""),
                    BackupText.verdict(proof.verdict()),
                    Objects.requireNonNullElse(proof.backup(), ""),
                    proof.backup() == null ? "-" : Backup.shortId(proof.backup()));
            figure("data age", ProofLines.dataAge(proof));
            figure("size", proof.restoreTook() == null ? "-" : Size.of(proof.bytes()));
            figure("restore", Span.of(proof.restoreTook()));
            figure("first answer", Span.of(proof.answerTook()));
            boolean isShort = proof.detail().length() <= SHORT_DETAIL;
            add(
                    "<td class=\"text\">%s, node %s%s</td></tr>\n",
                    proof.target(), proof.node(), isShort ? ": " + proof.detail() : "");
            if (!isShort) {
                add("<tr class=\"detail\"><td></td><td class=\"text\" colspan=\"8\">%s</td></tr>\n", proof.detail());
            }
            add("</tbody>\n");
        }
        add("</table>\n");
    }

    private void figure(String name, String value) {
        add("<td class=\"n\" data-name=\"%s\">%s</td>", name, value);
    }

    private void checks() {
        add(
                "<h2>How to check this</h2>\n<p>Each receipt is a decision on the cluster's log. On any machine that reaches the "
                        + "cluster:</p>\n<table class=\"checks\">\n");
        check(
                "holdfast why DECISION",
                "shows that decision and the report that led to it, while the journal still holds it");
        check("holdfast audit", "checks that no journal entry was changed");
        check(
                "holdfast backup proofs --since " + report.from().truncatedTo(ChronoUnit.SECONDS),
                "lists these receipts and later ones");
        add(
                "</table>\n<p>Cluster id <code>%s</code>. This page was made at %s.</p>\n",
                report.clusterId(), BackupText.time(report.madeAt()));
    }

    private void check(String command, String what) {
        add("<tr><td><code>%s</code></td><td>%s</td></tr>\n", command, what);
    }

    private static LocalDate day(Instant at) {
        return LocalDate.ofInstant(at, ZoneOffset.UTC);
    }

    /** Adds markup; what is filled in is escaped. */
    private void add(String markup, Object... values) {
        page.append(markup.formatted(Stream.of(values)
                .map(value -> ReceiptPage.escaped(String.valueOf(value)))
                .toArray()));
    }
}
