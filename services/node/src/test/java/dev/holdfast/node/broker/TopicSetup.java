package dev.holdfast.node.broker;

import static org.apache.kafka.common.internals.Topic.GROUP_METADATA_TOPIC_NAME;
import static org.apache.kafka.common.internals.Topic.TRANSACTION_STATE_TOPIC_NAME;

import dev.holdfast.messaging.ClusterTopics;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/**
 * Makes every topic of a new cluster, Kafka's own included, and checks those that exist. Safe to repeat.
 *
 * <p>Kafka makes its internal topics when they are first asked for. Doing that here, while all nodes are up, spares the
 * first failover of a young cluster from having to.
 */
public final class TopicSetup {
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);
    private static final String NOBODY = "holdfast-init";

    private final Admin admin;
    private final int nodes;

    /**
     * @param admin owned and closed by the caller
     * @param nodes how many brokers there must be before anything is made: a topic made earlier would lack replicas
     */
    public TopicSetup(Admin admin, int nodes) {
        this.admin = admin;
        this.nodes = nodes;
    }

    /**
     * Waits for all brokers, makes what is missing, and waits until every replica is in sync.
     *
     * @return what differs from the catalogue in topics that were there before, one sentence each; empty if all is well
     * @throws TimeoutException   naming what was still missing after {@code patience}
     * @throws ExecutionException with Kafka's reason, if it is one that waiting does not cure
     */
    public List<String> prepare(Duration patience) throws TimeoutException, ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        until(deadline, "all " + nodes + " brokers", () -> brokers() >= nodes);
        ClusterTopics topics = new ClusterTopics(admin);
        until(deadline, "the topics of the catalogue", () -> topics.createMissing() != null);
        until(deadline, GROUP_METADATA_TOPIC_NAME, this::askGroupCoordinator);
        until(deadline, TRANSACTION_STATE_TOPIC_NAME, this::askTransactionCoordinator);
        // Asked again each time: what a controller called existing may be gone with it if it fell before a majority knew.
        until(deadline, "all replicas in sync", () -> topics.createMissing().isEmpty() && allInSync());
        // Another broker may answer now, which has not learned of the topics yet.
        List<String> differences = new ArrayList<>();
        until(deadline, "the settings of the topics", () -> {
            differences.addAll(differences());
            return true;
        });
        return differences;
    }

    private int brokers() throws ExecutionException, InterruptedException {
        return admin.describeCluster(new DescribeClusterOptions()).nodes().get().size();
    }

    private boolean askGroupCoordinator() throws ExecutionException, InterruptedException {
        try {
            admin.describeConsumerGroups(Set.of(NOBODY)).all().get();
            return true;
        } catch (ExecutionException answered) {
            return orThrow(answered, GroupIdNotFoundException.class);
        }
    }

    private boolean askTransactionCoordinator() throws ExecutionException, InterruptedException {
        try {
            admin.describeTransactions(Set.of(NOBODY)).all().get();
            return true;
        } catch (ExecutionException answered) {
            return orThrow(answered, TransactionalIdNotFoundException.class);
        }
    }

    private static boolean orThrow(ExecutionException answered, Class<?> expected) throws ExecutionException {
        if (expected.isInstance(answered.getCause())) {
            return true;
        }
        throw answered;
    }

    private boolean allInSync() throws ExecutionException, InterruptedException {
        return admin.describeTopics(topicNames()).allTopicNames().get().values().stream()
                .map(TopicDescription::partitions).flatMap(Collection::stream)
                .allMatch(partition -> partition.isr().size() == partition.replicas().size());
    }

    private static List<String> topicNames() {
        return Stream.concat(TopicCatalogue.ALL.stream().map(Topic::name),
                Stream.of(GROUP_METADATA_TOPIC_NAME, TRANSACTION_STATE_TOPIC_NAME)).toList();
    }

    private static void until(long deadline, String what, Callable<Boolean> condition)
            throws TimeoutException, ExecutionException, InterruptedException {
        Optional<ExecutionException> last = Optional.empty();
        while (System.nanoTime() < deadline) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof RetriableException)) {
                    throw failed;
                }
                last = Optional.of(failed);
            } catch (InterruptedException interrupted) {
                throw interrupted;
            } catch (Exception unexpected) {
                throw new ExecutionException(unexpected);
            }
            Thread.sleep(BETWEEN_TRIES);
        }
        throw new TimeoutException("still waiting for " + what
                + last.map(failed -> " (" + failed.getCause().getMessage() + ")").orElse(""));
    }

    /**
     * What differs from the catalogue, one sentence each, for example
     * {@code node.heartbeats: flush.messages is 9223372036854775807, expected 1}; empty if nothing does.
     *
     * @throws ExecutionException with Kafka's reason, as if a topic is missing
     */
    private List<String> differences() throws ExecutionException, InterruptedException {
        List<String> found = new ArrayList<>();
        List<String> names = TopicCatalogue.ALL.stream().map(Topic::name).toList();
        Map<String, TopicDescription> shapes = admin.describeTopics(names).allTopicNames().get();
        Map<ConfigResource, Config> configs = admin.describeConfigs(names.stream()
                        .map(TopicSetup::resource)
                        .toList())
                .all()
                .get();
        for (Topic topic : TopicCatalogue.ALL) {
            differencesInShape(topic, shapes.get(topic.name()), found);
            differencesInSettings(topic, configs.get(resource(topic.name())), found);
        }
        return found;
    }

    private static void differencesInShape(Topic topic, TopicDescription shape, List<String> found) {
        if (shape.partitions().size() != Topic.PARTITIONS) {
            found.add(topic + ": has " + shape.partitions().size() + " partitions, expected "
                    + Topic.PARTITIONS);
        }
        int replicas = shape.partitions().getFirst().replicas().size();
        // More voters keep more copies.
        if (replicas < Topic.REPLICAS) {
            found.add(topic + ": has " + replicas + " replicas, expected " + Topic.REPLICAS);
        }
    }

    private static void differencesInSettings(Topic topic, Config config, List<String> found) {
        topic.settings().forEach((name, wanted) -> {
            String actual = config.get(name) == null ? "not set" : config.get(name).value();
            if (!wanted.equals(actual) && !isOfMoreVoters(name, wanted, actual)) {
                found.add(topic + ": " + name + " is " + actual + ", expected " + wanted);
            }
        });
    }

    private static boolean isOfMoreVoters(String setting, String wanted, String actual) {
        return setting.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG) && actual.matches("[0-9]{1,9}")
                && Integer.parseInt(actual) > Integer.parseInt(wanted);
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
