package dev.holdfast.node.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.node.agent.BrokerClients;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;

/**
 * Takes the vote among the brokers' controllers from a directory of this node that forgot what it once voted for. The one that
 * takes its place asks for its own, see {@link QuorumJoin}.
 */
public final class VoterRemoval {

    private VoterRemoval() {}

    /** @throws IOException if the other brokers do not do it; it can be tried again */
    public static void take(NodeConfig config, NodeFolder folder) throws IOException, InterruptedException {
        try (Admin admin = new BrokerClients(config, folder, ServiceName.BROKER).admin("lost-vote")) {
            for (QuorumInfo.ReplicaState voter : admin.describeMetadataQuorum().quorumInfo().get().voters()) {
                if (voter.replicaId() == config.id()) {
                    admin.removeRaftVoter(config.id(), voter.replicaDirectoryId()).all().get();
                }
            }
        } catch (ExecutionException | KafkaException failed) {
            throw new IOException(
                    "cannot remove this node's old disk from the brokers' quorum: " + failed.getMessage(), failed);
        }
    }
}
