package dev.holdfast.fencing;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.AgentFamily;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.safety.CutRule.Verdict;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.fencing.Switching.Outcome;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the orders to one incarnation to switch a node off or on, and reports on each. No method blocks. */
final class PowerOrders {

    private static final Logger LOG = LoggerFactory.getLogger(PowerOrders.class);

    /** An order often follows the suspicion at once. Then the device and the processor are needed for it. */
    private static final Duration AFTER_SUSPICION = Duration.ofMillis(100);

    /** So many nodes read early: a BMC has few sessions. */
    private static final int EARLY_READERS = 2;

    private final FenceHost host;
    private final FenceDevices devices;
    private final Map<String, Heard> heard;
    private final Duration headStart;
    private final Runnable expectReport;
    private final Map<String, Long> closed = new ConcurrentHashMap<>();
    private final Map<String, Long> taken = new HashMap<>();
    private final Map<String, Map<FenceLevel, EarlyReading>> early = new HashMap<>();
    private volatile boolean ended;

    /** The newest heartbeat of a node that was read. */
    record Heard(Incarnation incarnation, long offset) {}

    /** @param expectReport told when a report may soon have to be written */
    PowerOrders(
            FenceHost host, FenceDevices devices, Map<String, Heard> heard, Duration headStart, Runnable expectReport) {
        this.host = host;
        this.devices = devices;
        this.heard = heard;
        this.headStart = headStart;
        this.expectReport = expectReport;
    }

    synchronized void see(Event event) {
        switch (event) {
            case PowerOrder order -> take(order);
            case FencingWithdrawn withdrawn -> close(withdrawn.node(), withdrawn.order());
            case NodeEvent.NodeSuspected suspected -> readEarly(suspected.node());
            case NodeEvent.SuspicionCleared cleared -> cancel(early.remove(cleared.node()));
            case NodeEvent.NodeJoined joined -> cancel(early.remove(joined.node()));
            case NodeEvent.NodeFenced fenced -> cancel(early.remove(fenced.node()));
            default -> {}
        }
    }

    /** Kills all agents. */
    synchronized void end() {
        ended = true;
        early.values().forEach(PowerOrders::cancel);
        early.clear();
    }

    private void readEarly(String victim) {
        cancel(early.remove(victim));
        Map<String, NodeState> nodes = host.nodes();
        NodeFencing known = nodes.containsKey(victim) ? nodes.get(victim).fencingOrNone() : NodeFencing.NONE;
        List<FenceLevel> usable = known.usable(host.levelsOf(victim));
        boolean mayBeAsked = host.settings().map(ClusterSettings::nodes).orElse(List.of()).stream()
                .filter(node -> !node.equals(victim) && nodes.containsKey(node))
                .filter(node -> nodes.get(node).liveness() == Liveness.LIVE)
                .filter(node -> usable.stream()
                        .map(level -> known.level(level).readings().get(node))
                        .anyMatch(reading -> reading != null && reading.power() == Power.ON))
                .limit(EARLY_READERS)
                .anyMatch(host.node()::equals);
        if (mayBeAsked && known.cut() == null) {
            Map<FenceLevel, EarlyReading> readings = new HashMap<>();
            usable.forEach(level -> readings.put(level, EarlyReading.begin(devices, level, AFTER_SUSPICION)));
            early.put(victim, readings);
            expectReport.run();
        }
    }

    private void take(PowerOrder order) {
        long readAt = System.nanoTime();
        close(order.node(), order.order() - 1);
        Map<FenceLevel, EarlyReading> readings = early.remove(order.node());
        Verdict verdict = judge(order);
        if (verdict == Verdict.NOT_ASKED
                || verdict == Verdict.CLOSED
                || order.order() <= taken.getOrDefault(order.node(), 0L)) {
            cancel(readings);
            return;
        }
        taken.put(order.node(), order.order());
        expectReport.run();
        Map<FenceLevel, EarlyReading> own = readings == null ? new HashMap<>() : readings;
        Thread.ofPlatform().daemon().name("fence-order").start(() -> {
            try {
                carryOut(order, own, readAt);
            } catch (InterruptedException | RuntimeException failed) {
                LOG.warn("order={} node={} is left unanswered: {}", order.order(), order.node(), failed.toString());
            } finally {
                cancel(own);
                close(order.node(), order.order());
            }
        });
    }

