package dev.holdfast.lab.bench.decide;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Writes what the nodes of a cluster would write to the log. Its state comes from the decision maker alone. */
final class ScriptedCluster {

    static final Timing TIMING = Timing.DEFAULT;

    private static final String TOPIC_ID = "bench";
    private static final Incarnation FIRST = new Incarnation(1, 1);

    /** Rounds of heartbeats after which every voter has testified about every node and guest. */
    private static final int ROUNDS_TO_SETTLE = 4;

    private final Layout layout;
    private final List<String> names;
    private final Map<String, Long> offsets = new HashMap<>();
    private final Map<String, Map<String, Long>> running = new HashMap<>();
    private Map<String, Heartbeat.Seen> seen = Map.of();
    private ClusterState state = ClusterState.EMPTY;
    private Duration now = Duration.ofHours(1);

    private ScriptedCluster(Layout layout) {
        this.layout = layout;
        this.names =
                IntStream.range(0, layout.nodes()).mapToObj(Layout::nodeName).toList();
    }

    /**
     * One in which every guest answers on its home node and has its replicas.
     *
     * @param started is told how many guests run, after each
     */
    static ScriptedCluster atWork(Layout layout, IntConsumer started) {
        ScriptedCluster cluster = new ScriptedCluster(layout);
        cluster.decide(cluster.input(TopicCatalogue.CLUSTER_SETTINGS, "cluster", cluster.settings()));
        cluster.rounds(ROUNDS_TO_SETTLE, node -> true).forEach(cluster::decide);
        for (int guest = 0; guest < layout.guests(); guest++) {
            cluster.start(guest);
            started.accept(guest + 1);
        }
        cluster.rounds(ROUNDS_TO_SETTLE, node -> true).forEach(cluster::decide);
        return cluster;
    }

    /** The state when all was at work. Later rounds do not change it: whoever asked for them decides on them. */
    ClusterState state() {
        return state;
    }

    /** The next rounds of heartbeats of these nodes. In each round a node has read all earlier rounds. */
    List<Input> rounds(int count, IntPredicate beats) {
        List<Input> inputs = new ArrayList<>();
        for (int round = 0; round < count; round++) {
            now = now.plus(TIMING.beat());
            Map<String, Heartbeat.Seen> before = seen;
            for (int node = 0; node < layout.nodes(); node++) {
                if (beats.test(node)) {
                    inputs.add(heartbeat(names.get(node), before));
                }
            }
        }
        return inputs;
    }

    private Input heartbeat(String node, Map<String, Heartbeat.Seen> read) {
        Heartbeat.Seen own = read.get(node);
        long ackedSeq = own == null ? 0 : own.seq();
        Input input = input(
                TopicCatalogue.NODE_HEARTBEATS,
                node,
                new Heartbeat(
                        node,
                        TOPIC_ID,
                        FIRST,
                        "boot-" + node,
                        ackedSeq + 1,
                        Sorted.without(read, node),
                        ackedSeq,
                        own == null ? -1 : own.offset(),
                        now,
                        TIMING.lease(),
                        TIMING.wd(),
                        "process",
                        1,
                        running.getOrDefault(node, Map.of()),
                        null));
        seen = Sorted.with(
                seen, node, new Heartbeat.Seen(FIRST, ackedSeq + 1, input.at().offset(), now.plusMillis(10)));
        return input;
    }

    private ClusterSettings settings() {
        List<NonVoter> others = IntStream.range(layout.voters(), layout.nodes())
                .mapToObj(node -> new NonVoter(names.get(node), node + 1, null))
                .toList();
        return new ClusterSettings(
                1,
                "bench",
                TOPIC_ID,
                names.subList(0, layout.voters()),
                others,
                TIMING,
                ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS,
                Map.of(),
                "bench",
                "");
    }

    private void report(String node) {
        Usage size = new Usage(256_000, 1L << 40);
        decide(input(
                TopicCatalogue.GUEST_REPORTS,
                node,
                new ReadinessReport(node, FIRST, now, size.memoryBytes(), Map.of())));
        decide(input(
                TopicCatalogue.GUEST_REPORTS,
                node,
                new HostReport(
                        node,
                        FIRST,
                        new HostFacts(size, false, false, List.of(), UpsStatus.NONE, null),
                        null,
                        Map.of(),
                        0,
                        null)));
    }

    /** Together with an earlier guest of its node, or apart from one of the node before. */
    private GuestSpec withRules(int guest, GuestSpec plain) {
        GuestSpec spec = plain.with(GuestSpec::limits, new ResourceLimits(1L << 30, 500 + guest % 7 * 100));
        if (guest % 3 != 2) {
            return spec;
        }
        List<String> before = List.of(Layout.guestName(guest - 1));
        return spec.with(GuestSpec::after, before)
                .with(GuestSpec::priority, guest % 5)
                .with(
                        GuestSpec::nodes,
                        guest / layout.nodes() % 2 == 1
                                ? spec.nodes()
                                        .with(NodeRules::together, List.of(Layout.guestName(guest - layout.nodes())))
                                : spec.nodes().with(NodeRules::apart, before));
    }

    private void start(int guest) {
        if (guest == 0 && layout.rules()) {
            names.forEach(this::report);
        }
        String name = Layout.guestName(guest);
        List<String> holders = layout.holders(guest).stream().map(names::get).toList();
        String home = holders.getFirst();
        decide(input(
                TopicCatalogue.GUEST_SPECS,
                name,
                new GuestSpecChange(
                        name,
                        "bench",
                        "",
                        Instant.EPOCH,
                        layout.rules() ? withRules(guest, spec(name, holders)) : spec(name, holders))));
        if (!(state.guests().get(name).phase() instanceof GuestPhase.Starting starting)
                || !starting.runner().node().equals(home)) {
            throw Failure.failed("cannot measure: " + name + " was not started on " + home);
        }
        long epoch = starting.runner().epoch();
        running.put(home, Sorted.with(running.getOrDefault(home, Map.of()), name, epoch));
        decide(input(
                TopicCatalogue.GUEST_REPORTS, name, new GuestReport.GuestStarted(name, epoch, home, FIRST, now, 1)));
        decide(input(
                TopicCatalogue.GUEST_REPORTS,
                name,
                new GuestReport.GuestHealth(name, epoch, home, FIRST, now, true, "")));
        Snapshot snapshot = new Snapshot(name, epoch, 1, now, home, FIRST);
        for (String target : holders.subList(1, holders.size())) {
            decide(input(
                    TopicCatalogue.REPLICA_REPORTS,
                    name,
                    new ReplicaReport.Replicated(name, target, FIRST, snapshot, 1, Duration.ZERO)));
        }
    }

    private static GuestSpec spec(String name, List<String> holders) {
        return GuestSpec.builder()
                .set(GuestSpec::name, name)
                .set(GuestSpec::command, List.of("serve"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::replication, ReplicationPolicy.DEFAULT.with(ReplicationPolicy::targets, holders))
                .set(GuestSpec::nodes, NodeRules.ANY.with(NodeRules::preferred, List.of(holders.getFirst())))
                .build();
    }

    private Input input(Topic topic, String key, Message body) {
        long offset = offsets.merge(topic.name(), 1L, Long::sum) - 1;
        return new Input(new Position(topic.name(), offset), body instanceof Heartbeat, key, body);
    }

    private void decide(Input input) {
        state = DecisionMaker.decide(state, input).state();
    }
}
