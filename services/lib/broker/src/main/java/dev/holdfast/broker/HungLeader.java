package dev.holdfast.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.core.node.Timing;
import dev.holdfast.host.disk.DiskProbe;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the lead from a broker whose disk hangs or is too slow. Such a broker goes on renewing its session, so Kafka would leave
 * it the lead, nobody's beats would be acknowledged, and nothing would be decided.
 *
 * <p>Only the active controller does it, within its own process: no broker is asked, since it might be that one. The node of the
 * leader has to say itself that its disk is slow: on a machine that is overloaded the log stands still as well. A controller whose
 * own disk hangs is replaced by the others, as it does not answer them in time ({@code controller.quorum.fetch.timeout.ms}).
 */
final class HungLeader {

    private static final Logger LOG = LoggerFactory.getLogger(HungLeader.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
    private static final int ANSWERS_WITHIN_MILLIS = 1_500;
    private static final TopicPartition BEATS = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);

    /** For a small write, which takes milliseconds. */
    private static final Duration WELL = Duration.ofMillis(500);

    private final int broker;
    private final Path folder;
    private final ControllerServer controller;
    private final BrokerServer replicas;
    private final Duration configured;
    private volatile Duration limit;
    private final StallRule rule;
    private final PeerDisks others;
    /** The newest leader that was asked. */
    private int known;
    private final Thread thread = Thread.ofPlatform().daemon().name("hung-leader").unstarted(this::run);

    /**
     * @param config with the profile of the cluster's timing, which says how long the log may stand still
     * @param folder on the disk of this broker
     */
    HungLeader(NodeConfig config, Path folder, ControllerServer controller, BrokerServer replicas) {
        this.broker = config.id();
        this.known = broker;
        this.folder = folder;
        this.controller = controller;
        this.replicas = replicas;
        this.configured = Timing.named(config.cluster().profile()).slowDisk();
        this.limit = configured;
        this.rule = new StallRule(limit);
        this.others = new PeerDisks(config);
    }

    /** Profile quick is never that of the configuration, and its lease leaves less time. */
    void follow(Timing inForce) {
        limit = inForce.isQuick() && inForce.slowDisk().compareTo(configured) < 0 ? inForce.slowDisk() : configured;
        rule.limitTo(limit);
    }

    /** To be called once the broker serves. */
    void watch() {
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(LOOK);
                try {
                    look();
                } catch (RuntimeException unexpected) {
                    LOG.warn("the disk of the log's leader is not watched for " + AFTER_FAILURE.toSeconds() + " s", unexpected);
                    Thread.sleep(AFTER_FAILURE);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() throws InterruptedException {
        var copy = replicas.replicaManager().getLog(BEATS);
        int leader = leader();
        if (leader >= 0 && leader != broker && leader != known) {
            // Its node then has in memory what that answer takes.
            others.logIsSlow(leader, limit);
            known = leader;
        }
        if (copy.isEmpty() || !rule.isDue(controller.controller().isActive(), leader, copy.get().logEndOffset(), now())) {
            return;
        }
        if (leader != broker && ownDiskIsWell() && others.logIsSlow(leader, limit.dividedBy(2))) {
            replace(leader);
        }
        rule.beginAnew(now());
    }

    /** Who leads the beats; -1 if nobody does, or one that Kafka replaces by itself. */
    private int leader() {
        MetadataImage image = controller.metadataCache().currentImage();
        TopicImage beats = image.topics().getTopic(BEATS.topic());
        int leader = beats == null ? -1 : beats.partitions().get(BEATS.partition()).leader;
        BrokerRegistration registration = image.cluster().broker(leader);
        return registration == null || registration.fenced() ? -1 : leader;
    }

    /** If not, it may be this copy that stands still; and where all disks are slow, another leader is no better. */
    private boolean ownDiskIsWell() {
        try {
            return DiskProbe.once(folder).compareTo(WELL) < 0;
        } catch (IOException broken) {
            return false;
        }
    }

    private void replace(int leader) throws InterruptedException {
        Collection<TopicImage> topics = controller.metadataCache().currentImage().topics().topicsById().values();
        Map<TopicPartition, List<Integer>> orders = orders(leader, broker, topics);
        if (orders.isEmpty()) {
            return;
        }
        LOG.warn("broker {} has written nothing for too long, so its disk may hang: moving {} partitions to another leader",
                leader, orders.size());
        try {
            ControllerRequestContext context = OwnRequest.toController(ANSWERS_WITHIN_MILLIS);
            controller.controller().alterPartitionReassignments(context, preferences(orders))
                    .get(ANSWERS_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
            controller.controller().electLeaders(context, elections(orders.keySet()))
                    .get(ANSWERS_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException notNow) {
            LOG.warn("broker {} stays leader for now: {}", leader, notNow.toString());
        }
    }

    /**
     * For each partition that a broker leads and another one could: its replicas, with the one first that is to lead.
     *
     * @param preferred leads wherever it is in sync
     */
    static Map<TopicPartition, List<Integer>> orders(int leader, int preferred, Collection<TopicImage> topics) {
        Map<TopicPartition, List<Integer>> orders = new HashMap<>();
        for (TopicImage topic : topics) {
            topic.partitions().forEach((number, partition) -> {
                List<Integer> inSync = Arrays.stream(partition.isr).filter(id -> id != leader).boxed().toList();
                if (partition.leader == leader && !inSync.isEmpty() && !isMoving(partition)) {
                    List<Integer> order = new ArrayList<>(
                            List.of(inSync.contains(preferred) ? Integer.valueOf(preferred) : inSync.getFirst()));
                    Arrays.stream(partition.replicas).filter(id -> id != order.getFirst()).forEach(order::add);
                    orders.put(new TopicPartition(topic.name(), number), order);
                }
            });
        }
        return orders;
    }

    private static boolean isMoving(PartitionRegistration partition) {
        return partition.addingReplicas.length + partition.removingReplicas.length > 0;
    }

    private static AlterPartitionReassignmentsRequestData preferences(Map<TopicPartition, List<Integer>> orders) {
        return new AlterPartitionReassignmentsRequestData()
                .setTimeoutMs(ANSWERS_WITHIN_MILLIS)
                .setTopics(orders.entrySet().stream()
                        .map(order -> new ReassignableTopic()
                                .setName(order.getKey().topic())
                                .setPartitions(List.of(new ReassignablePartition()
                                        .setPartitionIndex(order.getKey().partition())
                                        .setReplicas(order.getValue()))))
                        .toList());
    }

    private static ElectLeadersRequestData elections(Collection<TopicPartition> partitions) {
        var topics = new ElectLeadersRequestData.TopicPartitionsCollection();
        partitions.forEach(each -> topics.add(
                new TopicPartitions().setTopic(each.topic()).setPartitions(List.of(each.partition()))));
        return new ElectLeadersRequestData()
                .setElectionType(ElectionType.PREFERRED.value)
                .setTimeoutMs(ANSWERS_WITHIN_MILLIS)
                .setTopicPartitions(topics);
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    void close() {
        thread.interrupt();
        others.close();
    }
}
