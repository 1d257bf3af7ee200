package dev.holdfast.node.metrics;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.health.LongestSilences;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.readiness.BeatClocks;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is counted as it happens. Nothing in it waits: it is called from the thread on which the acknowledgements of
 * beats arrive. Decisions are counted from when this process began to read them, each node for itself.
 */
public final class Tally {

    /** What happens to a node, as a metric. */
    private enum Of {
        FENCE("holdfast_fence_total", "How often the node was fenced, as read since this process began."),
        SUSPICION("holdfast_suspect_total", "How often the node was suspected, as read since this process began."),
        LAPSE(
                "holdfast_lapse_total",
                "How often the node's lease ended without a clean stop, as read since this process began.");

        private final String metric;
        private final String help;

        Of(String metric, String help) {
            this.metric = metric;
            this.help = help;
        }
    }

    /** Around a beat's usual 5 to 50 ms, and up to what a lease must survive. */
    private static final Duration[] ACKS = millis(5, 10, 25, 50, 100, 250, 500, 1_000, 2_000, 4_000, 7_000, 10_000);

    /** Around the profiles' 11, 17 and 35 s. */
    private static final Duration[] FAILOVERS =
            millis(2_000, 5_000, 10_000, 12_000, 15_000, 20_000, 30_000, 45_000, 60_000, 120_000, 300_000);

    private final MeterRegistry registry;
    private final Timer acks;
    private final Counter decisions;
    private final LongestSilences silences = new LongestSilences(() -> Duration.ofNanos(System.nanoTime()));
    private final Map<String, Heartbeat> newest = new ConcurrentHashMap<>();

    public Tally(MeterRegistry registry, String node) {
        this.registry = registry;
        this.acks = Timer.builder("holdfast_heartbeat_ack_seconds")
                .description("Time from sending a heartbeat to its acknowledgement, on the lease clock.")
                .tag("node", node)
                .serviceLevelObjectives(ACKS)
                .register(registry);
        this.decisions = Counter.builder("holdfast_decision_total")
                .description("Decisions that this node has read since its process began.")
                .register(registry);
    }

    private static Duration[] millis(long... each) {
        return Arrays.stream(each).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }

    /** A beat was acknowledged so long after it was sent. */
    public void acknowledged(Duration took) {
        acks.record(took);
    }

    public LongestSilences silences() {
        return silences;
    }

    /** That was decided. */
    public void decided(Decision decision) {
        decisions.increment();
        switch (decision.event()) {
            case NodeEvent.NodeFenced fenced -> count(Of.FENCE, fenced.node(), 1);
            case NodeEvent.NodeSuspected suspected -> count(Of.SUSPICION, suspected.node(), 1);
            case NodeEvent.NodeLapsed lapsed when lapsed.reason() != Lapsed.Reason.STOPPED ->
                count(Of.LAPSE, lapsed.node(), 1);
            case GuestRecovered recovered when recovered.fence() != null ->
                failovers(recovered.guest()).record(recovered.outage());
            default -> { }
        }
    }

    /** These nodes and guests there are: their counters begin at zero, so that the first event is seen as an increase. */
    void know(Collection<String> nodes, Collection<String> guests) {
        Arrays.stream(Of.values()).forEach(of -> nodes.forEach(node -> count(of, node, 0)));
        guests.forEach(this::failovers);
    }

    private void count(Of of, String node, int by) {
        Counter.builder(of.metric).description(of.help).tag("node", node).register(registry).increment(by);
    }

    private Timer failovers(String guest) {
        return Timer.builder("holdfast_failover_duration_seconds")
                .description("Outage of a guest whose node was fenced, in log time, until it answered on another node.")
                .tag("guest", guest)
                .serviceLevelObjectives(FAILOVERS)
                .register(registry);
    }

    public void heard(Heartbeat beat, long offset) {
        silences.read(beat, offset);
        newest.put(beat.node(), beat);
    }

    /** By the heartbeats that this process has read. */
    public BeatClocks clocks() {
        return new BeatClocks(node -> Optional.ofNullable(newest.get(node)));
    }
}
