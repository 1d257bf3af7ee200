package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.agent.FilingRule;
import dev.holdfast.core.agent.IncarnationRule.Filed;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.simulator.world.HeardFile;
import java.util.HashMap;
import java.util.Map;

/** What a machine has on its disk: it survives everything but its own deletion. Only what was synced is here. */
public final class Disk {

    public static final String UNREADABLE = "unreadable";
    public static final String FULL = "full";

    public Filed incarnation;
    /** The newest own beat filed. */
    public KnownBeat beat;
    public Incarnation armed;
    public final HeardFile heard = new HeardFile();
    public final Map<String, Long> floors = new HashMap<>();
    final Map<String, ReplicaFloor> replicaFloors = new HashMap<>();
    final Map<String, Volume> volumes = new HashMap<>();

    /** What is wrong with the part that holds the volumes; null for nothing. */
    private String fault;

    /** @param how null once it works again */
    public void fail(String how) {
        fault = how;
        volumes.values().forEach(volume -> volume.onDisk(how));
    }

    /** All that was away is back, and what has rotted is healed. */
    public void repair() {
        fail(null);
        volumes.values().forEach(Volume::reappear);
        volumes.values().forEach(Volume::heal);
    }

    boolean isReadable() {
        return !UNREADABLE.equals(fault);
    }

    boolean isWritable() {
        return fault == null;
    }

    /** Files a newer own beat, if it is time to. */
    public void file(KnownBeat newest) {
        beat = FilingRule.isDue(beat, newest) ? newest : beat;
    }

    /** As it is now, for whoever restores it later. */
    public Disk image() {
        Disk image = new Disk();
        image.incarnation = incarnation;
        image.beat = beat;
        image.armed = armed;
        image.floors.putAll(floors);
        image.replicaFloors.putAll(replicaFloors);
        volumes.forEach((guest, volume) -> image.volumes.put(guest, volume.image()));
        return image;
    }

    public Volume volume(String guest) {
        return volumes.computeIfAbsent(guest, name -> new Volume().onDisk(fault));
    }
}
