package dev.holdfast.audit.check;

import dev.holdfast.encoding.journal.Chain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What operators signed of a journal, beside what it is now. */
final class OperatorSignatures {

    private final Map<Long, List<Signature>> byEntry = new TreeMap<>();
    private long confirmed;

    OperatorSignatures(List<Signature> signatures) {
        signatures.forEach(each -> byEntry.computeIfAbsent(each.entry(), unused -> new ArrayList<>()).add(each));
    }

    long confirmed() {
        return confirmed;
    }

    /** What is wrong with the entry of that number by them; empty if they confirm it, or there are none of it. */
    Optional<String> fault(long entry, byte[] hash) {
        for (Signature signature : byEntry.getOrDefault(entry, List.of())) {
            if (!signature.hash().equals(Chain.text(hash))) {
                return Optional.of("is not what was signed at " + signature.signedAt() + ": its hash was " + signature.hash()
                        + " then and is " + Chain.text(hash));
            }
            confirmed++;
        }
        return Optional.empty();
    }

    /** The first entry behind the end of the journal that was signed; empty if there is none. */
    Optional<Long> after(long last) {
        return byEntry.keySet().stream().filter(entry -> entry > last).findFirst();
    }

    /** Those that were signed before the journal that is kept begins. */
    List<Long> before(long first) {
        return byEntry.keySet().stream().filter(entry -> entry < first).toList();
    }
}
