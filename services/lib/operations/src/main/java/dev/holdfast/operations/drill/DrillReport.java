package dev.holdfast.operations.drill;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.history.History;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.receipt.ReceiptFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What a drill came to, by the journal.
 *
 * @param files where each receipt is saved
 */
public record DrillReport(List<Receipt> receipts, List<String> files, List<String> faults) {

    private static final String FOLDER = "receipts";

    /**
     * Finds the receipts of the drill's outages, and saves them in the cluster's folder.
     *
     * @param since the last decision before the drill
     * @param mostLost beyond which it is a fault; null for the usual limit, which the log has held against it already
     */
    public static DrillReport of(
            OperationContext context, Outcome outcome, long since, Instant begun, Duration mostLost) {
        try (JournalSource journal = context.journal()) {
            List<Receipt> receipts = Receipts.of(journal.past(begun)).stream()
                    .filter(receipt ->
                            receipt.number() > since && outcome.guests().contains(receipt.guest()))
                    .toList();
            return new DrillReport(receipts, saved(context, receipts), faults(outcome, receipts, mostLost));
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }

    private static List<String> saved(OperationContext context, List<Receipt> receipts) {
        Path folder = context.data().resolve(FOLDER);
        try (JournalSource journal = context.journal()) {
            History history = journal.history(context.progress());
            return receipts.stream()
                    .map(receipt -> ReceiptFiles.file(folder, receipt, journal.cluster(), history)
                            .toString())
                    .toList();
        }
    }

    private static List<String> faults(Outcome outcome, List<Receipt> receipts, Duration mostLost) {
        List<String> faults = new ArrayList<>(outcome.faults());
        for (String guest : outcome.guests()) {
            if (receipts.stream().noneMatch(receipt -> receipt.guest().equals(guest))) {
                faults.add("the journal has no completed outage of " + guest);
            }
        }
        for (Receipt receipt : receipts) {
            Duration lost = receipt.loss().window();
            if (mostLost != null && (lost == null || lost.compareTo(mostLost) > 0)) {
                faults.add(receipt.guest() + " lost " + Span.of(lost) + " of data, more than the limit of "
                        + Span.of(mostLost));
            }
        }
        return faults;
    }

    public boolean passed() {
        return faults.isEmpty();
    }
}
