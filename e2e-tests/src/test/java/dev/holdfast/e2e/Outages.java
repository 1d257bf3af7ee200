package dev.holdfast.e2e;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes Kafka or the guards' port away from nodes, and asks their guards what they make of it. */
record Outages(TestCluster cluster) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BETWEEN_RETURNS = Duration.ofSeconds(20);

    List<String> nodes() {
        return cluster.machines().config().nodes();
    }

    List<String> others(String node) {
        return nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    /** One way only. */
    void cut(String from, String to, Traffic traffic) {
        cluster.visible().cut(from, to, traffic);
    }

    void cutOff(String node, Traffic traffic) {
        for (String other : others(node)) {
            cut(node, other, traffic);
            cut(other, node, traffic);
        }
    }

    void heal(String one, String other) {
        try {
            cluster.processes().links().heal(one, other);
            cluster.processes().links().heal(other, one);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** No broker answers for that long. Then the others return, and that node 20 s after them. */
    void stallAndReturnLast(String last, Duration length) {
        stall(nodes(), length);
        heal(others(last).getFirst(), others(last).getLast());
        Waiting.pause(BETWEEN_RETURNS);
        cluster.healLinks();
        cluster.awaitCalm();
    }

    /** That node dies and is fenced. Then the other brokers do not answer for that long. */
    void stallWithout(String dead, Duration length) {
        cluster.kill(dead);
        cluster.awaitLiveness(dead, Liveness.FENCED);
        stall(others(dead), length);
        cluster.healLinks();
        cluster.awaitLive(others(dead).toArray(String[]::new));
    }

    private void stall(List<String> living, Duration length) {
        living.forEach(node -> cutOff(node, Traffic.KAFKA));
        living.forEach(node -> awaitOnPromises(node, length));
    }

    /** Waits until the guests of each node would outlive the log by the promises of any one other node. */
    void awaitPromises() {
        cluster.await(
                "all guards promise each other",
                PATIENCE,
                () -> nodes().stream()
                        .allMatch(node -> promises(node)
                                .map(PromiseStatus::report)
                                .filter(report -> report.covered()
                                        && others(node).stream().allMatch(report::promises))
                                .isPresent()));
        // A promise is given once the heartbeat that names it is acknowledged.
        cluster.awaitCalm();
    }

    /** Waits until no heartbeat of the node has been acknowledged for that long, and promises keep its guests. */
    void awaitOnPromises(String node, Duration time) {
        cluster.await(
                node + " runs on promises for " + time.toSeconds() + " s",
                time.plus(PATIENCE),
                () -> promises(node)
                        .filter(status ->
                                status.onPromises() && status.unacknowledged().compareTo(time) > 0)
                        .isPresent());
    }

    private Optional<PromiseStatus> promises(String node) {
        try (GuardClient guard = cluster.visible().connectToGuard(node)) {
            return guard.promises() instanceof Answer.Given<PromiseStatus>(PromiseStatus status)
                    ? Optional.of(status)
                    : Optional.empty();
        } catch (IOException noGuard) {
            return Optional.empty();
        }
    }
}
