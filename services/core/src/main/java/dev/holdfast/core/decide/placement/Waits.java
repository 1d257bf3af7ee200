package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestState;
import java.util.List;

/** Records why a guest does not run. */
public final class Waits {

    private Waits() {}

    /** Files why the guest does not run, if that is news. */
    public static boolean waits(Turn turn, GuestState guest, Reason reason, List<Reason> refused) {
        Reason whole = reason.withValues(refused);
        GuestState.Waiting known = guest.waiting();
        // A key covers the refusals too.
        boolean isKnown = known != null
                && turn.isSame(whole, known.reason(), known.reasonKey())
                && (known.reasonKey() != null || known.refused().equals(texts(turn, refused)));
        if (!isKnown) {
            List<String> refusals = turn.recordedEvent(whole, GuestEvent.GuestWaiting.class)
                    .map(GuestEvent.GuestWaiting::refused)
                    .orElseGet(() -> texts(turn, refused));
            turn.decide(
                    Rule.PLACEMENT,
                    whole,
                    text -> new GuestEvent.GuestWaiting(guest.name(), text, refusals, turn.keyOf(whole)));
        }
        return false;
    }

    private static List<String> texts(Turn turn, List<Reason> reasons) {
        return reasons.stream().map(turn::textOf).toList();
    }
}
