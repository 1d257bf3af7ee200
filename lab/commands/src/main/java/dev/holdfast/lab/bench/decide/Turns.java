package dev.holdfast.lab.bench.decide;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.journal.StateEntities;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns of the decision maker, one for each input, and the CPU time of this thread for them. A turn is the decision and the
 * search for the entities that it changed.
 *
 * @param state after the last one
 * @param deciding the turns that decided anything
 */
record Turns(ClusterState state, List<Decision> decisions, Cost deciding, Cost all) {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Some turns and their CPU time. */
    record Cost(int turns, Duration cpu) {

        static final Cost NONE = new Cost(0, Duration.ZERO);

        Cost plus(long nanos) {
            return new Cost(turns + 1, cpu.plusNanos(nanos));
        }

        double millis() {
            return cpu.toNanos() / 1e6;
        }
    }

    static Turns take(ClusterState from, List<Input> inputs) {
        ClusterState state = from;
        List<Decision> decisions = new ArrayList<>();
        Cost deciding = Cost.NONE;
        Cost all = Cost.NONE;
        for (Input input : inputs) {
            long before = THREADS.getCurrentThreadCpuTime();
            DecisionMaker.Outcome outcome = DecisionMaker.decide(state, input);
            StateEntities.changed(state, outcome.state());
            long nanos = THREADS.getCurrentThreadCpuTime() - before;
            all = all.plus(nanos);
            deciding = outcome.decisions().isEmpty() ? deciding : deciding.plus(nanos);
            decisions.addAll(outcome.decisions());
            state = outcome.state();
        }
        return new Turns(state, decisions, deciding, all);
    }
}
