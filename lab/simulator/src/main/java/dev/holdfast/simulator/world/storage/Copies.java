package dev.holdfast.simulator.world.storage;

import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.Map;

/** What the guests have been told is written, and which disks really hold it. No node knows this. */
public final class Copies {

    private final World world;
    private final Map<String, Content> acknowledged = new HashMap<>();

    /** What each guest's volume held when its last run began. */
    private final Map<String, Content> atStart = new HashMap<>();

    public Copies(World world) {
        this.world = world;
    }

    /** The newest write that the guest has seen done; null for none. */
    public Content newest(String guest) {
        return acknowledged.get(guest);
    }

    /** The guest goes on from there, also if that is a step back. */
    public void goesOnFrom(String guest, Content content) {
        acknowledged.put(guest, content);
    }

    public void acknowledge(String guest, Content write) {
        acknowledged.merge(guest, write, (before, _) -> before.holds(write) ? before : write);
    }

    public void started(String guest, Content content) {
        atStart.put(guest, content);
    }

    public void forget(String guest) {
        acknowledged.remove(guest);
        atStart.remove(guest);
    }

    /** Has the invariants judge a deletion that has just happened. */
    void deleted(String guest, Machine machine, String what, Content content) {
        Content newest = acknowledged.get(guest);
        if (newest == null || !world.hasNewestRules) {
            return;
        }
        Content owed = content.sharedWith(newest);
        Content ofEarlierRuns = owed.sharedWith(atStart.getOrDefault(guest, Content.EMPTY));
        boolean isReadable = false;
        boolean hasSecondCopy = false;
        for (Machine other : world.machines) {
            Volume volume = other.disk.volume(guest);
            boolean isInUse = other.guard != null && other.guard.guests().has(guest);
            isReadable |= other.disk.isReadable() && volume.holds(owed, true);
            hasSecondCopy |= volume.holds(ofEarlierRuns, !isInUse);
        }
        world.invariants.volume(
                new VolumeChange.Deleted(guest, machine.name, what + " with " + owed, isReadable, hasSecondCopy));
    }
}
