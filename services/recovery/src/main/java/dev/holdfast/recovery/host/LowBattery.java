package dev.holdfast.recovery.host;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * When a host on a low battery goes off without an order: once its guests have left, or if the log does nothing about it. For
 * one thread.
 */
final class LowBattery {

    /** By then the log has stopped the whole cluster, if the other hosts are low too. */
    private static final Duration EARLIEST = Duration.ofSeconds(30);

    /** The log drains a node after 20 s. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    /** What the log counts for last copies and the shutdown, beside the guests' own time. */
    private static final Duration SHUTDOWN = Duration.ofMinutes(2);

    /**
     * The cluster as this node has read it last.
     *
     * @param updates grows while the log and the decision maker work
     */
    record Log(NodeState node, Plans plans, Collection<GuestState> guests, long updates) {}

    private Duration lowSince;
    private Duration attendedAt;
    private long updates;
    private boolean wasEmpty;

    boolean isLow() {
        return lowSince != null;
    }

    /** Why the host has to go off now; empty if it does not. */
    Optional<String> judge(UpsReading ups, Log log, Duration now) {
        boolean hasNews = log.updates() != updates;
        updates = log.updates();
        if (!ups.status().isOnBattery() || !isLow() && !isLow(ups, log)) {
            lowSince = null;
            return Optional.empty();
        }
        if (lowSince == null) {
            lowSince = now;
            attendedAt = now;
            wasEmpty = false;
        }
        if (!hasNews || !isAttended(log)) {
            return Optional.of("the cluster has not stopped or drained it")
                    .filter(_ -> now.minus(attendedAt).compareTo(PATIENCE) >= 0);
        }
        attendedAt = now;
        // Twice: a guest is read in pieces, and is nowhere between two steps of its move.
        boolean isEmpty =
                log.plans().stop() == null && log.guests().stream().noneMatch(guest -> needs(guest, log.node()));
        boolean goes = isEmpty && wasEmpty && now.minus(lowSince).compareTo(EARLIEST) >= 0;
        wasEmpty = isEmpty;
        return Optional.of("its guests have left").filter(_ -> goes);
    }

    private static boolean isLow(UpsReading ups, Log log) {
        Duration needed = log.guests().stream()
                .filter(guest -> guest.mayRunOn(log.node().name()))
                .map(guest -> guest.spec().stopGrace())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(SHUTDOWN);
        return ups.status() == UpsStatus.LOW
                || ups.runtime() != null && ups.runtime().compareTo(needed) <= 0
                || log.node().incarnation() != null && log.plans().ups(log.node()) == UpsStatus.LOW;
    }

    /** A stop switches only those hosts off that have not booted since it began. */
    private static boolean isAttended(Log log) {
        ClusterStop stop = log.plans().stop();
        NodeState node = log.node();
        if (!node.isLive()) {
            return false;
        }
        return stop == null
                ? node.maintenance()
                : stop.powerOff()
                        && stop.boots().getOrDefault(node.name(), -1L)
                                == node.incarnation().boot();
    }

    /** One that no node can take stays with its volume, and an ignored one ends with the host. */
    private static boolean needs(GuestState guest, NodeState node) {
        if (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored) {
            return false;
        }
        return guest.mayRunOn(node.name())
                || guest.isWanted() && guest.waiting() == null && guest.hasNewestVolumeOn(node.name());
    }
}
