package dev.holdfast.core.mirror;

import dev.holdfast.core.message.Snapshot;
import java.time.Duration;

/**
 * What the node that runs a machine says of its mirror, and when it may acknowledge a write that the mirror lacks (rules M2, M3
 * and M5). The node and the simulator both run it. For one thread.
 */
public final class MirrorDuty {
    private final long epoch;
    private Mirror said;
    private boolean bound;

    /** @param bound whether the log may count on a second copy already: an earlier process mirrored this run, or it migrates here */
    public MirrorDuty(long epoch, boolean bound) {
        this.epoch = epoch;
        this.bound = bound;
    }

    /** Its last word; null before the first. */
    public Mirror said() {
        return said;
    }

    /** The number of the next generation. The node's witness clock keeps it above those of an earlier process. */
    public long nextGeneration(Duration now) {
        return Math.max(now.toMillis(), said == null ? 0 : said.generation() + 1);
    }

    /** Each write goes to that node from now on. */
    public Mirror syncing(String node, long generation) {
        said = new Mirror(epoch, generation, Mirror.Stage.SYNCING, node, null, null, 0);
        return said;
    }

    /** That node holds a snapshot that was taken since. Binds before anybody can read it. */
    public Mirror inSync(Snapshot base) {
        bound = true;
        said = new Mirror(epoch, said.generation(), Mirror.Stage.IN_SYNC, said.node(), base, null, 0);
        return said;
    }

    /** @param reason null if no mirror is wanted */
    public Mirror ended(String reason, Duration now) {
        String node = reason != null && said != null && said.takesWrites() ? said.node() : null;
        said = new Mirror(
                epoch,
                nextGeneration(now),
                reason == null ? Mirror.Stage.OFF : Mirror.Stage.LOST,
                node,
                null,
                reason,
                0);
        return said;
    }

    /** @param recorded what this node has read on the log, however old; null for nothing */
    public boolean mayWriteAlone(Mirror recorded) {
        if (said != null && !said.takesWrites() && !said.isAfter(recorded) && recorded.epoch() == epoch) {
            bound = false;
        }
        return !bound;
    }
}
