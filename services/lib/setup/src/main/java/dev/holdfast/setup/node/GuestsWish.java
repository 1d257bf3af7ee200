package dev.holdfast.setup.node;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.view.Failure;

/** What a person says about guests on a machine that joins. */
public enum GuestsWish {
    /** A new node takes guests. A replacement is as the machine before it. */
    UNSAID,
    WITH_GUESTS,
    NO_GUESTS;

    /** @throws Failure if both options are given */
    public static GuestsWish of(boolean noGuests, boolean withGuests) {
        if (noGuests && withGuests) {
            throw Failure.badInput("--no-guests and --with-guests contradict each other. Give one of them");
        }
        if (noGuests) {
            return NO_GUESTS;
        }
        return withGuests ? WITH_GUESTS : UNSAID;
    }

    /** Whether the machine that takes that node's place is without guests. */
    public boolean isGuestless(ClusterSettings present, String node) {
        return this == NO_GUESTS || this == UNSAID && present.isGuestless(node);
    }
}
