package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.simulator.invariant.PowerStep;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** One order to cut a node's power, on the node that was asked. Each level has a head start; the first proof wins. */
final class Cutting {

    private final Fencer fencer;
    private final Life life;
    private final World world;
    private final FenceNode order;
    private final List<FenceLevel> levels;
    private final long begunAt;
    private int started;
    private int failed;
    private boolean over;

    Cutting(Fencer fencer, FenceNode order, List<FenceLevel> levels) {
        this.fencer = fencer;
        this.life = fencer.life;
        this.world = life.world;
        this.order = order;
        this.levels = levels;
        this.begunAt = world.now();
    }

    void begin() {
        List<BiConsumer<Machine, FenceNode>> sprung = List.copyOf(world.rack.traps);
        world.rack.traps.clear();
        sprung.forEach(trap -> trap.accept(life.machine, order));
        if (levels.isEmpty()) {
            report(null, "no such level");
        }
        start(0);
    }

    private void start(int index) {
        if (over || index != started || index == levels.size()) {
            return;
        }
        started++;
        FenceLevel level = levels.get(index);
        Set<String> readOn = fencer.checks.readOn(order.node(), level);
        life.in(LevelSteps.HEAD_START.toNanos(), () -> start(index + 1));
        step(index, world.parts.cutSteps(order, level, readOn, fencer.provenBefore.contains(level.digest())));
    }

    private void step(int index, LevelSteps steps) {
        FenceLevel level = levels.get(index);
        if (over) {
            return;
        }
        if (steps.isProven()) {
            fencer.provenBefore.add(level.digest());
            report(level, "read as off");
        } else if (!steps.isOver()) {
            run(index, steps);
        } else if (++failed == levels.size()) {
            report(null, steps.failure());
        } else {
            start(index + 1);
        }
    }

    private void run(int index, LevelSteps steps) {
        CutRule.Verdict verdict = fencer.judge(order);
        if (verdict != CutRule.Verdict.CARRY_OUT) {
            report(null, verdict.reason());
            return;
        }
        if (steps.next().action() == LevelSteps.Action.OFF) {
            world.invariants.power(new PowerStep.CutBegun(order, life.seen.now().get(order.node())));
        }
        AgentRun.start(
                life, levels.get(index), steps.next(), order, answer -> step(index, steps.after(answer, "no answer")));
    }

    /** @param proving null if no level did */
    private void report(FenceLevel proving, String detail) {
        over = true;
        Duration took = Duration.ofMillis((world.now() - begunAt) / Chance.MILLI);
        String level = proving == null ? "" : proving.name();
        fencer.finished(
                order,
                new FenceReport(
                        order.node(),
                        order.incarnation(),
                        proving != null,
                        life.machine.name,
                        detail,
                        order.order(),
                        level,
                        took));
    }
}
