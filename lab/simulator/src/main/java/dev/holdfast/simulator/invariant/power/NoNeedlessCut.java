package dev.holdfast.simulator.invariant.power;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerRestored;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.PowerStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Power is cut only where the log has shown a silence, and only while that lasts (F2, F3, F11). */
public final class NoNeedlessCut extends Invariant {

    /** A longer time without any heartbeat on the log is a stall, and counts as this. */
    private static final long MOVING_NANOS = Duration.ofSeconds(1).toNanos();

    /** A heartbeat on the log, and for how long the log had moved until then. */
    private record Beat(long offset, long at, long moved) {}

    private final List<Beat> all = new ArrayList<>();
    private final Map<String, List<Beat>> byNode = new HashMap<>();
    private final Map<String, Long> switchedOnBy = new HashMap<>();
    private boolean frozen;

    @Override
    public String sentence() {
        return "a cut is ordered only after a silence of patience on a moving log that is not frozen, "
                + "is not begun against a later heartbeat, and does not come after the order to switch on";
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        long moved = all.isEmpty()
                ? 0
                : all.getLast().moved() + Math.min(nowNanos - all.getLast().at(), MOVING_NANOS);
        all.add(new Beat(offset, nowNanos, moved));
        byNode.computeIfAbsent(beat.node(), node -> new ArrayList<>()).add(all.getLast());
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case ClusterEvent.ClusterFrozen _ -> frozen = true;
            case ClusterEvent.ClusterThawed _ -> frozen = false;
            case PowerRestored restored when restored.on() -> switchedOnBy.put(restored.node(), restored.order());
            case FenceNode order when order.purpose() == CutPurpose.FAILURE -> ordered(order, after);
            default -> {}
        }
    }

    /** Patience is counted in rounds of heartbeats, and n of them are n - 1 intervals. */
    private void ordered(FenceNode order, ClusterState state) {
        require(!frozen, order.summary() + ", while the log is frozen");
        ClusterSettings settings = state.settings();
        if (!state.hasRules(RulesVersion.V3) && state.node(order.node()).settingsVersion() != settings.version()) {
            // Earlier releases count rounds across a change of the settings, and their journals have to replay.
            return;
        }
        Beat last = byNode.get(order.node()).reversed().stream()
                .filter(beat -> beat.offset() <= order.lastOffset())
                .findFirst()
                .orElse(all.getFirst());
        Duration silent = Duration.ofNanos(all.getLast().moved() - last.moved());
        Duration patience = settings.fencing().patienceFor(settings.timing());
        require(
                silent.plus(settings.timing().beat()).compareTo(patience) >= 0,
                order.summary() + ", after " + silent.toMillis() + " ms of a moving log; patience is "
                        + patience.toMillis() + " ms");
    }

    @Override
    public void power(PowerStep step) {
        if (step instanceof PowerStep.CutBegun(FenceNode order, Heartbeat.Seen read) && read != null) {
            boolean later = read.incarnation().isNewerThan(order.incarnation())
                    || order.purpose() == CutPurpose.FAILURE && read.offset() > order.lastOffset();
            require(
                    !later,
                    order.by() + " carries out order " + order.order() + ", and has read a later heartbeat of "
                            + order.node());
        }
        if (step instanceof PowerStep.Lost(String node, FenceNode order, long _) && order != null) {
            long on = switchedOnBy.getOrDefault(node, 0L);
            require(
                    order.order() > on,
                    node + " loses its power by order " + order.order() + ", after order " + on + " switched it on");
        }
    }
}
