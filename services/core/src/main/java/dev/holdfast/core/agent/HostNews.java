package dev.holdfast.core.agent;

import dev.holdfast.core.node.MachineHost;
import java.util.function.Supplier;

/**
 * What beats say of the node's abilities: the same in every beat would be half of the log. So each change is said in a few
 * beats, as one may be lost, and again now and then. At first it is said more often: the decision maker of a new cluster
 * passes over the beats that it reads before the settings.
 */
final class HostNews {

    private static final int TOLD = 5;
    /** Ten minutes of the usual beats. */
    private static final long AGAIN_AFTER = 1_200;

    /** Two minutes of the usual beats. */
    private static final long AT_FIRST = 240;

    private static final long AT_FIRST_EVERY = 4;

    private final Supplier<MachineHost> look;
    private MachineHost told;
    private long toldSince;

    HostNews(Supplier<MachineHost> look) {
        this.look = look;
    }

    /** What the beat of that number is to name; null for nothing. */
    MachineHost in(long seq) {
        MachineHost now = look.get();
        if (now == null) {
            return null;
        }
        if (!now.equals(told) || seq - toldSince >= AGAIN_AFTER) {
            told = now;
            toldSince = seq;
        }
        return seq - toldSince < TOLD || seq <= AT_FIRST && seq % AT_FIRST_EVERY == 0 ? now : null;
    }
}
