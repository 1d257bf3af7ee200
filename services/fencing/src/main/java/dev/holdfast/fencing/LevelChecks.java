package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads every level now and then, and reports what is new, what was asked for, and the rest every 6 hours (F10). */
final class LevelChecks {

    static final Duration REPORT_EVERY = Duration.ofHours(6);

    /** Each reading costs about 0.2 s of a processor. With more than 10 levels the pause grows, up to an hour. */
    static final Duration READ_EVERY = Duration.ofMinutes(10);

    /** Doubles while a level is not read as on. */
    static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(LevelChecks.class);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final FenceHost host;
    private final FenceDevices devices;
    private final Executor readers;
    private final LongSupplier nanos;
    private final InstantSource wall;
    private Map<Key, Slot> slots = Map.of();
    private FencingSettings followed;

    /** Changed settings are another key. */
    private record Key(String node, FenceLevel level) {}

    /** Where the readings of one level stand. */
    private static final class Slot {
        private boolean running;
        private boolean asked;
        private String commandId;
        private long dueAt;
        private long reportAt;
        private Duration afterFailure = AFTER_FAILURE;

        Slot(long now) {
            dueAt = now;
            reportAt = now;
        }
    }

    /** @param readers runs the readings, which block */
    LevelChecks(FenceHost host, FenceDevices devices, Executor readers, LongSupplier nanos, InstantSource wall) {
        this.host = host;
        this.devices = devices;
        this.readers = readers;
        this.nanos = nanos;
        this.wall = wall;
    }

    /**
     * Has the next {@link #look} read and report the levels of that node.
     *
     * @param commandId null if no command asked for it
     */
    synchronized void ask(String node, String commandId) {
        follow();
        slots.forEach((key, slot) -> {
            if (key.node().equals(node)) {
                slot.asked = true;
                slot.commandId = commandId == null ? slot.commandId : commandId;
            }
        });
    }

    /** Begins the readings that are due. */
    void look() {
        if (host.settings().map(ClusterSettings::fencing).isPresent() && host.holdsLease()) {
            due().values().forEach(readers::execute);
        }
    }

    private synchronized Map<Key, Runnable> due() {
        follow();
        Map<Key, Runnable> due = new LinkedHashMap<>();
        Map<String, NodeState> nodes = host.nodes();
        slots.forEach((key, slot) -> {
            boolean isTime = nanos.getAsLong() - slot.dueAt >= 0 && isCalm(nodes.get(key.node()));
            if (!slot.running && (slot.asked || isTime)) {
                boolean asked = slot.asked;
                String commandId = slot.commandId;
                slot.running = true;
                slot.asked = false;
                slot.commandId = null;
                due.put(key, () -> read(key, slot, asked, commandId));
            }
        });
        return due;
    }

    /** The devices of a node that may be switched are left to the order. */
    private static boolean isCalm(NodeState node) {
        return node != null
                && node.liveness() == Liveness.LIVE
                && node.fencingOrNone().cut() == null;
    }

    private void follow() {
        FencingSettings settings = host.settings().map(ClusterSettings::fencing).orElse(null);
        if (settings == null || settings.equals(followed)) {
            return;
        }
        Map<Key, Slot> next = new HashMap<>();
        settings.nodes()
                .forEach((node, levels) -> levels.forEach(level -> {
                    Key key = new Key(node, level);
                    next.put(key, slots.getOrDefault(key, new Slot(nanos.getAsLong())));
                }));
        slots = next;
        followed = settings;
    }

    private void read(Key key, Slot slot, boolean asked, String commandId) {
        boolean own = key.node().equals(host.node());
        boolean well = false;
        try {
            LevelCheck check = own ? LevelCheck.ofOwn(devices, key.level()) : LevelCheck.ofOther(devices, key.level());
            if (asked || isOverdue(slot) || isNews(key, check)) {
                host.report(key.node(), message(key, check, commandId));
                reported(slot);
            }
            well = own || check.power() == Power.ON;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failed) {
            LOG.warn(
                    "Cannot report on level {} of {}, retrying: {}", key.level().name(), key.node(), failed.toString());
        } finally {
            finished(slot, well);
        }
    }

    private FenceCheck message(Key key, LevelCheck check, String commandId) {
        return new FenceCheck(
                key.node(),
                key.level().name(),
                host.node(),
                key.level().digest(),
                check.power(),
                check.machine(),
                check.took(),
                check.detail(),
                wall.instant().truncatedTo(ChronoUnit.MILLIS),
                commandId);
    }

    /** Compared with the log, not with what was sent: so a lost report is repeated. */
    private boolean isNews(Key key, LevelCheck check) {
        NodeState node = host.nodes().get(key.node());
        LevelReading known = node == null
                ? null
                : node.fencingOrNone().level(key.level()).readings().get(host.node());
        return known == null
                || known.power() != check.power()
                || !Objects.equals(known.machine(), check.machine())
                || !known.detail().equals(check.detail());
    }

    private synchronized boolean isOverdue(Slot slot) {
        return nanos.getAsLong() - slot.reportAt >= 0;
    }

    private synchronized void reported(Slot slot) {
        slot.reportAt = nanos.getAsLong() + REPORT_EVERY.toNanos();
    }

    private synchronized void finished(Slot slot, boolean well) {
        Duration usual =
                shorter(READ_EVERY.plusMinutes(Math.max(0, slots.size() - READ_EVERY.toMinutes())), LONGEST_PAUSE);
        slot.running = false;
        slot.dueAt = nanos.getAsLong() + (well ? usual : slot.afterFailure).toNanos();
        slot.afterFailure = well ? AFTER_FAILURE : shorter(slot.afterFailure.multipliedBy(2), usual);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
