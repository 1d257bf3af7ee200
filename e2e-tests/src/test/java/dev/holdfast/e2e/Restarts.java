package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.setup.local.NodeProcess;
import java.time.Duration;
import java.util.List;

/** Reloads or kills the process that holds the services of a node. */
record Restarts(TestCluster cluster) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    ProcessIdentity services(String node) {
        return cluster.processes().node(node).process(NodeProcess.Role.NODE).identity();
    }

    void reload(String node) {
        ProcessIdentity old = services(node);
        assertThat(cluster.holdfast(0, "node", "reload", node)).contains("Reloaded " + node);
        assertThat(services(node)).isNotEqualTo(old);
    }

    void kill(List<String> nodes) {
        List<ProcessIdentity> processes = nodes.stream().map(this::services).toList();
        processes.forEach(ProcessIdentity::kill);
        cluster.await("they have ended", PATIENCE, () -> processes.stream().noneMatch(ProcessIdentity::isAlive));
    }

    List<Incarnation> incarnations() {
        ClusterState state = cluster.state().orElseThrow();
        return cluster.machines().config().nodes().stream()
                .map(node -> state.node(node).incarnation())
                .toList();
    }
}
