package dev.holdfast.node.broker;

import dev.holdfast.host.file.AtomicFile;
import java.util.List;

import dev.holdfast.broker.BrokerProperties;
import dev.holdfast.broker.BrokerStorage;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.node.ThreadService;
import dev.holdfast.node.agent.BrokerClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the controller of a machine that took another one's place a voter of the brokers' own quorum, once it has read
 * all of that quorum's log. Only a node that was made to do so does it, and only while nobody of its id is a voter: a
 * machine that was replaced must not push its successor out.
 */
public final class QuorumJoin extends ThreadService {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumJoin.class);
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final Path mark;

    public QuorumJoin(NodeConfig config, NodeFolder folder) {
        super("quorum-join");
        this.config = config;
        this.folder = folder;
        this.mark = mark(folder);
    }

    /** Has the node join when it runs for the first time. */
    public static void order(NodeFolder folder) throws IOException {
        AtomicFile.replace(mark(folder), "");
    }

    /** Whether the node's controller has yet to join. */
    public static boolean isOrdered(NodeFolder folder) {
        return Files.exists(mark(folder));
    }

    private static Path mark(NodeFolder folder) {
        return folder.machine().resolve("join-quorum");
    }

    @Override
    protected void run() throws InterruptedException {
        if (!Files.exists(mark)) {
            return;
        }
        try (Admin admin = new BrokerClients(config, folder, ServiceName.BROKER).admin(name())) {
            Uuid own = BrokerStorage.directoryId(folder.kafka());
            while (!isDone(admin, own)) {
                Thread.sleep(BETWEEN_TRIES);
            }
            Files.deleteIfExists(mark);
        } catch (IOException failed) {
            LOG.error("this node's controller cannot become a voter: {}", failed.toString());
        }
    }

    private boolean isDone(Admin admin, Uuid own) throws InterruptedException {
        try {
            List<QuorumInfo.ReplicaState> voters = admin.describeMetadataQuorum().quorumInfo().get().voters();
            // A quorum of two needs both. So the second controller joins only when the third is about to.
            if (voters.size() == 1 && admin.describeCluster().nodes().get().size() < config.cluster().voters().size()) {
                return false;
            }
            Optional<Uuid> voter = voters.stream()
                    .filter(each -> each.replicaId() == config.id())
                    .map(QuorumInfo.ReplicaState::replicaDirectoryId)
                    .findFirst();
            if (voter.isEmpty()) {
                admin.addRaftVoter(config.id(), own, Set.of(new RaftVoterEndpoint(
                                BrokerProperties.CONTROLLER_LISTENER, config.host(), Ports.CONTROLLER)))
                        .all()
                        .get();
                LOG.info("this node's controller is a voter of the brokers' quorum now");
            } else if (!voter.get().equals(own)) {
                LOG.warn("another host with id {} is a voter of the brokers' quorum: this node runs without a vote",
                        config.id());
            }
            return true;
        } catch (ExecutionException | KafkaException notYet) {
            LOG.info("this node's controller is no voter yet, trying again: {}", String.valueOf(notYet.getMessage()));
            return false;
        }
    }
}
