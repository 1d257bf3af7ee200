package dev.holdfast.node.backup;

import dev.holdfast.backup.work.Assignment;
import dev.holdfast.backup.work.Attempt;
import dev.holdfast.backup.work.NodeWork;
import dev.holdfast.backup.work.TimeTeller;
import dev.holdfast.backup.work.Work;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the work of this node in step with the orders that stand in the guests' states. It reads states and no events, so it misses no
 * order. It makes one backup and one proof at a time. Nobody waits for it: it has a thread of its own, and so has each order.
 */
public final class BackupOrders {

    /** Cancelled work has so long to clean up. After that the next order begins beside it. */
    static final Duration ENDS_WITHIN = Duration.ofMinutes(1);

    /** With so much work that never ended, orders fail at once. */
    static final int MOST_STUCK = 3;

    private static final Logger LOG = LoggerFactory.getLogger(BackupOrders.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** One incarnation of this node, and the way to the log. */
    private record Present(Incarnation incarnation, Consumer<BackupReport> reports) {}

    private final String node;
    private final Supplier<Collection<GuestState>> guests;
    private final Work work;
    private final TimeTeller teller;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("backup-orders").unstarted(this::run);
    /** By the order's number: the oldest begins first. */
    private final Map<Long, Attempt> standing = new TreeMap<>();

    private final List<Attempt> running = new ArrayList<>();
    private volatile Present present;
    private volatile boolean closed;

    BackupOrders(String node, Supplier<Collection<GuestState>> guests, Work work, TimeTeller teller) {
        this.node = node;
        this.guests = guests;
        this.work = work;
        this.teller = teller;
    }

    /** Removes what an earlier process left of proofs, and begins to look for orders. */
    public static BackupOrders start(String node, DecisionWatch log, NodeWork work) {
        Thread.ofPlatform().daemon().name("backup-sweep").start(work::sweep);
        TimeTeller teller = new TimeTeller(node, () -> log.nodes().values(), InstantSource.system());
        BackupOrders orders = new BackupOrders(node, () -> log.guests().values(), work, teller);
        orders.thread.start();
        return orders;
    }

    /** From now on the orders to that incarnation are carried out. */
    public void begin(Incarnation incarnation, Consumer<BackupReport> reports) {
        present = new Present(incarnation, reports);
    }

    /** The incarnation is over. Returns at once; its work ends soon after. */
    public void end() {
        present = null;
        LockSupport.unpark(thread);
    }

    /** As {@link #end}, and no incarnation follows. */
    public void close() {
        closed = true;
        end();
    }

    private void run() {
        boolean last = false;
        while (!last) {
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            last = closed;
            try {
                look(Duration.ofNanos(System.nanoTime()));
            } catch (RuntimeException unexpected) {
                LOG.warn("Cannot follow the backup orders, retrying: {}", unexpected.toString());
            }
        }
    }

    /** One turn, at that time of a clock that only goes forward. */
    void look(Duration now) {
        Present at = present;
        follow(at, now);
        running.removeIf(attempt -> !attempt.isAlive());
        for (Attempt attempt : standing.values()) {
            if (attempt.isWaiting()) {
                beginIfFree(attempt, now);
            }
            attempt.endIfHung(now);
            attempt.dueReport(now).ifPresent(report -> file(at, report));
        }
        if (at != null) {
            teller.reports(guests.get(), at.incarnation(), now).forEach(report -> file(at, report));
        }
    }

    private void follow(Present at, Duration now) {
        Set<Long> ordered = new HashSet<>();
        for (GuestState guest : at == null ? List.<GuestState>of() : guests.get()) {
            BackupOrder order = guest.backupsOrNone().order();
            if (order != null
                    && order.node().equals(node)
                    && order.incarnation().equals(at.incarnation())) {
                ordered.add(order.number());
                standing.computeIfAbsent(
                        order.number(), _ -> new Attempt(new Assignment(guest.spec(), order, Instant.now())));
            }
        }
        standing.forEach((number, attempt) -> {
            if (!ordered.contains(number)) {
                boolean lasts =
                        at != null && at.incarnation().equals(attempt.order().incarnation());
                attempt.cancel(now, lasts ? "the order was withdrawn" : "the incarnation has ended");
            }
        });
        standing.keySet().retainAll(ordered);
    }

    private void beginIfFree(Attempt attempt, Duration now) {
        if (running.stream().filter(other -> other.isStuck(now, ENDS_WITHIN)).count() >= MOST_STUCK) {
            attempt.fail(
                    BackupFailure.Kind.OTHER,
                    MOST_STUCK + " earlier backups or proofs hang on node " + node
                            + " and cannot be ended. Check its disks.");
        } else if (running.stream()
                .noneMatch(other -> other.kind() == attempt.kind() && !other.isStuck(now, ENDS_WITHIN))) {
            attempt.begin(work, now);
            running.add(attempt);
        }
    }

    private static void file(Present at, BackupReport report) {
        try {
            at.reports().accept(report);
        } catch (RuntimeException failed) {
            LOG.warn("Cannot report on the backups of {}, retrying: {}", report.guest(), failed.toString());
        }
    }
}
