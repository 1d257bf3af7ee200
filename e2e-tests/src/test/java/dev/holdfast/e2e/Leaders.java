package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.lab.roles.TopicLeaders;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Who leads the partitions of a cluster, and who is its controller. */
final class Leaders {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Longer than the others' patience with a controller, shorter than that of its node's guard. */
    private static final Duration FROZEN = Duration.ofMillis(1_800);
    /** Before it is frozen once more. */
    private static final Duration FED_AGAIN = Duration.ofSeconds(2);
    private static final int MOST_ELECTIONS = 30;

    private final TestCluster cluster;
    private final ClusterConfig config;
    private final Admin admin;
    private final TopicLeaders topics;

    Leaders(TestCluster cluster) {
        this.cluster = cluster;
        this.config = cluster.machines().config();
        this.admin = cluster.access().admin();
        this.topics = new TopicLeaders(admin, config);
    }

    /** Gives each topic another leader than the one before, Kafka's own topics included. */
    void scatter() throws ExecutionException, InterruptedException {
        List<Integer> order = new ArrayList<>(config.voters().stream().map(config::idOf).toList());
        Map<TopicPartition, Optional<NewPartitionReassignment>> leaders = new HashMap<>();
        for (TopicDescription topic : topics.all()) {
            order.addLast(order.removeFirst());
            leaders.put(new TopicPartition(topic.name(), 0), Optional.of(new NewPartitionReassignment(List.copyOf(order))));
        }
        admin.alterPartitionReassignments(leaders).all().get();
        admin.electLeaders(ElectionType.PREFERRED, leaders.keySet()).partitions().get();
    }

    /** Makes that node the controller and the leader of everything. */
    void gatherOn(String node) throws ExecutionException, InterruptedException {
        do {
            makeController(node);
        } while (!awaitTogether().equals(node));
        cluster.awaitCalm();
    }

    /** Waits until every topic has that many copies in sync. */
    void awaitCopies(int number) {
        await(number + " copies of every topic", PATIENCE.multipliedBy(2), () -> Optional.of(topics.all())
                .filter(all -> all.stream().allMatch(topic -> topic.partitions().getFirst().isr().size() == number)));
    }

    /** For each topic how many copies acknowledge a record. */
    List<String> leastInSync() throws ExecutionException, InterruptedException {
        return admin.describeConfigs(topics.all().stream().map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name())).toList())
                .all().get().values().stream()
                .map(settings -> settings.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).value())
                .toList();
    }

    /** Waits until the controller leads everything, and all replicas are in sync. */
    String awaitTogether() {
        return await("one node leads everything", PATIENCE, topics::leaderOfAll);
    }

    /** Has the nodes elect controllers until it is that one, by freezing the present one for less than its guard bears. */
    private void makeController(String node) throws InterruptedException, ExecutionException {
        for (int election = 1; !topics.controller().equals(Optional.of(node)); election++) {
            assertThat(election).as("elections of a controller, none of which " + node + " has won").isLessThan(MOST_ELECTIONS);
            String present = awaitController();
            NodeProcess frozen = cluster.processes().node(present).process(Role.NODE);
            // The voter with the longer fetch timeout would win every time, unless both have given the controller up when they meet.
            List<NodeProcess> rivals = config.voters().stream()
                    .filter(voter -> !voter.equals(present) && config.idOf(voter) > config.idOf(node))
                    .map(voter -> cluster.processes().node(voter).process(Role.NODE))
                    .toList();
            cluster.signal(frozen, "STOP");
            rivals.forEach(rival -> cluster.signal(rival, "STOP"));
            Thread.sleep(FROZEN.dividedBy(2));
            rivals.forEach(rival -> cluster.signal(rival, "CONT"));
            Thread.sleep(FROZEN.dividedBy(2));
            cluster.signal(frozen, "CONT");
            Thread.sleep(FED_AGAIN);
        }
    }

    /** Freezes the services of that node for long enough that the others elect another controller. */
    void stall(String node) throws InterruptedException {
        NodeProcess frozen = cluster.processes().node(node).process(Role.NODE);
        cluster.signal(frozen, "STOP");
        Thread.sleep(FROZEN);
        cluster.signal(frozen, "CONT");
    }

    String awaitController() {
        return await("there is a controller", PATIENCE, topics::controller);
    }

    private interface Question<T> {
        Optional<T> ask() throws ExecutionException;
    }

    /** Asks the brokers until they have an answer. */
    private <T> T await(String what, Duration within, Question<T> question) {
        AtomicReference<T> answer = new AtomicReference<>();
        cluster.await(what, within, () -> {
            try {
                question.ask().ifPresent(answer::set);
                return answer.get() != null;
            } catch (ExecutionException notNow) {
                return false;
            }
        });
        return answer.get();
    }
}
