package dev.holdfast.audit.check;

/**
 * What the signatures of nodes proved, up to the first verdict that is not right.
 *
 * @param own beats and reports that their nodes signed
 * @param refused those that were refused, rightly
 * @param wrong the first verdict that is not right; null if all are
 */
record Verified(long own, long refused, Wrong wrong) {

    /**
     * A verdict that is not right.
     *
     * @param entry number of its entry
     */
    record Wrong(long entry, String reason) {}

    static final Verified NOTHING = new Verified(0, 0, null);
    static final Verified ONE_OWN = new Verified(1, 0, null);
    static final Verified ONE_REFUSED = new Verified(0, 1, null);

    /** With what was found behind it, which counts only if all before it is right. */
    Verified and(Verified later) {
        return wrong != null ? this : new Verified(own + later.own, refused + later.refused, later.wrong);
    }
}
