package dev.holdfast.lab.demo;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.load.LoadClient;
import dev.holdfast.lab.load.LoadListener;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Occurrence.Decided;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** A cluster with power fencing under load, whose healthy nodes pause again and again. None may lose its power for that. */
public final class Pauses {

    /**
     * What one pause did.
     *
     * @param nodes whose services and broker stood still: one, or two, which stalls the log
     * @param silentRounds see {@link SilentRounds}
     * @param orders to cut a node's power
     */
    public record Pause(
            List<String> nodes,
            long pausedMs,
            int silentRounds,
            long suspicions,
            long orders,
            int cuts,
            long lapses,
            int doubleRuns) {}

    private static final int SHORTEST_MS = 1_000;
    private static final int LONGEST_MS = 5_000;
    private static final int ROWS_PER_SECOND = 100;
    private static final int STALL_EVERY = 3;
    private static final Duration LOAD_WITHIN = Duration.ofSeconds(60);
    /** For the heartbeats to come back, and for what was decided to be read. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(8);

    private final DemoCluster cluster;
    private final PowerCuts power;
    private final Rehearsal evidence;

    public Pauses(DemoCluster cluster, PowerCuts power) {
        this.cluster = cluster;
        this.power = power;
        this.evidence = new Rehearsal(cluster);
    }

    /** Goes on for that long. Each pause begins on a whole cluster. */
    public void run(Duration length, Consumer<Pause> told) {
        cluster.limitLoad(ROWS_PER_SECOND);
        try (LoadClient load = LoadClient.start(cluster.load("pauses"), LoadListener.NONE)) {
            long end = System.nanoTime() + length.toNanos();
            for (int number = 1; System.nanoTime() - end < 0; number++) {
                if (!Waiting.until(load::answering, LOAD_WITHIN)) {
                    throw Failure.failed("the guest does not answer the load client");
                }
                String node = DemoCluster.nodes()
                        .get(ThreadLocalRandom.current()
                                .nextInt(DemoCluster.nodes().size()));
                told.accept(pause(number % STALL_EVERY == 0 ? cluster.others(node) : List.of(node)));
                makeWhole();
            }
        }
    }

    private Pause pause(List<String> nodes) {
        int decisions = cluster.log().count();
        long offset = cluster.log().newestBeat();
        long pausedMs = ThreadLocalRandom.current().nextLong(SHORTEST_MS, LONGEST_MS + 1);
        List<ProcessIdentity> stopped = nodes.stream()
                .map(node -> cluster.local().node(node).process(NodeProcess.Role.NODE))
                .filter(Objects::nonNull)
                .map(NodeProcess::identity)
                .toList();
        try {
            stopped.forEach(process -> NativeCalls.signal(process, NativeCalls.SIGSTOP));
            Waiting.pause(Duration.ofMillis(pausedMs));
        } finally {
            stopped.forEach(process -> NativeCalls.signal(process, NativeCalls.SIGCONT));
        }
        Waiting.pause(AFTERWARDS);
        List<Decided> all = cluster.log().decisions();
        List<Event> events = all.subList(decisions, all.size()).stream()
                .map(decided -> decided.decision().event())
                .toList();
        return new Pause(
                nodes,
                pausedMs,
                SilentRounds.longest(cluster.log().beatsAround(offset)),
                count(events, NodeEvent.NodeSuspected.class),
                count(events, FenceEvent.FenceNode.class),
                power.newNeedlessCuts(),
                count(events, NodeEvent.NodeLapsed.class),
                evidence.newDoubleRuns());
    }

    private static long count(List<Event> events, Class<? extends Event> kind) {
        return events.stream().filter(kind::isInstance).count();
    }

    private void makeWhole() {
        for (String node : DemoCluster.nodes()) {
            if (!cluster.local().node(node).isOn()) {
                power.givePower(node);
                cluster.restore(node);
            }
        }
        cluster.awaitWhole();
    }
}
