package dev.holdfast.view.receipt;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.cluster.security.Secrets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A receipt as a page to be printed on A4, signed and filed: one file that loads nothing and runs nothing. Everything
 * that the journal says is escaped; a guest's name cannot become markup.
 */
public final class ReceiptPage {

    /** Width of the bar of phases in its own units. */
    static final int BAR = 1_000;

    /** A phase is drawn at least so wide, or it could not be seen. */
    private static final double LEAST = 4;

    /** Neighbours differ in brightness, so that they can be told apart in black and white too. */
    private static final List<String> COLOURS = List.of("#d3dae2", "#8ba3bb", "#e3a83f", "#54789b", "#1f3247");

    private static final String STYLE = """
            @page { size: A4; margin: 15mm 17mm }
            * { box-sizing: border-box }
            html { -webkit-print-color-adjust: exact; print-color-adjust: exact }
            body { font: 10.5pt/1.42 "Liberation Sans", Arial, Helvetica, sans-serif; color: #111; background: #fff;
              max-width: 176mm; margin: 0 auto; padding: 8mm 0 }
            @media print { body { padding: 0; max-width: none } }
            h1 { font-size: 21pt; line-height: 1.15; margin: 0 0 1mm }
            h2 { font-size: 11pt; margin: 6mm 0 1.5mm; border-bottom: .3mm solid #111; padding-bottom: .6mm;
              break-after: avoid }
            p { margin: 0 0 1.5mm }
            .over { text-transform: uppercase; letter-spacing: .08em; font-size: 8.5pt; color: #444; margin: 0 0 1mm;
              display: flex; justify-content: space-between }
            .drill { border: .5mm solid #111; padding: 1.5mm 3mm; margin: 3mm 0; font-weight: bold }
            .big { display: flex; gap: 8mm; margin: 5mm 0 2mm }
            .big > div { flex: 1; border-top: 1mm solid #1f3247; padding-top: 1.5mm }
            .big b { display: block; font-size: 23pt; line-height: 1.1 }
            .big span { display: block; font-size: 9pt; color: #444 }
            table { border-collapse: collapse; width: 100%; font-size: 9.5pt }
            th { text-align: left; font-weight: bold; font-size: 8.5pt; color: #444 }
            th, td { padding: .8mm 3mm .8mm 0; vertical-align: top; border-bottom: .2mm solid #ccc }
            th.n, td.n { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums }
            tr { break-inside: avoid }
            thead { display: table-header-group }
            code { font-family: "Liberation Mono", "DejaVu Sans Mono", Menlo, Consolas, monospace; font-size: 8.6pt }
            .hash { font-size: 7.4pt; color: #333; overflow-wrap: anywhere; display: block }
            .note { font-size: 8.5pt; color: #444; margin-top: 1.5mm }
            .swatch { width: 3.4mm; height: 3.4mm; vertical-align: -0.4mm; margin-right: 1.5mm }
            .bar { display: block; width: 100%; height: auto; margin: 1mm 0 2mm }
            .checks td { border: 0; padding-bottom: .3mm }
            .sign { display: flex; gap: 8mm; margin-top: 16mm; break-inside: avoid }
            .sign div { flex: 1; border-top: .3mm solid #111; padding-top: 1mm; font-size: 8.5pt; color: #444 }
            """;

    final Receipt receipt;
    final String cluster;
    final ReceiptWords words;
    final Secrets secrets;

    private ReceiptPage(Receipt receipt, String cluster, ZoneId zone, Secrets secrets) {
        this.secrets = secrets;
        this.receipt = receipt;
        this.cluster = cluster;
        this.words = new ReceiptWords(zone);
    }

    /** The whole file. See {@link ReceiptSecrets}. */
    public static String of(Receipt receipt, String cluster, ZoneId zone, Secrets secrets) {
        return Sheet.render("receipt/receipt.jte", new ReceiptPage(receipt, cluster, zone, secrets));
    }

    /** The exact text of the page's only style element. */
    public static String style() {
        return "\n" + STYLE;
    }

    String headline() {
        if (receipt.isLive()) {
            return "migrated live";
        }
        return receipt.silent() == null ? "was away" : "was away for " + ReceiptWords.outage(receipt);
    }

    String before() {
        return receipt.from() == null ? "" : "; before on " + receipt.from().node() + " under epoch " + receipt.from().epoch();
    }

    String beginning() {
        return receipt.from() == null ? "it was well" : switch (receipt.kind()) {
            case FAILOVER -> "the last heartbeat of node " + receipt.from().node();
            case MOVE -> "it ran on node " + receipt.from().node() + ", and was to move";
            case RESTART -> "it ran on node " + receipt.from().node();
        };
    }

    /** A phase's part of the bar. */
    record Part(Receipt.Phase phase, Duration took, double x, double width, String colour) {}

    List<Part> bar() {
        long whole = Math.max(1, receipt.outage().toMillis());
        List<Part> parts = new ArrayList<>();
        double from = 0;
        Duration since = Duration.ZERO;
        for (int i = 0; i < receipt.phases().size(); i++) {
            Receipt.Phase phase = receipt.phases().get(i);
            boolean last = i == receipt.phases().size() - 1;
            // What is left for those that follow must be enough for each of them to be seen.
            double most = BAR - LEAST * (receipt.phases().size() - 1 - i);
            double to = last ? BAR : Math.min(most, Math.max(from + LEAST, BAR * (double) phase.until().toMillis() / whole));
            parts.add(new Part(phase, phase.until().minus(since), from, to - from, COLOURS.get(i % COLOURS.size())));
            from = to;
            since = phase.until();
        }
        return parts;
    }

    static String coordinate(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    String export() {
        Instant begun = receipt.begunAt() == null ? receipt.recovered().at() : receipt.begunAt();
        return "./holdfast export outage-" + receipt.number() + ".journal --from "
                + begun.minus(1, ChronoUnit.MINUTES).truncatedTo(ChronoUnit.SECONDS) + " --to "
                + receipt.recovered().at().plus(1, ChronoUnit.MINUTES).truncatedTo(ChronoUnit.SECONDS);
    }
}
