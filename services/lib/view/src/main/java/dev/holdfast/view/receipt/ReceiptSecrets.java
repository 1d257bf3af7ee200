package dev.holdfast.view.receipt;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.history.History;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.cluster.security.Secrets;
import java.util.List;

/** Finds what a receipt's page must mask. It asks only the journal, so all who make the page get the same file. */
public final class ReceiptSecrets {

    private ReceiptSecrets() {}

    /** Of every guest from the checkpoint before the outage to its end. */
    public static Secrets of(History history, Receipt receipt) {
        Past past = history.since(receipt.decisions().getFirst().at());
        Secrets secrets =
                past.hasNext() ? Secrets.NONE.with(List.of(), past.peek().before()) : Secrets.NONE;
        while (past.hasNext() && past.peek().entry() <= receipt.recovered().entry()) {
            Past.Turn turn = past.next();
            if (!turn.decisions().isEmpty()) {
                secrets = secrets.with(List.of(), turn.after());
            }
        }
        return secrets;
    }
}
