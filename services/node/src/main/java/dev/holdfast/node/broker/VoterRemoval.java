package dev.holdfast.node.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.Access;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.ClientSettings;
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

    private final NodeConfig config;
    private final NodeFolder folder;

    public VoterRemoval(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.folder = folder;
    }

    /** @throws IOException if the other brokers do not do it; it can be tried again */
    public void take() throws IOException, InterruptedException {
        ClientSettings clients = new ClientSettings(
                config.cluster().brokers(), config.node(), Access.of(config, folder, ServiceName.BROKER));
        try (Admin admin = Admin.create(clients.admin("lost-vote"))) {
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
