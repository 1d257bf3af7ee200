package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.World;
import java.util.function.Consumer;

/** One run of a fence agent. What it has told a device happens even if the agent is killed, or its node dies. */
final class AgentRun {

    private final Life life;
    private final World world;
    private final PowerSwitch device;
    private final Consumer<Power> then;
    private boolean over;

    private AgentRun(Life life, PowerSwitch device, Consumer<Power> then) {
        this.life = life;
        this.world = life.world;
        this.device = device;
        this.then = then;
    }

    /**
     * @param order for which it switches off; null if it does not
     * @param then told what it read or switched to; UNKNOWN once its time is over
     */
    static void start(Life life, FenceLevel level, LevelSteps.Run run, FenceNode order, Consumer<Power> then) {
        AgentRun agent = new AgentRun(life, life.world.rack.reachedBy(level, run.outlet()), then);
        life.in(level.timeout().toNanos(), () -> agent.end(Power.UNKNOWN));
        if (life.world.now() < life.machine.agentsHangUntil) {
            life.world.struck(Fault.AGENT_HANGS);
        } else {
            life.world.in(life.world.chance.millis(100, 300), () -> agent.reach(run.action(), order));
        }
    }

    private void reach(LevelSteps.Action action, FenceNode order) {
        if (!device.answers(world.now())) {
            return;
        }
        if (device.isConfused(world.now())) {
            answer(action == LevelSteps.Action.ON ? Power.UNKNOWN : Power.OFF);
            return;
        }
        switch (action) {
            case STATUS -> answer(device.isOn() ? Power.ON : Power.OFF);
            case ON -> {
                world.note(() -> life.machine + " switches on " + device);
                device.set(true, null);
                answer(Power.ON);
            }
            case OFF -> switchOff(order);
        }
    }

    private void switchOff(FenceNode order) {
        boolean late = world.now() < device.lateUntil;
        if (late) {
            world.struck(Fault.AGENT_LATE);
        }
        if (!world.parts.awaitsOff(order)) {
            answer(Power.OFF);
        }
        int lives = device instanceof Bmc bmc ? bmc.lives() : 0;
        world.in(late ? device.lateBy : world.chance.millis(50, 150), () -> {
            if (device instanceof Bmc bmc && bmc.lives() != lives) {
                return;
            }
            world.note(() -> device + " goes off by order " + order.order());
            device.set(false, order);
            answer(Power.OFF);
            perhapsTouched();
        });
    }

    private void perhapsTouched() {
        if (device.touchedAfter > 0) {
            world.in(device.touchedAfter, () -> {
                world.struck(Fault.OUTLET_TOUCHED);
                world.note(() -> "somebody switches on " + device);
                device.set(true, null);
            });
            device.touchedAfter = 0;
        }
    }

    private void answer(Power power) {
        life.in(world.chance.millis(20, 80), () -> end(power));
    }

    private void end(Power power) {
        if (!over) {
            over = true;
            then.accept(power);
        }
    }
}
