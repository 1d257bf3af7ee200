package dev.holdfast.core.agent;

import dev.holdfast.core.agent.Beating.Feeding.Feed;

/** Arms the guard once and feeds it from then on (rule R5). One thread feeds; any thread may ask. */
public final class Feeder {

    /** A real or a simulated guard. Both calls answer whether it accepted. */
    public interface Guard {

        boolean arm(Feed feeding);

        boolean feed(Feed feeding);
    }

    private final Beating beating;
    private final Guard guard;
    private volatile boolean armed;

    public Feeder(Beating beating, Guard guard) {
        this.beating = beating;
        this.guard = guard;
    }

    /**
     * Hands the guard a feeding that {@link Beating#feed} has allowed. One that it does not accept changes nothing.
     *
     * @return whether this call armed the guard
     */
    public boolean feed(Feed feeding) {
        boolean arming = !armed && !beating.isResumed();
        boolean accepted = arming ? guard.arm(feeding) : guard.feed(feeding);
        if (!accepted) {
            return false;
        }
        beating.fed(feeding);
        armed = true;
        return arming;
    }

    /** Whether the guard is armed and the lease is held. */
    public boolean mayStartGuests() {
        return armed && beating.holdsLease();
    }
}
