package dev.holdfast.simulator.world.storage;

/** The write log of one generation of a mirror, on its node's disk. */
final class MirrorLog {
    private Content from;
    private Content end;
    private long lastCut;
    private boolean isRotten;

    void rot() {
        isRotten = true;
    }

    boolean isRotten() {
        return isRotten;
    }

    long lastCut() {
        return lastCut;
    }

    /** All that a replay could give. */
    Content content() {
        return end == null || isRotten ? Content.EMPTY : end;
    }

    void cut(long sequence, Content before) {
        if (from == null) {
            from = before;
            end = before;
        }
        lastCut = sequence;
    }

    /** Nothing that follows a gap is of use. */
    void append(Content write) {
        end = write.follows(end) ? write : end;
    }

    Content replayOnto(Volume.Stored snapshot, long epoch) {
        boolean adds = from != null
                && snapshot.snapshot().epoch() == epoch
                && snapshot.snapshot().sequence() <= lastCut
                && snapshot.content().holds(from)
                && end.holds(snapshot.content());
        return adds ? end : snapshot.content();
    }
}
