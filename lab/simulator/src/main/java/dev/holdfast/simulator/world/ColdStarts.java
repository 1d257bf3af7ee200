package dev.holdfast.simulator.world;

import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.invariant.AnswersInTime;
import dev.holdfast.simulator.invariant.ColdStartInTime;
import java.time.Duration;
import java.util.function.LongPredicate;

/**
 * All machines lose power, and one stays away. Among other faults no time can be promised, so a run in which this struck
 * ends with one more in the repaired cluster, and that one is timed.
 */
final class ColdStarts {

    private static final long LOOK = 100 * Chance.MILLI;
    private static final long STEADY_WITHIN = 40 * Chance.SECOND;
    private static final long LONGEST_BOOT = 10 * Chance.SECOND;

    private final World world;
    /** Of the last strike; null before the first. */
    private Chance chance;

    ColdStarts(World world) {
        this.world = world;
    }

    void strike(Chance ofStrike, Machine absent, long span) {
        chance = ofStrike;
        cutPower(absent);
        world.in(LONGEST_BOOT + world.settings().coldStartWait().toNanos() + chance.between(span, 2 * span), absent::powerOn);
    }

    boolean hasStruck() {
        return chance != null;
    }

    /**
     * The timed one. It is given up if the rest of an earlier fault or command gets in its way.
     *
     * @param runUntil lets the world run until that time; false if nothing happens any more
     */
    void repeatTimed(LongPredicate runUntil) {
        long deadline = world.now() + STEADY_WITHIN;
        while (!isSteady()) {
            if (world.now() > deadline || !runUntil.test(world.now() + LOOK)) {
                return;
            }
        }
        Machine absent = world.machine(chance.of(world.settings().voters()));
        ColdStartInTime judge = new ColdStartInTime(world.committed(), absent.name);
        world.note(() -> "a timed cold start without " + absent);
        cutPower(absent);
        absent.lost = true;
        long requests = requests();
        long booted = world.now() + LONGEST_BOOT;
        long majoritySince = world.now();
        while (!judge.isOver()) {
            if (!world.log.available()) {
                majoritySince = world.now();
            }
            if (!runUntil.test(world.now() + LOOK) || requests() != requests || world.now() > booted && lacksAnother(absent)) {
                return;
            }
            judge.look(world.committed(), world.running(), Duration.ofNanos(world.now() - majoritySince));
        }
        world.rule("COLD_START_TIMED");
    }

    private void cutPower(Machine absent) {
        world.machines.forEach(Machine::powerOff);
        world.machines.stream()
                .filter(machine -> machine != absent)
                .forEach(machine -> world.in(chance.between(Chance.SECOND, LONGEST_BOOT), machine::powerOn));
    }

    private long requests() {
        return world.log.operator.end() + world.log.specs.end();
    }

    private boolean lacksAnother(Machine absent) {
        return world.machines.stream().anyMatch(machine -> machine != absent && (!machine.isConnected() || machine.stopped || machine.refused));
    }

    private boolean isSteady() {
        ClusterState state = world.committed();
        return state.settings() != null && state.frozen() == null && state.coldStart() == null && !world.decider.lags()
                && world.machines.stream().allMatch(machine -> isSteady(state, machine))
                && state.guests().values().stream().allMatch(guest -> AnswersInTime.isWell(state, guest));
    }

    private boolean isSteady(ClusterState state, Machine machine) {
        NodeState node = state.node(machine.name);
        return machine.life != null && machine.life.isAtWork() && machine.life.lastArrival < world.now() + LOOK
                && (!state.isNode(machine.name) || node.isLive() && node.incarnation().equals(machine.life.incarnation()));
    }
}
