package dev.holdfast.core.readiness;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeEdit;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * How old things are by the newest heartbeats, which are newer than the published state. A node's clock is compared with
 * itself alone.
 *
 * @param newest the newest heartbeat of a node; empty if none is known
 */
public record BeatClocks(Function<String, Optional<Heartbeat>> newest) {

    /** How far a snapshot is behind its owner; empty if another incarnation of the owner took it. */
    public Optional<Duration> age(Snapshot snapshot) {
        return newest.apply(snapshot.owner())
                .filter(beat -> beat.incarnation().equals(snapshot.ownerIncarnation()))
                .map(beat -> beat.sentAt().minus(snapshot.takenAt()))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    /** How far a copy is behind a run of its guest; empty if it is null, or of an earlier run. */
    public Optional<Duration> age(Snapshot copy, Runner run) {
        return Optional.ofNullable(copy).filter(of -> of.epoch() == run.epoch()).flatMap(this::age);
    }

    /** The state with what the newest heartbeats say of the guards. The published one has that as of each node's last event. */
    public ClusterState withGuards(ClusterState state) {
        return withNewest(state, (edit, beat) -> edit.guard = beat.guard());
    }

    /** The same with the newest clocks and numbers too. Nothing may be decided on it: a live node's testimony stays old. */
    public ClusterState current(ClusterState state) {
        return withNewest(state, (edit, beat) -> {
            edit.guard = beat.guard();
            edit.lastSeq = beat.seq();
            edit.sentAt = beat.sentAt();
        });
    }

    private ClusterState withNewest(ClusterState state, BiConsumer<NodeEdit, Heartbeat> change) {
        ClusterState next = state;
        for (NodeState node : state.nodes().values()) {
            Heartbeat beat = newest.apply(node.name()).orElse(null);
            if (beat != null && beat.incarnation().equals(node.incarnation()) && beat.sentAt().compareTo(node.sentAt()) > 0) {
                NodeEdit edit = new NodeEdit(node);
                change.accept(edit, beat);
                next = next.withNode(edit.done());
            }
        }
        return next;
    }

    /** Log time up to the newest heartbeats. */
    public Duration elapsed(LogTimer timer, ClusterState state) {
        return Majority.provenBy(state.witnesses(), timer.quotes().entrySet().stream()
                .flatMap(quote -> newest.apply(quote.getKey())
                        .filter(beat -> beat.incarnation().equals(quote.getValue().incarnation()))
                        .map(beat -> beat.sentAt().minus(quote.getValue().first()))
                        .stream())
                .toList());
    }

    /** Per guest that is away, for how long it has been. */
    public Map<String, Duration> away(ClusterState state) {
        Map<String, Duration> away = new HashMap<>();
        state.guests().values().stream()
                .filter(guest -> guest.outage() != null)
                .forEach(guest -> away.put(guest.name(), elapsed(guest.outage().since(), state)));
        return away;
    }

    /** Per running guest and other target, how far the copy there is behind: without one of this run, for as long as that lasts. */
    public Map<String, Map<String, Duration>> copies(ClusterState state) {
        Map<String, Map<String, Duration>> behind = new HashMap<>();
        for (GuestState guest : state.guests().values()) {
            if (state.settings() != null && guest.phase() instanceof GuestPhase.Running running) {
                Map<String, Duration> perNode = new HashMap<>();
                state.settings().nodes().stream()
                        .filter(node -> !node.equals(running.runner().node()) && guest.isTarget(node))
                        .forEach(node -> perNode.put(node, age(guest.replicas().get(node), running.runner())
                                .orElseGet(() -> elapsed(running.since(), state))));
                behind.put(guest.name(), perNode);
            }
        }
        return behind;
    }
}
