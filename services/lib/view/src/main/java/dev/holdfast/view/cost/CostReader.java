package dev.holdfast.view.cost;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.StateReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartitionInfo;

/** Reads the facts for a cost from the log. A node counts as live only if it sends a heartbeat meanwhile. */
public final class CostReader {

    private static final int HEARTBEATS_AWAITED = 4;
    private static final int BROKERS_ANSWER_WITHIN_MS = 5000;

    private final ClusterAccess access;
    private final StateReader states;

    public CostReader(ClusterAccess access) {
        this.access = access;
        this.states = new StateReader(access);
    }

    /**
     * The facts of this moment, as far as that act depends on them.
     *
     * @throws Failure if the log does not answer
     */
    public CostFacts read(Plan plan) {
        ClusterState first = states.stateOrEmpty();
        if (first.settings() == null || plan.nodes().isEmpty()) {
            return CostFacts.of(first);
        }
        try (BeatTail tail = BeatTail.open(access)) {
            Set<String> silent = silent(tail, first, plan.nodes());
            Set<String> behind = plan.effect().takesVotes() ? behind(first) : Set.of();
            ClusterState state = states.stateOrEmpty();
            silent.removeIf(node -> !state.node(node).isLive());
            return new CostFacts(state, tail.beats(), silent, behind);
        }
    }

    /** The nodes of the act are not waited for: they go anyway. */
    private static Set<String> silent(BeatTail tail, ClusterState state, Set<String> going) {
        Map<String, Long> last = new HashMap<>();
        state.nodes().values().stream()
                .filter(node -> node.isLive() && !going.contains(node.name()))
                .forEach(node -> last.put(node.name(), offset(tail, node.name())));
        long within = Math.max(
                BeatTail.WATCHED.toNanos(), state.settings().timing().beat().toNanos() * HEARTBEATS_AWAITED);
        long begun = System.nanoTime();
        while (!last.isEmpty() && System.nanoTime() - begun < within) {
            tail.age();
            last.entrySet().removeIf(node -> offset(tail, node.getKey()) > node.getValue());
        }
        return new HashSet<>(last.keySet());
    }

    private static long offset(BeatTail tail, String node) {
        return tail.beats().of(node).map(LastBeats.Beat::offset).orElse(-1L);
    }

    /** A voter sends heartbeats before its broker is in sync, and only those in sync acknowledge one. */
    private Set<String> behind(ClusterState state) {
        TopicPartitionInfo log = heartbeatLog();
        return state.settings().voters().stream()
                .filter(voter -> state.node(voter).isLive() && access.cluster().isVoter(voter))
                .filter(voter -> {
                    int id = access.cluster().idOf(voter);
                    return log.replicas().stream().anyMatch(broker -> broker.id() == id)
                            && log.isr().stream().noneMatch(broker -> broker.id() == id);
                })
                .collect(Collectors.toSet());
    }

    private TopicPartitionInfo heartbeatLog() {
        String topic = TopicCatalogue.NODE_HEARTBEATS.name();
        try {
            return access.admin()
                    .describeTopics(List.of(topic), new DescribeTopicsOptions().timeoutMs(BROKERS_ANSWER_WITHIN_MS))
                    .allTopicNames()
                    .get()
                    .get(topic)
                    .partitions()
                    .getFirst();
        } catch (ExecutionException | KafkaException failed) {
            throw Failure.noAnswer("cannot ask the brokers which voters are in sync: " + failed.getMessage());
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }
}
