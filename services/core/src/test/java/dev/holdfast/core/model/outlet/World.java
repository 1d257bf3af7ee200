package dev.holdfast.core.model.outlet;

import java.util.ArrayList;
import java.util.List;

/**
 * One state of the outlet model.
 *
 * @param cuts every order so far; the first has the number 1
 */
record World(Victim victim, Device device, Log log, List<Cut> cuts) {

    World with(Victim next) {
        return new World(next, device, log, cuts);
    }

    /** A machine without power loses all that ran on it. */
    World with(Device next) {
        return new World(next.victimHasPower() ? victim : victim.withoutPower(), next, log, cuts);
    }

    World with(Log next) {
        return new World(victim, device, next, cuts);
    }

    World with(int order, Cut cut) {
        List<Cut> next = new ArrayList<>(cuts);
        if (order > cuts.size()) {
            next.add(cut);
        } else {
            next.set(order - 1, cut);
        }
        return new World(victim, device, log, List.copyOf(next));
    }

    boolean nobodyCuts() {
        return cuts.stream().allMatch(Cut::isOver);
    }
}
