package dev.holdfast.operations.doctor;

import dev.holdfast.core.node.Majority;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** What the brokers say of our topics. */
final class TopicChecks {

    private TopicChecks() {}

    static List<Check> of(ClusterAccess access) {
        try {
            Map<String, TopicDescription> topics = access.admin()
                    .describeTopics(TopicCatalogue.ALL.stream().map(Topic::name).toList())
                    .allTopicNames()
                    .get();
            return List.of(inSync(topics));
        } catch (ExecutionException failed) {
            return List.of(Check.fail("topics", Check.CLUSTER,
                    "cannot read the topics from the brokers: " + failed.getCause().getMessage(), "all topics exist",
                            "run './holdfast status' and read the nodes' logs. './holdfast up' creates missing topics"));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while reading the topics");
        }
    }

    private static Check inSync(Map<String, TopicDescription> topics) {
        List<TopicPartitionInfo> partitions =
                topics.values().stream().flatMap(topic -> topic.partitions().stream()).toList();
        int fewest = partitions.stream().mapToInt(partition -> partition.isr().size()).min().orElse(0);
        long behind = partitions.stream()
                .filter(partition -> partition.isr().size() < partition.replicas().size())
                .count();
        // As the brokers want it: a majority of the copies, of which each voter has one.
        int copies = partitions.stream().mapToInt(partition -> partition.replicas().size()).max().orElse(Topic.REPLICAS);
        int least = Majority.of(copies);
        Verdict verdict = fewest < least ? Verdict.FAIL : behind > 0 ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, "topics", Check.CLUSTER,
                topics.size() + " topics, " + behind + " with a lagging replica, fewest in-sync replicas " + fewest,
                copies + " in sync; writes need at least " + least,
                "start the missing brokers. They catch up by themselves");
    }
}
