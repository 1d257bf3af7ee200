package dev.holdfast.audit.check;

import dev.holdfast.encoding.input.Authorship;
import dev.holdfast.encoding.input.Authorship.Author;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.KeptHeaders;
import java.util.Optional;

/**
 * Whose word the decision maker took a record for, to be compared with what its signature says.
 *
 * @param entry number of its entry in the journal
 * @param record as the journal keeps it: with its signature and, if that was refused, with the reason
 * @param authorship by the settings that were in force
 * @param unreadable whether it was refused as one that says nothing
 */
record KeptVerdict(long entry, Consumed record, Authorship authorship, boolean unreadable) {

    KeptVerdict unreadable(boolean refused) {
        return new KeptVerdict(entry, record, authorship, refused);
    }

    Verified verify() {
        Optional<String> refusal = KeptHeaders.refusalOf(record);
        return switch (authorship.of(record)) {
            case Author.Node(String name) -> refusal
                    .map(reason -> wrong("was refused as forged (" + reason + "), but " + name + " signed it"))
                    .orElse(Verified.ONE_OWN);
            case Author.Impostor(String name, String reason) -> refusal.isPresent()
                    ? Verified.ONE_REFUSED
                    : wrong("was accepted as a record of " + name + ", but its signature is not valid: " + reason);
            case Author.Nobody() -> unreadable && refusal.isEmpty()
                    ? Verified.NOTHING
                    : wrong("was accepted as a node's record, but cannot be read: it was changed, or is from a newer release");
        };
    }

    private Verified wrong(String reason) {
        return new Verified(0, 0, new Verified.Wrong(entry, reason));
    }
}
