package dev.holdfast.node.service;

import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the cluster's state on this node's disk, for a takeover. It writes within a second of a change that a takeover depends on, when the
 * log stops, and otherwise once a minute.
 */
@NullMarked
final class StateSaver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateSaver.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int POLLS_UNTIL_STALL = 4;
    private static final int POLLS_UNTIL_DUE = 60;

    /** A heartbeat that seems later by more than this was held up, and says nothing about the clocks. */
    private static final Duration ON_TIME = Duration.ofSeconds(2);

    private static final Duration HEARD_WITHIN = Duration.ofSeconds(3);

    /** What this node has read of the log: its state, and a count that grows while it moves. */
    record Log(Supplier<Optional<ClusterState>> state, LongSupplier updates) {}

    private final String node;
    private final Path file;
    private final Log log;
    private final InstantSource clock;
    private final Map<String, Instant> clockOrigins = new ConcurrentHashMap<>();
    private final Map<String, Long> heardAtNanos = new ConcurrentHashMap<>();
    private volatile boolean isClosed;
    private long updates;
    private Instant contact = Instant.EPOCH;
    private boolean hasNews;
    private int quietPolls;
    private int pollsSinceWrite;
    private List<Object> written = List.of();
    private boolean hasFailed;

    StateSaver(String node, Path file, Log log, InstantSource clock) {
        this.node = node;
        this.file = file;
        this.log = log;
        this.clock = clock;
    }

    void start() {
        Thread.ofPlatform().daemon().name("state-saver").start(() -> {
            readEarlierClocks();
            while (!isClosed) {
                poll();
                LockSupport.parkNanos(POLL.toNanos());
            }
        });
    }

    void readEarlierClocks() {
        try {
            SavedState.read(file).ifPresent(saved -> saved.clockOrigins().forEach(clockOrigins::putIfAbsent));
        } catch (IOException damaged) {
            LOG.warn("{}; it is written anew", damaged.getMessage());
        }
    }

    /** Of each heartbeat as it is read. Does not block. */
    void heard(Heartbeat beat) {
        heardAtNanos.put(beat.node(), System.nanoTime());
        clockOrigins.merge(
                SavedState.clockOf(beat.node(), beat.incarnation()),
                clock.instant().minus(beat.sentAt()),
                (known, found) -> found.isAfter(known.plus(ON_TIME)) ? known : found);
    }

    /** Whether a heartbeat of that node was read just now. */
    boolean isHeard(String other) {
        Long at = heardAtNanos.get(other);
        return at != null && System.nanoTime() - at < HEARD_WITHIN.toNanos();
    }

    void poll() {
        long now = log.updates().getAsLong();
        quietPolls = now == updates ? quietPolls + 1 : 0;
        pollsSinceWrite++;
        if (now != updates) {
            updates = now;
            contact = clock.instant();
            hasNews = true;
        }
        if (hasNews) {
            log.state().get().filter(state -> state.settings() != null).ifPresent(this::saveIfDue);
        }
    }

    private void saveIfDue(ClusterState state) {
        List<Object> essentials = essentials(state);
        if (essentials.equals(written) && quietPolls < POLLS_UNTIL_STALL && pollsSinceWrite < POLLS_UNTIL_DUE) {
            return;
        }
        try {
            clockOrigins.keySet().retainAll(clocksInUse(state));
            new SavedState(contact, state, clockOrigins).write(file);
            written = essentials;
            hasNews = false;
            hasFailed = false;
            pollsSinceWrite = 0;
        } catch (IOException unwritable) {
            if (!hasFailed) {
                LOG.warn("Cannot save the state for a takeover, retrying: {}", unwritable.getMessage());
            }
            hasFailed = true;
        }
    }

    /** A takeover reads replicas from the disk. But it replays a mirror only over a snapshot that was taken while that was in sync. */
    private List<Object> essentials(ClusterState state) {
        List<Object> facts = new ArrayList<>(Arrays.asList(
                state.settings(), state.epochs(), state.attention().settle()));
        for (GuestState guest : state.guests().values()) {
            facts.addAll(Arrays.asList(
                    guest.spec(),
                    guest.requested(),
                    guest.removing(),
                    guest.lastWriter(),
                    guest.runners(),
                    guest.mirror(),
                    guest.migration(),
                    guest.snapshots(),
                    guest.volumes(),
                    guest.replacement(),
                    guest.backupsOrNone().recent(),
                    guest.isMirroredOn(node) ? guest.replication().taken() : null));
        }
        return facts;
    }

    private Set<String> clocksInUse(ClusterState state) {
        Set<String> clocks = new HashSet<>();
        state.nodes().values().forEach(each -> clocks.add(SavedState.clockOf(each.name(), each.incarnation())));
        state.guests().values().stream()
                .flatMap(guest -> Stream.<Snapshot>concat(
                        guest.replicas().values().stream(),
                        Stream.ofNullable(guest.replication().taken())))
                .forEach(snapshot -> clocks.add(SavedState.clockOf(snapshot.owner(), snapshot.ownerIncarnation())));
        return clocks;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
