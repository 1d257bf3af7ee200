package dev.holdfast.node.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.node.ThreadService;
import dev.holdfast.node.agent.BrokerClients;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the broker of the active controller lead every partition, Kafka's own included. Then whoever reaches that one broker
 * can beat, decide and read orders, and whoever does not is fenced, whichever two nodes do not reach each other.
 *
 * <p>With leaders elsewhere a cut between two nodes stops the cluster for as long as it lasts. A node may beat and not
 * reach the leader of its orders. And a broker that has lost the controller goes on answering as the leader that it was:
 * a client that reaches it sees no error, and asks it alone for newer metadata, because Kafka's clients prefer a
 * connection that stands ({@code NetworkClient.leastLoadedNode}).
 */
public final class LeaderPlacement extends ThreadService {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPlacement.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /**
     * Since the controller was elected, and since it took leaders over last. Each move stops the log for a moment: in the
     * middle of a failover, or again and again on a machine that cannot keep up, that costs more than it brings.
     */
    private static final Duration CALM = Duration.ofSeconds(20);
    private static final String ACTIVE = "kafka.controller:type=KafkaController,name=ActiveControllerCount";

    private final NodeConfig config;
    private final NodeFolder folder;
    private final VoterCopies copies;
    private boolean areTopicsShort;

    public LeaderPlacement(NodeConfig config, NodeFolder folder) {
        super("leader-placement");
        this.config = config;
        this.folder = folder;
        this.copies = new VoterCopies(config.cluster().voters().size());
    }

    @Override
    protected void run() throws InterruptedException {
        try (Admin admin = new BrokerClients(config, folder, ServiceName.BROKER).admin(name())) {
            long lookedAt = System.nanoTime();
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                long waited = System.nanoTime() - lookedAt;
                if (!isController()) {
                    lookedAt = System.nanoTime();
                } else if (waited > CALM.toNanos()) {
                    takeOver(admin);
                    shortenCoordinatorTopics(admin);
                    lookedAt = System.nanoTime();
                }
            }
        }
    }

    private static boolean isController() {
        try {
            Object active = ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(ACTIVE), "Value");
            return active instanceof Number count && count.intValue() == 1;
        } catch (JMException notYet) {
            return false;
        }
    }

    private void takeOver(Admin admin) throws InterruptedException {
        try {
            Map<TopicPartition, Optional<NewPartitionReassignment>> moves = dueMoves(admin);
            if (!moves.isEmpty()) {
                admin.alterPartitionReassignments(moves).all().get();
                admin.electLeaders(ElectionType.PREFERRED, moves.keySet()).partitions().get();
                LOG.info("this broker leads {} more partitions, as its node is the controller", moves.size());
            }
        } catch (ExecutionException | KafkaException notNow) {
            LOG.info("the leaders stay where they are for now: {}", notNow.toString());
        }
    }

    private Map<TopicPartition, Optional<NewPartitionReassignment>> dueMoves(Admin admin)
            throws ExecutionException, InterruptedException {
        if (!mayMove(admin)) {
            return Map.of();
        }
        Collection<TopicDescription> topics = admin
                .describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
                .allTopicNames().get().values();
        return copies.complete(admin, topics) ? LeaderOrder.toLead(config.id(), topics) : Map.of();
    }

    /** Once in the life of this process: the controller is the one broker that looks after Kafka's topics. */
    private void shortenCoordinatorTopics(Admin admin) throws InterruptedException {
        try {
            if (!areTopicsShort) {
                CoordinatorTopics.keepShort(admin);
                areTopicsShort = true;
            }
        } catch (ExecutionException | KafkaException notNow) {
            LOG.info("the settings of the coordinators' topics stay as they are for now: {}", notNow.toString());
        }
    }

    /**
     * A controller whose disk hangs does not notice that there is another one; and an order would end one under way. Asked before
     * the replicas are read, so that one that has just ended is not undone.
     */
    private boolean mayMove(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().leaderId() == config.id()
                && admin.listPartitionReassignments().reassignments().get().isEmpty();
    }
}
