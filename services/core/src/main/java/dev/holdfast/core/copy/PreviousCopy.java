package dev.holdfast.core.copy;

import dev.holdfast.core.node.Runner;
import java.time.Duration;

/**
 * The second copy of a mirrored run that has ended. It holds every write that was acknowledged to that run, and counts until a
 * later run has a copy of its own (rule M7).
 *
 * @param node that holds it
 * @param epoch of the run that it completes
 * @param mirror that run's mirror; null if the next run began on the mirror, and this is the live volume that it left behind
 * @param next the run that followed
 * @param nextSince the clock of that run's node at its last heartbeat before the start: nothing was written earlier
 * @param chosenAfter epoch of the last writer whose loss was accepted for promoting this; 0 for none
 */
public record PreviousCopy(String node, long epoch, Mirror mirror, Runner next, Duration nextSince, long chosenAfter) {

    public boolean isVolumeOn(String name) {
        return mirror == null && node.equals(name);
    }

    public boolean isMirrorOn(String name) {
        return mirror != null && node.equals(name);
    }

    public PreviousCopy withChosenAfter(long writerEpoch) {
        return new PreviousCopy(node, epoch, mirror, next, nextSince, writerEpoch);
    }
}
