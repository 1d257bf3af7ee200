package dev.holdfast.simulator.world.power;

/** An outlet of the PDU. */
final class Outlet extends PowerSwitch {

    final String name;

    /** Null if it feeds no machine of the cluster. */
    Supply feeds;

    long confusedUntil;

    Outlet(String name) {
        this.name = name;
    }

    @Override
    Supply supply() {
        return feeds;
    }

    @Override
    boolean answers(long now) {
        return true;
    }

    @Override
    boolean isConfused(long now) {
        return now < confusedUntil;
    }

    @Override
    public String toString() {
        return "outlet " + name + " (of " + (feeds == null ? "no node" : feeds.machine) + ")";
    }
}
