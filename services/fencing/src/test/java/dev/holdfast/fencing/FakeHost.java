package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;

/** Node b of three live nodes, with a log in memory. */
final class FakeHost implements FenceHost {

    static final Incarnation FIRST = new Incarnation(1, 1);
    static final long LAST_OFFSET = 100;

    final BlockingQueue<Message> reports = new LinkedBlockingQueue<>();
    final List<OperatorCommand> commands = new ArrayList<>();
    volatile boolean lease = true;
    volatile Duration clock = Duration.ZERO;
    final Semaphore clockReadings = new Semaphore(0);

    private final Map<String, NodeState> nodes = new ConcurrentHashMap<>();
    private volatile ClusterSettings settings = new ClusterSettings(
            1, "cluster", "topic", List.of("a", "b", "c"), Timing.FAST, Duration.ofMinutes(3), 3, "root", "test");

    FakeHost() {
        settings.nodes().forEach(node -> set(node, Liveness.LIVE));
    }

    /** That node has these levels. Each was tested, and b has read it as on. */
    FakeHost tested(String node, FenceLevel... levels) {
        untested(node, levels);
        LevelReading on = new LevelReading(Power.ON, null, Duration.ZERO, "", Instant.EPOCH, Duration.ZERO);
        Map<String, LevelState> states = new HashMap<>();
        for (FenceLevel level : levels) {
            states.put(
                    level.name(),
                    LevelState.untested(level.digest())
                            .withProof(LevelProof.TEST, "tested", false)
                            .withTests(Instant.EPOCH, Instant.EPOCH)
                            .withReadings(Map.of("b", on))
                            .withLastOn(on, true));
        }
        change(node, fencing -> fencing.withLevels(states));
        return this;
    }

    FakeHost untested(String node, FenceLevel... levels) {
        FencingSettings fencing =
                new FencingSettings(null, Duration.ZERO, "first sunday 03:00", Map.of(node, List.of(levels)));
        settings = settings.nextWithFencing(fencing, "root", "test");
        return this;
    }

    void change(String node, UnaryOperator<NodeFencing> change) {
        nodes.compute(node, (name, state) -> state.withFencing(change.apply(state.fencingOrNone())));
    }

    void set(String node, Liveness liveness) {
        NodeState next = new NodeState(
                node,
                FIRST,
                "boot",
                liveness,
                false,
                false,
                null,
                null,
                LAST_OFFSET,
                1,
                1,
                Duration.ZERO,
                Duration.ZERO,
                "process",
                1,
                Map.of(),
                null,
                Map.of(),
                null,
                null);
        nodes.merge(node, next, (before, after) -> after.withFencing(before.fencing()));
    }

    @Override
    public String node() {
        return "b";
    }

    @Override
    public Incarnation incarnation() {
        return FIRST;
    }

    @Override
    public boolean holdsLease() {
        return lease;
    }

    @Override
    public Duration clock() {
        Duration now = clock;
        clockReadings.release();
        return now;
    }

    @Override
    public Optional<ClusterSettings> settings() {
        return Optional.of(settings);
    }

    @Override
    public Map<String, NodeState> nodes() {
        return Map.copyOf(nodes);
    }

    @Override
    public void report(String about, Message report) {
        reports.add(report);
    }

    @Override
    public void ask(OperatorCommand command) {
        commands.add(command);
    }
}
