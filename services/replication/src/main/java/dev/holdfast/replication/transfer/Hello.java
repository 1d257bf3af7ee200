package dev.holdfast.replication.transfer;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Ancestor;
import java.util.List;
import java.util.Optional;

/**
 * What an owner says first.
 *
 * @param epoch the epoch the source owns the guest under
 * @param source node that sends
 * @param target node that is meant, so that a wrong address or relay shows at once
 * @param targetIncarnation the life of the target the source knows of
 * @param snapshot id of what is to be sent
 * @param bases ids of snapshots the source could build an increment on, at most {@value #MAX_BASES}
 * @param ancestor what the source's volume went back to when the guest was started under that epoch; empty if it does not
 *     know, or is of a release that does not say
 * @param volume the guest's storage name
 */
public record Hello(
        String guest,
        long epoch,
        String source,
        Incarnation sourceIncarnation,
        String target,
        Incarnation targetIncarnation,
        String snapshot,
        List<String> bases,
        Optional<Ancestor> ancestor,
        String volume)
        implements Opening {

    public static final int MAX_BASES = 1000;

    public Hello {
        bases = List.copyOf(bases);
        if (bases.size() > MAX_BASES) {
            throw new IllegalArgumentException(bases.size() + " bases, the limit is " + MAX_BASES);
        }
    }

    /** Of a guest whose volume has its name; it does not say what that goes back to. */
    public Hello(
            String guest, long epoch, String source, Incarnation sourceIncarnation, String target,
            Incarnation targetIncarnation, String snapshot, List<String> bases) {
        this(guest, epoch, source, sourceIncarnation, target, targetIncarnation, snapshot, bases, Optional.empty(), guest);
    }

    @Override
    public Hello hello() {
        return this;
    }
}
