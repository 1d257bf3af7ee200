package dev.holdfast.backup.work;

import dev.holdfast.core.backup.BackupCalendar;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Tells the decision maker, which has no wall clock, that the time of a backup has come. Only the first live node by name does: two
 * whose clocks differ would contradict each other without an end.
 */
public final class TimeTeller {

    /** Also limits what a clock that jumps about can cause. */
    static final Duration AT_MOST_EVERY = Duration.ofSeconds(20);

    private final String node;
    private final Supplier<Collection<NodeState>> nodes;
    private final InstantSource wallClock;
    private final Map<String, Duration> toldAt = new HashMap<>();

    public TimeTeller(String node, Supplier<Collection<NodeState>> nodes, InstantSource wallClock) {
        this.node = node;
        this.nodes = nodes;
        this.wallClock = wallClock;
    }

    /** @param now of a clock that only goes forward */
    public List<BackupReport> reports(Collection<GuestState> guests, Incarnation incarnation, Duration now) {
        toldAt.values().removeIf(then -> now.minus(then).compareTo(AT_MOST_EVERY) >= 0);
        List<BackupReport> reports = new ArrayList<>();
        for (GuestState guest : guests) {
            BackupTimes times = guest.backupsOrNone().times();
            if (times == null || guest.removing() || toldAt.containsKey(guest.name())) {
                continue;
            }
            Instant last = BackupCalendar.of(guest.spec().backup())
                    .filter(_ -> isItsTurn())
                    .map(calendar -> calendar.last(wallClock.instant()))
                    .orElse(null);
            if (last != null && !last.equals(times.told())) {
                toldAt.put(guest.name(), now);
                reports.add(new BackupReport.BackupTimeReached(guest.name(), node, incarnation, last));
            }
        }
        return reports;
    }

    private boolean isItsTurn() {
        return nodes.get().stream()
                .filter(NodeState::isLive)
                .map(NodeState::name)
                .min(Comparator.naturalOrder())
                .filter(node::equals)
                .isPresent();
    }
}
