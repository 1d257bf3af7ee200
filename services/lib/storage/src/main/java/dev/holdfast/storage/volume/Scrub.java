package dev.holdfast.storage.volume;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.CopyCheck;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;

/** Checks what this node holds of one guest against its checksums, and heals it from a good copy. */
public interface Scrub {

    /**
     * What a run has to know.
     *
     * @param isOwner whether the live volume here is the guest's newest
     * @param mirror the one whose write log here may be promoted; null for none
     * @param isNamed whether a person may have named the snapshot of that id
     * @param onlyIfAsked whether passes wait for a person
     */
    record Order(
            InstantSource clock,
            Pace pace,
            boolean isOwner,
            Mirror mirror,
            Predicate<String> isNamed,
            boolean onlyIfAsked) {}

    /** Goes on with the passes that are due. That of the live disks may have to wait for a snapshot, and so for a later run. */
    void run(Order order) throws IOException;

    /** When its last pass ended; long ago if there was none. */
    Instant lastEnded();

    /** Also of the pass under way. */
    CopyCheck result(String node, boolean live) throws IOException;
}
