package dev.holdfast.core.agent;

import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import java.util.List;
import java.util.function.Supplier;

/**
 * What heartbeats say of the volumes' disk. A folder's health in each of them would make the journal a fifth larger. So it is sent
 * when it means something else, a few times as a heartbeat may be lost, and now and then for its figures. A ZFS pool is always sent,
 * because a heartbeat without it says that there is none.
 */
final class PoolNews {

    private static final int REPEATS = 5;

    /** Half a minute of the usual heartbeats. */
    private static final int AGAIN_EVERY = 60;

    private final Supplier<PoolHealth> look;
    private List<Object> sent = List.of();
    private long sentSince;

    PoolNews(Supplier<PoolHealth> look) {
        this.look = look;
    }

    /** What the heartbeat of that number is to name; null for nothing. */
    PoolHealth in(long seq) {
        PoolHealth now = look.get();
        if (now == null || !now.isFolder()) {
            return now;
        }
        List<Object> meaning = meaning(now);
        if (!meaning.equals(sent)) {
            sent = meaning;
            sentSince = seq;
        }
        boolean isUrgent = now.standing(null) == PoolStanding.FAULTED;
        return isUrgent || seq - sentSince < REPEATS || seq % AGAIN_EVERY == 0 ? now : null;
    }

    private static List<Object> meaning(PoolHealth health) {
        return List.of(
                health.standing(null),
                health.standing(PoolStanding.FULL),
                health.detail(),
                health.fillingDisks().stream().map(PoolNews::meaning).toList());
    }

    private static List<Object> meaning(FillingDisk disk) {
        return List.of(disk.name(), disk.isFull(), disk.fullInDays(), disk.uses());
    }
}
