package dev.holdfast.node.service;

import java.util.function.UnaryOperator;
import dev.holdfast.node.broker.QuorumJoin;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.AppliedAddresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.GuestlessVoter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which nodes there are and where, by the settings in force. Keeps the files of this node up to date with them. */
final class KnownNodes {

    private static final Logger LOG = LoggerFactory.getLogger(KnownNodes.class);

    private final NodeFolder folder;
    private final String listensOn;
    private NodeConfig config;
    private long version;
    private boolean failed;

    KnownNodes(NodeConfig config, NodeFolder folder) {
        this.folder = folder;
        this.listensOn = config.address();
        this.config = config;
    }

    /** The configuration with these settings. Older ones change nothing; files that cannot be written are tried at the next call. */
    NodeConfig follow(ClusterSettings settings) {
        boolean isNews = settings.version() > version;
        if (!(isNews || failed && settings.version() == version) || !settings.nodes().contains(config.node())
                || settings.isAlone() && !config.cluster().isAlone()) {
            return config;
        }
        version = settings.version();
        try {
            if (failed || hasGrown(config.cluster(), settings) || !settings.addresses().isEmpty() || !settings.nonVoters().equals(config.cluster().nonVoters())
                    || !guestless(settings).equals(config.cluster().guestless())) {
                apply(settings);
            }
            failed = false;
        } catch (IOException | UncheckedIOException | InvalidConfig cannot) {
            failed = true;
            if (isNews) {
                LOG.warn("nodes that were added or moved by settings v{} may be unreachable: {}", version, cannot.getMessage());
            }
        }
        return config;
    }

    private void apply(ClusterSettings settings) throws IOException {
        AppliedAddresses applied = AppliedAddresses.read(folder);
        if (settings.version() < applied.version()) {
            return;
        }
        Map<String, String> moved = applied.newIn(settings.addresses());
        NodeConfig filed = ConfigFile.readNode(folder.nodeYaml());
        NodeConfig next = filed.in(withNodes(filed.cluster(), settings).withGuestless(guestless(settings)).at(moved));
        // Whatever else was changed in the file counts from the next start.
        config = config.in(withNodes(config.cluster(), settings).withGuestless(guestless(settings))
                .at(next.cluster().reach() instanceof Addresses voters ? voters.byNode() : Map.of()));
        // A node that moves itself needs its old address until it has stopped. Its next start writes the file.
        if (config.address().equals(listensOn)) {
            HostsFile.write(folder.run().resolve(HostsFile.NAME), config);
        }
        if (hasGrown(filed.cluster(), settings)) {
            updateClusterFile(cluster -> hasGrown(cluster, settings) ? next.cluster() : cluster);
        }
        if (next.isVoter() && !filed.isVoter()) {
            // Before node.yaml: a voter without this order would take its empty folder for a lost log.
            QuorumJoin.order(folder);
        }
        if (!next.equals(filed)) {
            ConfigFile.write(folder.nodeYaml(), next);
            LOG.info("the nodes are {} now{}", config.cluster().nodes(), moved.isEmpty() ? "" : ", with new addresses " + moved);
        }
        if (!moved.isEmpty()) {
            new AppliedAddresses(settings.version(), settings.addresses()).write(folder);
            updateClusterFile(cluster -> cluster.at(moved));
        }
    }

    private static boolean hasGrown(ClusterConfig known, ClusterSettings settings) {
        return known.isAlone() && !settings.isAlone();
    }

    private static ClusterConfig withNodes(ClusterConfig known, ClusterSettings settings) {
        return (hasGrown(known, settings) ? known.withVoters(settings.voters(), settings.addresses()) : known).with(settings.nonVoters());
    }

    /** Settings that differ about this node itself are from the time of another machine. They must not change its storage. */
    private List<GuestlessVoter> guestless(ClusterSettings settings) {
        List<GuestlessVoter> known = config.cluster().guestless();
        return GuestlessVoter.find(known, config.node()).equals(GuestlessVoter.find(settings.guestless(), config.node()))
                ? settings.guestless()
                : known;
    }

    /** The command line on this machine reads the cluster.yaml beside the node's folder. */
    private void updateClusterFile(UnaryOperator<ClusterConfig> change) throws IOException {
        Path file = new ClusterFolder(folder.root().getParent()).clusterYaml();
        if (Files.isWritable(file)) {
            ClusterConfig cluster = ConfigFile.readCluster(file);
            if (cluster.clusterId().equals(config.cluster().clusterId())) {
                ConfigFile.write(file, change.apply(cluster));
            }
        }
    }
}
