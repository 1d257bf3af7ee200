package dev.holdfast.view.overview;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How one target of one guest stands. All times are the owner's own, up to its newest beat.
 *
 * @param owner the node that runs the guest, or wrote last; null if none ever did
 * @param snapshot the newest complete one at the target; null for none
 * @param age empty if it was taken by another life of its owner, whose clock cannot be compared
 * @param lastSuccess how long ago a transfer of this run arrived; empty if none did
 * @param nextRun time until something is sent; zero if it is due, empty if nothing is planned
 * @param underWay how far a long transfer is; empty if there is none, or its owner has been silent about it for too long
 * @param check what the scrub of the target knows
 */
public record CopyLine(
        GuestState guest,
        String owner,
        String target,
        Snapshot snapshot,
        Optional<Duration> age,
        Optional<Duration> lastSuccess,
        Optional<Duration> nextRun,
        Optional<TransferUnderWay> underWay,
        CopyCheck check) {

    /** Its owner speaks of it every 5 s, unless that node or the log stands still. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    /** One for each target of each guest. */
    public static List<CopyLine> of(Overview overview, List<GuestState> guests, TransfersUnderWay transfers) {
        List<CopyLine> lines = new ArrayList<>();
        for (GuestState guest : guests) {
            String owner = owner(guest);
            overview.nodes().stream()
                    .filter(node -> !node.name().equals(owner) && guest.isTarget(node.name()))
                    .forEach(node -> lines.add(of(overview, guest, owner, node.name(), transfers)));
        }
        return lines;
    }

    private static CopyLine of(
            Overview overview, GuestState guest, String owner, String target, TransfersUnderWay transfers) {
        Snapshot snapshot = guest.replicas().get(target);
        Replication.Target last = guest.replication().targets().get(target);
        Optional<Duration> now = runner(guest).flatMap(overview::clock);
        Duration due = due(guest, last);
        return new CopyLine(
                guest, owner, target, snapshot,
                snapshot == null ? Optional.empty() : overview.age(snapshot),
                last == null || last.arrived() == null
                        ? Optional.empty()
                        : now.map(clock -> notNegative(clock.minus(last.arrived()))),
                due == null ? Optional.empty() : now.map(clock -> notNegative(due.minus(clock))),
                transfers.to(guest.name(), target)
                        .filter(transfer -> transfer.node().equals(owner) && isAlive(overview, transfer)),
                ScrubLines.of(overview, guest, overview.state().node(target)));
    }

    static boolean isAlive(Overview overview, TransferUnderWay transfer) {
        return overview.clock(transfer.node(), transfer.incarnation())
                .filter(now -> now.minus(transfer.at()).compareTo(SILENCE) < 0)
                .isPresent();
    }

    private static Duration due(GuestState guest, Replication.Target last) {
        if (guest.replication().isPaused()) {
            return null;
        }
        return last != null && last.nextTry() != null ? last.nextTry() : guest.replication().next();
    }

    private static String owner(GuestState guest) {
        LastWriter writer = guest.lastWriter();
        return runner(guest).map(Runner::node).orElse(writer == null ? null : writer.node());
    }

    private static Optional<Runner> runner(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running ? Optional.of(running.runner()) : Optional.empty();
    }

    private static Duration notNegative(Duration duration) {
        return duration.isNegative() ? Duration.ZERO : duration;
    }

    /** The mirror of the present run, if the guest is to have one and the target holds it, or held it last. */
    public Optional<Mirror> mirror() {
        return runner(guest).flatMap(run -> Optional.ofNullable(guest.mirror())
                .filter(mirror -> mirror.epoch() == run.epoch() && target.equals(mirror.node()))
                .filter(mirror -> mirror.stage() != Mirror.Stage.OFF && guest.spec().replication().isSynchronous()));
    }

    /** The last transfers of this run; null if there was none. */
    Replication.Target last() {
        return guest.replication().targets().get(target);
    }

    /** In a row: snapshots that could not be taken, and transfers of those that were. */
    int failures() {
        return guest.replication().dropped() + (last() == null ? 0 : last().failures());
    }

    /** Whether one of them arrived. */
    boolean hasArrived() {
        return last() != null && last().arrived() != null;
    }

    /** Bytes per second of the last transfer that arrived; null if none did, or too fast to say. */
    Long rate() {
        return !hasArrived() || last().took().toMillis() < 1
                ? null
                : last().bytes() * 1_000 / last().took().toMillis();
    }

    /** Bytes per second of the transfer under way, since it began; null if there is none. */
    Long rateUnderWay() {
        return underWay.map(transfer -> transfer.bytes() * 1_000 / Math.max(1, transfer.took().toMillis())).orElse(null);
    }
}
