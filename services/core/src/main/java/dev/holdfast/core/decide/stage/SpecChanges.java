package dev.holdfast.core.decide.stage;

import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.SpecMerge;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies a change of a specification to what its writer saw. A record that does not say what that was replaces the whole. */
@NullMarked
final class SpecChanges {

    /** @param refusal null if the change can be judged further */
    record Applied(GuestSpecChange change, @Nullable Reason refusal) {}

    private SpecChanges() {}

    /** @param known null if there is no such guest */
    static Applied apply(GuestSpecChange change, @Nullable GuestState known) {
        String name = change.spec().name();
        if (change.onlyNew() && known != null) {
            return new Applied(
                    change,
                    Reason.of(
                            "added-meanwhile",
                            "somebody else has added a guest %s meanwhile; nothing was changed",
                            name));
        }
        if (change.seen() == null) {
            return new Applied(change, null);
        }
        if (known == null || known.removing()) {
            return new Applied(
                    change,
                    Reason.of("removed-meanwhile", "%s was removed or renamed meanwhile; nothing was changed", name));
        }
        try {
            SpecMerge.Result merged = SpecMerge.of(change.seen(), change.spec(), known.specInForce());
            return merged.conflicts().isEmpty()
                    ? new Applied(change.withSpec(merged.spec()), null)
                    : new Applied(change, conflict(name, String.join(", ", merged.conflicts())));
        } catch (InvalidGuestSpec misfit) {
            return new Applied(
                    change,
                    Reason.of(
                            "changes-do-not-fit",
                            "somebody else has changed %s meanwhile, and this does not fit that: %s; nothing was changed",
                            name,
                            StoredText.masked(misfit.getMessage())));
        }
    }

    private static Reason conflict(String guest, String keys) {
        return Reason.of(
                "changed-meanwhile",
                "somebody else has changed %s of %s meanwhile; nothing was changed. See 'guest show %2$s', and ask again",
                StoredText.of(keys),
                guest);
    }
}
