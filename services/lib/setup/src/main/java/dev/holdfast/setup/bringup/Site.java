package dev.holdfast.setup.bringup;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.MissingVoters;
import java.util.List;
import java.util.stream.Collectors;

/** What can be seen and done about a cluster's nodes from here, besides asking their log. */
sealed interface Site {

    ClusterConfig config();

    /** As the administrator, if this is the folder in which the cluster was made. */
    default ClusterAccess access() {
        return isAdministrators()
                ? ClusterAccess.asAdministrator(config(), folder())
                : ClusterAccess.to(config(), folder());
    }

    /** Whether access rules can be made from here. */
    default boolean isAdministrators() {
        return config().secure() && folder().secrets().administrator().isPresent();
    }

    ClusterFolder folder();

    /** Whether topics and first settings may still be to be made. */
    boolean needsFirstRecords(ClusterAccess access);

    /** To be called once they are made. */
    void firstRecordsMade();

    /** Who has to be there before anything is decided. */
    MissingVoters missing();

    /** Where the reason stands if these nodes do not come, as the end of a sentence. */
    String whereToLook(List<String> nodes);

    /** All nodes on this host. */
    record OneHost(LocalCluster cluster) implements Site {

        @Override
        public ClusterFolder folder() {
            return cluster.folder();
        }

        @Override
        public ClusterConfig config() {
            return cluster.config();
        }

        @Override
        public boolean needsFirstRecords(ClusterAccess access) {
            return cluster.needsFirstSteps();
        }

        @Override
        public void firstRecordsMade() {
            cluster.firstStepsDone();
        }

        @Override
        public MissingVoters missing() {
            return LocalAccess.missingVoters(cluster);
        }

        @Override
        public String whereToLook(List<String> nodes) {
            List<LocalNode> suspects = nodes.stream().map(cluster::node).toList();
            String off = suspects.stream()
                    .filter(node -> !node.isOn())
                    .map(LocalNode::name)
                    .collect(Collectors.joining(", "));
            return (off.isEmpty() ? "" : " (not running: " + off + ")") + ". See the logs in "
                    + suspects.stream().map(node -> node.folder().logs().toString()).collect(Collectors.joining(", "));
        }
    }

    /** Every node on a machine of its own, none of which this process starts. */
    record OwnMachines(ClusterConfig config, ClusterFolder folder) implements Site {

        /** This folder may be one of many copies: only the log knows. */
        @Override
        public boolean needsFirstRecords(ClusterAccess access) {
            return new FirstRecords(access, config, folder).areMissing();
        }

        @Override
        public void firstRecordsMade() {
            // They stand on the log.
        }

        @Override
        public MissingVoters missing() {
            return MissingVoters.ask(config);
        }

        @Override
        public String whereToLook(List<String> nodes) {
            return ". Check that './holdfast node run' is running on these hosts, and that they and this one can reach each other: "
                    + nodes.stream().map(node -> node + " at " + config.addressOf(node)).collect(Collectors.joining(", "));
        }
    }
}
