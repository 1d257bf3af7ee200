package dev.holdfast.e2e;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.overview.OverviewReader;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the random administrator does to hosts, by the manual. */
@NullMarked
final class AdminHosts {

    static final List<String> NODES = List.of("a", "b", "c");

    private final Administrator admin;
    private final TestCluster cluster;
    private final AtomicReference<@Nullable String> unplugged = new AtomicReference<>();

    AdminHosts(Administrator admin, TestCluster cluster) {
        this.admin = admin;
        this.cluster = cluster;
    }

    void maintain(String node) {
        if (admin.run("node", "maintenance", "on", node).code() == ExitCode.OK) {
            admin.await(node + " runs no guest", () -> guests().stream().noneMatch(guest -> guest.mayRunOn(node)));
            admin.require("node", "maintenance", "off", node);
        }
    }

    /** One at a time, because two would cost the quorum. The node stays off until {@link #plugIn}. */
    void pullThePlug(String node) {
        if (unplugged.compareAndSet(null, node)) {
            admin.require("node", "kill", node);
            MachineUnderLoad.confirmOff(cluster, node, Administrator.TIMEOUT);
        }
    }

    /** Starts the node whose plug was pulled, once the guests have done what they can without it. False if there is none. */
    boolean plugIn() {
        String node = unplugged.getAndSet(null);
        if (node != null) {
            admin.await(
                    "each guest runs or waits",
                    () -> guests().stream()
                            .allMatch(guest -> !guest.mayRunOn(node)
                                    && (AdminCommands.isSettled(guest) || guest.waiting() != null)));
            start(node);
        }
        return node != null;
    }

    /** On ZFS the new host would find the old one's datasets, so there the node is only stopped and started. */
    void replace(String node) {
        if (admin.run("node", "stop", node).code() != ExitCode.OK) {
            admin.require("node", "reload", node);
            return;
        }
        if (cluster.machines().config().datasetOf(node).isEmpty()) {
            awaitOff(cluster, node);
            admin.require("fence", "confirm", node, "--why", "test");
            cluster.awaitLiveness(node, Liveness.FENCED);
            admin.require("node", "replace", node);
            admin.setBackupTarget();
        }
        start(node);
        admin.await("three brokers vote", () -> voters() == NODES.size());
    }

    /**
     * A node's stop is on the log before the others report that its guard is silent, and until then {@code fence confirm} is refused.
     * Only their heartbeats tell: the published state changes with the next decision.
     */
    static void awaitOff(TestCluster cluster, String node) {
        cluster.awaitLiveness(node, Liveness.STOPPED);
        cluster.await("no guard hears " + node, Administrator.TIMEOUT, () -> {
            try {
                ClusterState state = OverviewReader.readCopies(cluster.access()).state();
                return PromiseRules.hearing(state, node).isEmpty();
            } catch (RuntimeException noQuorum) {
                return false;
            }
        });
    }

    private void start(String node) {
        admin.require("node", "start", node);
        cluster.awaitCalmNodes();
    }

    private long voters() {
        try {
            return cluster.access()
                    .admin()
                    .describeMetadataQuorum()
                    .quorumInfo()
                    .get()
                    .voters()
                    .size();
        } catch (ExecutionException notYet) {
            return 0;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private List<GuestState> guests() {
        return List.copyOf(cluster.state().orElseThrow().guests().values());
    }
}
