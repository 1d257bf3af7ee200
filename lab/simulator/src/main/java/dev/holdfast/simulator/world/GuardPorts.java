package dev.holdfast.simulator.world;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The network between one machine's guard and the others. Datagrams may be lost, late, and out of order. */
final class GuardPorts {
    static final int PATHS = 2;

    private final Machine machine;
    private final World world;
    /** Until when nothing gets from here to that machine. */
    private final Map<Machine, Long> cutUntil = new HashMap<>();

    private final long[] pathCutUntil = new long[PATHS];
    private long lossyUntil;
    private long longestDelay;

    GuardPorts(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
    }

    void cutTo(Machine other, long nanos) {
        cutUntil.merge(other, world.now() + nanos, Math::max);
    }

    /** For so long, a third of what it sends is lost, and the rest is late by up to that delay. */
    void disturb(long nanos, long delay) {
        lossyUntil = world.now() + nanos;
        longestDelay = delay;
    }

    void cutPath(int path, long nanos) {
        pathCutUntil[path] = Math.max(pathCutUntil[path], world.now() + nanos);
    }

    private boolean hasPathTo(Machine other) {
        for (int path = 0; path < PATHS; path++) {
            if (Math.max(pathCutUntil[path], other.ports.pathCutUntil[path]) <= world.now()) {
                return true;
            }
        }
        return false;
    }

    void repair() {
        Arrays.fill(pathCutUntil, 0);
        cutUntil.clear();
        lossyUntil = 0;
    }

    /** The arrival happens unless the datagram is lost, or the guard that runs there now has died by then. */
    void send(Machine to, Runnable arrival) {
        boolean isLossy = world.now() < lossyUntil;
        boolean isCut =
                !machine.link.reachesGuards() || !to.link.hearsGuards() || cutUntil.getOrDefault(to, 0L) > world.now();
        if (!isCut && hasPathTo(to) && !(isLossy && world.chance.oneIn(3))) {
            to.guard.in(world.latency(machine) + (isLossy ? world.chance.between(0, longestDelay) : 0), arrival);
        }
    }
}
