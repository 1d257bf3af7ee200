package dev.holdfast.core.model.outlet;

/**
 * What the decision maker knows of the victim.
 *
 * @param incarnation the one that has joined, and has the guest
 * @param order number of the open order; 0 for none
 * @param tested whether the level counts as tested
 */
record Log(int incarnation, Standing standing, int order, boolean tested) {

    /** How far the victim is from being fenced. */
    enum Standing {
        LIVE,
        SUSPECT,
        FENCED,
        GUEST_RUNS_ELSEWHERE
    }

    boolean isFenced() {
        return standing == Standing.FENCED || standing == Standing.GUEST_RUNS_ELSEWHERE;
    }

    Log with(Standing next, int openOrder) {
        return new Log(incarnation, next, openOrder, tested);
    }

    Log judged(boolean isTested, int openOrder) {
        return new Log(incarnation, standing, openOrder, isTested);
    }
}
