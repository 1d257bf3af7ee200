package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import java.util.HashSet;
import java.util.Set;

/** Rollbacks, as the starts of all nodes carry them out. */
public final class Rollbacks {

    private final World world;

    /** The orders that some node has really carried out. No node knows this. */
    private final Set<VolumeReplacement> done = new HashSet<>();

    public Rollbacks(World world) {
        this.world = world;
    }

    /** False if that machine lacks the snapshot. */
    public boolean carryOut(Machine machine, StartGuest start) {
        VolumeReplacement order = start.replacement();
        Volume volume = machine.disk.volume(start.guest());
        Volume.Stored wanted = volume.find(order.snapshot());
        if (wanted == null) {
            return false;
        }
        boolean isMadeFromIt = volume.live != null
                && volume.origin != null
                && volume.origin.epoch() > order.epoch()
                && volume.origin.snapshot().equals(order.snapshot());
        if (!isMadeFromIt || volume.hasReplayedLog && !world.parts.slips(Parts.Slip.ROLLBACK_SKIPPED)) {
            volume.makeBranch();
            volume.live = wanted.content();
            volume.origin = new Volume.Origin(start.epoch(), start.incarnation(), order.snapshot());
        }
        if (volume.live == wanted.content()) {
            done.add(order);
            world.copies.goesOnFrom(start.guest(), volume.live);
        } else if (!done.contains(order)) {
            world.invariants.volume(new VolumeChange.RollbackSkipped(start.guest(), machine.name));
        }
        return true;
    }
}
