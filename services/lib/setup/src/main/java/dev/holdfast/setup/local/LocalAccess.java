package dev.holdfast.setup.local;

import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.MissingVoters;
import dev.holdfast.view.read.WarmNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Access to a cluster on this host, where the process table says which nodes are on. */
public final class LocalAccess {

    private LocalAccess() {}

    /** @throws Failure if none of its nodes is switched on */
    public static ClusterAccess to(LocalCluster cluster) {
        return to(cluster, System.getenv(), Optional.empty());
    }

    /** See {@link ClusterAccess#to}. */
    public static ClusterAccess to(LocalCluster cluster, Map<String, String> environment, Optional<WarmNode> node) {
        requireRunning(cluster);
        return ClusterAccess.to(cluster.config(), cluster.folder(), environment, node)
                .withMissingVoters(() -> missingVoters(cluster));
    }

    /** @throws Failure if none of the nodes is switched on */
    public static void requireRunning(LocalCluster cluster) {
        if (!cluster.isRunning()) {
            throw Failure.noAnswer(
                    "the cluster in " + cluster.folder().root() + " is down: start it with './holdfast up'");
        }
    }

    /** The voters that are not switched on. */
    public static MissingVoters missingVoters(LocalCluster cluster) {
        List<String> voters = cluster.config().voters();
        return new MissingVoters(
                voters.size(),
                voters.stream().filter(voter -> !cluster.node(voter).isOn()).toList(),
                "are off");
    }
}
