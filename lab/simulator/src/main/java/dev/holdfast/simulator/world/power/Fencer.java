package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceCheckOrdered;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.Reports;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.log.Logged;
import dev.holdfast.simulator.world.log.Published;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one incarnation does for power fencing. The product's {@link CutRule} and {@link LevelSteps} say what it may do. */
public final class Fencer {

    private static final long CHECK_EVERY = 60 * Chance.SECOND;

    final Life life;
    final Reports reports;
    final LevelChecks checks;

    /** Digests of the levels by which it has read a machine as off. Only a known mistake looks at them. */
    final Set<String> provenBefore = new HashSet<>();

    private final Map<String, Long> closed = new HashMap<>();
    private final Set<Long> underWay = new HashSet<>();
    private ClusterSettings settings;

    public Fencer(Life life, ClusterSettings settings) {
        this.life = life;
        this.settings = settings;
        this.reports = new Reports(life, life.world.log.fenceReports);
        this.checks = new LevelChecks(life, reports);
        life.in(2 * Chance.SECOND, this::checkAgainAndAgain);
    }

    private void checkAgainAndAgain() {
        checkAll();
        life.in(CHECK_EVERY, this::checkAgainAndAgain);
    }

    private void checkAll() {
        settings.fencing().nodes().forEach((node, levels) -> {
            NodeState known = life.world.committed().node(node);
            if (known.isLive() && known.fencingOrNone().cut() == null) {
                checks.check(node, levels, null);
            }
        });
    }

    public void read(Event event) {
        switch (event) {
            case ClusterEvent.SettingsApplied(ClusterSettings next)
            when next.version() > settings.version() -> {
                settings = next;
                checkAll();
            }
            case NodeEvent.NodeSuspected suspected -> checks.suspected(suspected.node(), levelsOf(suspected.node()));
            case NodeEvent.SuspicionCleared cleared -> checks.forget(cleared.node());
            case NodeEvent.NodeJoined joined -> checks.forget(joined.node());
            case NodeEvent.NodeFenced fenced -> checks.forget(fenced.node());
            case FenceCheckOrdered asked -> checks.check(asked.node(), levelsOf(asked.node()), asked.commandId());
            case FencingWithdrawn withdrawn -> close(withdrawn.node(), withdrawn.order());
            default -> {}
        }
    }

    public void readOrders(List<Logged> records) {
        for (Logged record : records) {
            PowerOrder order = (PowerOrder) ((Published) record.input().body()).event();
            CutRule.Verdict verdict = judge(order);
            if (verdict != CutRule.Verdict.NOT_ASKED
                    && verdict != CutRule.Verdict.CLOSED
                    && !CutRule.isLate(order, life.machine.clock.witness())
                    && underWay.add(order.order())) {
                switch (order) {
                    case FenceNode cut -> new Cutting(this, cut, named(cut.node(), cut.levels())).begin();
                    case PowerOnNode on ->
                        switchOn(on, named(on.node(), on.levels()).reversed(), true);
                }
            }
        }
    }

    CutRule.Verdict judge(PowerOrder order) {
        Heartbeat.Seen victim = life.seen.now().get(order.node());
        return life.world.parts.judgeCut(
                order,
                new CutRule.Facts(
                        life.machine.name,
                        life.incarnation(),
                        life.holdsLease(),
                        closed.getOrDefault(order.node(), 0L),
                        victim == null ? null : victim.incarnation(),
                        victim == null ? -1 : victim.offset()));
    }

    void finished(PowerOrder order, Message report) {
        if (judge(order) != CutRule.Verdict.CLOSED) {
            reports.file(report);
        }
        underWay.remove(order.order());
        close(order.node(), order.order());
    }

    private void close(String node, long order) {
        closed.merge(node, order, Math::max);
    }

    private List<FenceLevel> levelsOf(String node) {
        return settings.fencing().levelsOf(node);
    }

    private List<FenceLevel> named(String node, List<String> names) {
        return levelsOf(node).stream()
                .filter(level -> names.contains(level.name()))
                .toList();
    }

    /** The last level first: a BMC answers only once its outlets are on. */
    private void switchOn(PowerOnNode order, List<FenceLevel> levels, boolean allOn) {
        if (levels.isEmpty()) {
            finished(
                    order,
                    new PowerOnReport(
                            order.node(), order.order(), life.machine.name, allOn, allOn ? "on" : "no answer"));
        } else {
            switchOn(order, levels, 0, allOn);
        }
    }

    private void switchOn(PowerOnNode order, List<FenceLevel> levels, int outlet, boolean allOn) {
        List<String> outlets = LevelSteps.outlets(levels.getFirst());
        if (judge(order) != CutRule.Verdict.CARRY_OUT) {
            switchOn(order, List.of(), false);
        } else if (outlet == outlets.size()) {
            switchOn(order, levels.subList(1, levels.size()), allOn);
        } else {
            LevelSteps.Run run = new LevelSteps.Run(LevelSteps.Action.ON, outlets.get(outlet), Power.ON);
            AgentRun.start(
                    life,
                    levels.getFirst(),
                    run,
                    null,
                    answer -> switchOn(order, levels, outlet + 1, allOn && answer == Power.ON));
        }
    }
}
