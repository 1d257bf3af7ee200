package dev.holdfast.core.volume;

/**
 * The newest snapshot of earlier epochs that an owner had of a guest when it started it: all that the volume holds goes back
 * to it.
 */
public record Ancestor(long epoch, long sequence) {

    /** Of a volume that was made from no snapshot that a target may hold, as one that was restored or imported. */
    public static final Ancestor NONE = new Ancestor(0, 0);

    /** Of a guest that begins with an empty volume: nothing earlier is missed. */
    public static Ancestor ofNewVolume(long epoch) {
        return new Ancestor(epoch, 0);
    }

    /** Whether the owner's volume has what that snapshot holds. */
    public boolean includes(Snapshot snapshot) {
        return epoch != snapshot.epoch() ? epoch > snapshot.epoch() : sequence >= snapshot.sequence();
    }
}
