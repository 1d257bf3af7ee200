package dev.holdfast.core.model.outlet;

/**
 * The machine whose power may be cut.
 *
 * @param incarnation the newest one, counted from 1
 * @param alive whether that one still has its power
 * @param runs whether the guest runs here
 */
record Victim(int incarnation, boolean alive, boolean runs) {

    Victim withoutPower() {
        return new Victim(incarnation, false, false);
    }

    Victim booted() {
        return new Victim(incarnation + 1, true, false);
    }

    Victim running() {
        return new Victim(incarnation, true, true);
    }

    boolean is(int other) {
        return alive && incarnation == other;
    }
}
