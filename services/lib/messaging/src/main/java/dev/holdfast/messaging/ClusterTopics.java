package dev.holdfast.messaging;

import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicExistsException;

/** Makes the topics of a cluster, and reads their ids. For init and for checks; nothing else may. */
public final class ClusterTopics {

    private final Admin admin;

    /**
     * @param admin owned and closed by the caller
     */
    public ClusterTopics(Admin admin) {
        this.admin = admin;
    }

    /**
     * Makes every topic that is missing; one that is there is left as it is, so that an init that was interrupted can
     * be run again.
     *
     * @return names of the topics made
     * @throws ExecutionException with Kafka's reason
     */
    public List<String> createMissing() throws ExecutionException, InterruptedException {
        return create(wanted());
    }

    /** For a cluster with one voter. Kafka Streams would ask for three copies, which one broker cannot give. */
    public void createChangelog() throws ExecutionException, InterruptedException {
        NewTopic changelog = new NewTopic(DecisionGroup.CHANGELOG, Topic.PARTITIONS, Topic.BROKERS_REPLICAS);
        create(List.of(changelog.configs(DecisionGroup.CHANGELOG_SETTINGS)));
    }

    private List<String> create(List<NewTopic> topics) throws ExecutionException, InterruptedException {
        CreateTopicsResult result = admin.createTopics(topics);
        List<String> made = new ArrayList<>();
        for (Map.Entry<String, KafkaFuture<Void>> topic : result.values().entrySet()) {
            try {
                topic.getValue().get();
                made.add(topic.getKey());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e;
                }
            }
        }
        return made;
    }

    /**
     * Kafka's id of each topic: a topic made anew has another id, whatever its name.
     *
     * @throws ExecutionException with Kafka's reason, as if a topic is missing
     */
    public Map<Topic, String> ids() throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> found = admin.describeTopics(names()).allTopicNames().get();
        Map<Topic, String> ids = new LinkedHashMap<>();
        TopicCatalogue.ALL.forEach(topic -> ids.put(topic, found.get(topic.name()).topicId().toString()));
        return ids;
    }

    /** The topics as they are made. */
    static List<NewTopic> wanted() {
        return TopicCatalogue.ALL.stream()
                .map(topic -> new NewTopic(topic.name(), Topic.PARTITIONS, Topic.BROKERS_REPLICAS).configs(topic.settings()))
                .collect(Collectors.toList());
    }

    private static List<String> names() {
        return TopicCatalogue.ALL.stream().map(Topic::name).toList();
    }
}
