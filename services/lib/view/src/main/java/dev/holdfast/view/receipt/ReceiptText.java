package dev.holdfast.view.receipt;

import dev.holdfast.audit.receipt.Line;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.view.output.Span;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** A receipt for a terminal. */
public final class ReceiptText {

    /** Of a hash; the whole one is in the page and in JSON. */
    private static final int SHORT = 16;

    private ReceiptText() {}

    /** The lines to print. */
    public static List<String> lines(Receipt receipt, String cluster, ZoneId zone) {
        ReceiptWords words = new ReceiptWords(zone);
        List<String> lines = new ArrayList<>();
        lines.add("Receipt " + receipt.number() + " of cluster " + cluster + ": " + receipt.guest() + ", "
                + ReceiptWords.way(receipt) + ", " + words.second(receipt.recovered().at()));
        if (receipt.asked() != null) {
            lines.add("  " + words.asked(receipt));
        }
        field(lines, "outage", ReceiptWords.outage(receipt) + ": " + ReceiptWords.outageMeans(receipt));
        field(lines, "  log time", Span.of(receipt.outage()) + ", the time that the rules use"
                + (receipt.whole() ? "" : "; the start of the outage is no longer in the journal"));
        for (Receipt.Phase phase : receipt.phases()) {
            field(lines, "  " + ReceiptWords.step(phase.step()), "%10s   %s   %s".formatted(
                    ReceiptWords.after(phase.until()), words.time(phase.line().at()),
                    ReceiptWords.meaning(receipt, phase.step())));
        }
        if (receipt.ownStart() != null) {
            field(lines, "own start", ReceiptWords.ownStart(receipt));
        }
        field(lines, "data lost", ReceiptWords.loss(receipt) + ". " + ReceiptWords.lossMeans(receipt));
        if (receipt.loss().snapshot() != null) {
            field(lines, "  snapshot", receipt.loss().name() + ", GUID " + receipt.loss().guid() + ", of "
                    + receipt.loss().snapshot().owner()
                    + (receipt.loss().asOf() == null ? "" : ", taken " + words.second(receipt.loss().asOf())));
        }
        if (words.kept(receipt) != null) {
            field(lines, "  kept", words.kept(receipt));
        }
        lines.addAll(proof(receipt));
        field(lines, "settings", ReceiptWords.timing(receipt));
        lines.add("  decisions, each with its journal entry and the start of its hash:");
        for (Line line : receipt.decisions()) {
            lines.add("    %6d  entry %-8d %s  %10s  %s".formatted(
                    line.decision().sequence(), line.entry(), line.hash().substring(0, SHORT),
                    ReceiptWords.after(line.after()), line.decision().event().summary()));
        }
        return lines;
    }

    /** The lines that show why the guest could start elsewhere. */
    public static List<String> proof(Receipt receipt) {
        List<String> lines = new ArrayList<>();
        field(lines, "ran on", ReceiptWords.runner(receipt.from()));
        field(lines, "runs on", ReceiptWords.runner(receipt.to()));
        field(lines, "rule", receipt.proof().rule() + ": " + ReceiptWords.rule(receipt));
        field(lines, "  proof", receipt.proof().says());
        if (receipt.proof().onPromises() != null) {
            field(lines, "  promises", ReceiptWords.promises(receipt.from().node(), receipt.proof().onPromises()));
        }
        for (Evidence evidence : receipt.proof().evidence()) {
            field(lines, "  witness", "%s, incarnation %s: heartbeats at offsets %d to %d prove %s, needed %s".formatted(
                    evidence.witness(), evidence.incarnation(), evidence.baseOffset(), evidence.offset(),
                    ReceiptWords.after(evidence.proven()), Span.of(receipt.proof().needed())));
        }
        return lines;
    }

    private static void field(List<String> lines, String name, String value) {
        lines.add("  %-12s  %s".formatted(name, value));
    }
}
