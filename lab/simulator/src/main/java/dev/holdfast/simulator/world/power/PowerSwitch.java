package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;

/** What one run of a fence agent switches or reads. */
abstract class PowerSwitch {

    /** Until then it switches off {@link #lateBy} after it was told to. */
    long lateUntil;

    long lateBy;

    /** So long after it next goes off, somebody switches it on again; 0 if nobody does. */
    long touchedAfter;

    private boolean on = true;

    /** The supply that it switches; null if that is of no machine of the cluster. */
    abstract Supply supply();

    /** Whether an agent gets an answer now. */
    abstract boolean answers(long now);

    /** Whether it switches nothing now, and an agent takes its answer for "off". */
    boolean isConfused(long now) {
        return false;
    }

    final boolean isOn() {
        return on;
    }

    /** @param order by which order it goes off; null if by none */
    final void set(boolean next, FenceNode order) {
        on = next;
        if (supply() != null) {
            supply().switched(order);
        }
    }

    /** It is on without anything following from that. */
    final void reset() {
        on = true;
    }
}
