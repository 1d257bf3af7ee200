package dev.holdfast.node.broker;

import dev.holdfast.core.node.Majority;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has every voter keep a copy of every partition, and a record acknowledged once a majority of them has it: then any majority
 * of the machines goes on. Topics are made with three copies, of which two are wanted, and five or seven voters outgrow that. A cluster
 * that has grown from one voter begins with one copy.
 * Kafka makes some of them by itself, so all are seen to here, also those of a cluster that was made by an earlier release.
 */
final class VoterCopies {
    private static final Logger LOG = LoggerFactory.getLogger(VoterCopies.class);

    /** Ids of the voters: their brokers are numbered from 1. */
    private final List<Integer> voters;

    VoterCopies(int voters) {
        this.voters = IntStream.rangeClosed(1, voters).boxed().toList();
    }

    /**
     * Asks for what is missing. Copies come first, and a majority of them is wanted only once all are in sync.
     *
     * @return whether nothing was missing
     */
    boolean complete(Admin admin, Collection<TopicDescription> topics) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> copies = missing(topics);
        if (copies.isEmpty() && voters.size() <= dev.holdfast.schemas.Topic.REPLICAS) {
            return true;
        }
        Set<Integer> alive = admin.describeCluster().nodes().get().stream().map(Node::id).collect(Collectors.toSet());
        if (!alive.containsAll(voters)) {
            return true;
        }
        if (!copies.isEmpty()) {
            admin.alterPartitionReassignments(copies).all().get();
            LOG.info("{} partitions get a copy on each of the {} voters", copies.size(), voters.size());
            return false;
        }
        Map<ConfigResource, Collection<AlterConfigOp>> settings = settings(admin, topics);
        if (!settings.isEmpty()) {
            admin.incrementalAlterConfigs(settings).all().get();
            LOG.info("{} topics acknowledge what {} voters have", settings.size(), majority());
        }
        return settings.isEmpty();
    }

    private int majority() {
        return Majority.of(voters.size());
    }

    /** For each partition that a voter has no copy of: the copies that there are, in their order, and then those. */
    Map<TopicPartition, Optional<NewPartitionReassignment>> missing(Collection<TopicDescription> topics) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> missing = new HashMap<>();
        topics.forEach(topic -> topic.partitions().forEach(partition -> {
            List<Integer> replicas = partition.replicas().stream().map(Node::id).toList();
            if (!new HashSet<>(replicas).containsAll(voters)) {
                List<Integer> wanted = Stream.concat(replicas.stream(), voters.stream()).distinct().toList();
                missing.put(new TopicPartition(topic.name(), partition.partition()),
                        Optional.of(new NewPartitionReassignment(wanted)));
            }
        }));
        return missing;
    }

    private Map<ConfigResource, Collection<AlterConfigOp>> settings(Admin admin, Collection<TopicDescription> topics)
            throws ExecutionException, InterruptedException {
        List<ConfigResource> inSync = topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .allMatch(partition -> partition.isr().size() == partition.replicas().size()))
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> settings = new HashMap<>();
        for (Map.Entry<ConfigResource, Config> topic : admin.describeConfigs(inSync).all().get().entrySet()) {
            ConfigEntry wanted = topic.getValue().get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
            if (Integer.parseInt(wanted.value()) < majority()) {
                settings.put(topic.getKey(), List.of(new AlterConfigOp(
                        new ConfigEntry(wanted.name(), String.valueOf(majority())), AlterConfigOp.OpType.SET)));
            }
        }
        return settings;
    }
}
