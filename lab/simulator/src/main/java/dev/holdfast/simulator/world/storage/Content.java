package dev.holdfast.simulator.world.storage;

/**
 * What a volume holds, as the history of what was written to it: each write makes a child. Two volumes have diverged
 * if neither history contains the other's newest write.
 */
public final class Content {

    public static final Content EMPTY = new Content(null, 0);

    private final Content parent;
    private final int writes;

    private Content(Content parent, int writes) {
        this.parent = parent;
        this.writes = writes;
    }

    /** One more write on top. */
    public Content written() {
        return new Content(this, writes + 1);
    }

    /** Whether it is the very next write. */
    boolean follows(Content other) {
        return parent == other;
    }

    /** Whether everything the other one holds is here. */
    public boolean holds(Content other) {
        Content here = this;
        while (here.writes > other.writes) {
            here = here.parent;
        }
        return here == other;
    }

    /** The newest write that both hold. */
    Content sharedWith(Content other) {
        Content here = this;
        Content there = other;
        while (here != there) {
            if (here.writes > there.writes) {
                here = here.parent;
            } else {
                there = there.parent;
            }
        }
        return here;
    }

    @Override
    public String toString() {
        return writes + " writes";
    }
}
