package dev.holdfast.simulator.invariant.power;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.Run;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a false proof can do has an end (F9). The watchdog's time is the bound, as the node may stand still right after reading. A guard
 * that holds the lease feeds itself, so there only the time counts in which the services run.
 */
public final class FalseFenceIsShort extends Invariant {

    private static final long LATE_NANOS = Duration.ofSeconds(1).toNanos();

    /** When each incarnation read its fence. */
    private final Map<String, Long> readAt = new HashMap<>();

    private final Map<String, Long> stoodStill = new HashMap<>();
    private long now;
    private long longestWd;

    @Override
    public String sentence() {
        return "the guests of an incarnation that has read its own fence are dead within the watchdog's time";
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        now = nowNanos;
        longestWd = Math.max(longestWd, beat.wd().toNanos());
        readAt.replaceAll((life, at) -> at < 0 ? nowNanos : at);
    }

    @Override
    public void readOwnFence(String node, Incarnation incarnation) {
        // Timed from the next heartbeat on the log, which is this invariant's clock.
        readAt.putIfAbsent(node + "/" + incarnation, -1L);
    }

    @Override
    public void guard(GuardStep step) {
        if (step instanceof GuardStep.ServicesPaused paused
                && readAt.containsKey(paused.node() + "/" + paused.incarnation())) {
            stoodStill.merge(paused.node() + "/" + paused.incarnation(), paused.nanos(), Long::sum);
        }
        if (step instanceof GuardStep.ServicesEnded ended) {
            // The next process reads it anew.
            readAt.remove(ended.node() + "/" + ended.incarnation());
            stoodStill.remove(ended.node() + "/" + ended.incarnation());
        }
    }

    @Override
    public void committed(List<Input> inputs, ClusterState state, Collection<Run> running) {
        for (Run run : running) {
            String life = run.node() + "/" + run.incarnation();
            long at = readAt.getOrDefault(life, -1L);
            if (at >= 0 && now - at - stoodStill.getOrDefault(life, 0L) > longestWd + LATE_NANOS) {
                fail(run + " still runs " + (now - at) / 1_000_000 + " ms after its node read that it is fenced");
            }
        }
    }
}