    private void carryOut(PowerOrder order, Map<FenceLevel, EarlyReading> readings, long readAt)
            throws InterruptedException {
        OrderWatch watch = OrderWatch.begin(order, host, () -> judge(order));
        List<FenceLevel> levels = levelsOf(order);
        Switching switching = new Switching(devices, levels, watch);
        Outcome outcome;
        if (levels.isEmpty()) {
            outcome = new Outcome(false, "", "this node knows no such tested level");
        } else if (order instanceof FenceNode) {
            prepare(levels, readings);
            outcome = switching.cut(readings, headStart);
        } else {
            outcome = switching.restore();
        }
        Duration took =
                Duration.ofMillis(Duration.ofNanos(System.nanoTime() - readAt).toMillis());
        if (!ended && judge(order) != Verdict.CLOSED) {
            host.report(
                    order.node(),
                    order instanceof FenceNode cut
                            ? new FenceReport(
                                    cut.node(),
                                    cut.incarnation(),
                                    outcome.done(),
                                    host.node(),
                                    outcome.detail(),
                                    cut.order(),
                                    outcome.level(),
                                    took)
                            : new PowerOnReport(
                                    order.node(), order.order(), host.node(), outcome.done(), outcome.detail()));
        }
        LOG.info("order={} node={} took={}ms {}", order.order(), order.node(), took.toMillis(), outcome.detail());
    }

    /** Only levels that need an "on" (F8) are read further, later ones while the first has its head start. */
    private void prepare(List<FenceLevel> levels, Map<FenceLevel, EarlyReading> readings) {
        List<FenceLevel> needed = levels.stream()
                .filter(level -> !AgentFamily.tellsOff(level.agent()))
                .toList();
        readings.forEach((level, reading) -> {
            if (!needed.contains(level)) {
                reading.cancel();
            }
        });
        readings.keySet().retainAll(needed);
        needed.stream()
                .filter(level -> !level.equals(levels.getFirst()))
                .forEach(level ->
                        readings.computeIfAbsent(level, _ -> EarlyReading.begin(devices, level, Duration.ZERO)));
        readings.values().forEach(EarlyReading::hurry);
    }

    /** An order names its levels. One that is read late must not cut by other settings under the same name (F10). */
    private List<FenceLevel> levelsOf(PowerOrder order) {
        NodeState victim = host.nodes().get(order.node());
        boolean onlyTested = order instanceof FenceNode cut && cut.purpose() == CutPurpose.FAILURE;
        List<FenceLevel> set = host.levelsOf(order.node());
        List<String> names = switch (order) {
            case FenceNode cut -> cut.levels();
            case PowerOnNode on -> on.levels();
        };
        return names.stream()
                .distinct()
                .flatMap(name -> set.stream().filter(level -> level.name().equals(name)))
                .filter(level -> !onlyTested
                        || (victim != null
                                && victim.fencingOrNone().level(level).isTested()))
                .toList();
    }

    private Verdict judge(PowerOrder order) {
        Heard newest = newestBeat(order.node());
        return CutRule.judge(
                order,
                new CutRule.Facts(
                        host.node(),
                        ended ? null : host.incarnation(),
                        order.by().equals(host.node()) && host.holdsLease(),
                        closed.getOrDefault(order.node(), 0L),
                        newest.incarnation(),
                        newest.offset()));
    }

    /** Where heartbeat is another process, this one knows of heartbeats only what the decision maker has read. */
    private Heard newestBeat(String victim) {
        Heard own = heard.get(victim);
        if (own != null) {
            return own;
        }
        NodeState state = host.nodes().get(victim);
        return state == null ? new Heard(null, -1) : new Heard(state.incarnation(), state.lastOffset());
    }

    private void close(String victim, long order) {
        closed.merge(victim, order, Math::max);
    }

    private static void cancel(Map<FenceLevel, EarlyReading> readings) {
        if (readings != null) {
            readings.values().forEach(EarlyReading::cancel);
        }
    }
}
