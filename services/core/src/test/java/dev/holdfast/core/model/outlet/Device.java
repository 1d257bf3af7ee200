package dev.holdfast.core.model.outlet;

/**
 * The two outlets that the victim's level names.
 *
 * @param on a bit for each outlet that is on
 * @param feedsVictim false if they feed another machine
 * @param confused whether it switches nothing and calls every outlet off
 * @param touched whether somebody has switched an outlet on by hand
 */
record Device(int on, boolean feedsVictim, boolean confused, boolean touched) {

    static final int BOTH = 3;

    boolean saysOn(int outlet) {
        return !confused && (on & outlet) != 0;
    }

    boolean victimHasPower() {
        return !feedsVictim || on != 0;
    }

    Device switchedOff(int outlet) {
        return confused ? this : new Device(on & ~outlet, feedsVictim, false, touched);
    }

    Device switchedOn() {
        return new Device(BOTH, feedsVictim, confused, touched);
    }

    Device touched(int outlet) {
        return new Device(on | outlet, feedsVictim, confused, true);
    }

    Device becomesConfused() {
        return new Device(on, feedsVictim, true, touched);
    }

    Device recabled() {
        return new Device(on, false, confused, touched);
    }
}
