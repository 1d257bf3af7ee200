package dev.holdfast.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.broker.FeatureLevels;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.retention.RetentionBook;
import dev.holdfast.node.Processes;
import dev.holdfast.node.retention.RetentionProbe;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three node processes on one cluster, used by all tests in this order because starting them takes a while. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class EmbeddedBrokerIT {
    private static final String TOPIC = TopicCatalogue.NODE_HEARTBEATS.name();
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path root;
    private static ThreeNodes nodes;
    private static Admin admin;
    private static int marks;

    @BeforeAll
    static void start() throws Exception {
        nodes = new ThreeNodes(root);
        nodes.startAll();
        Map<String, Object> settings = new ClientSettings(nodes.bootstrap(), "test").admin("admin");
        // No lease depends on this client: it may wait for an election.
        settings.remove(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG);
        settings.remove(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG);
        admin = Admin.create(settings);
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    @Test
    @Order(1)
    void everyTopicIsMadeOnceAndFoundAsWantedAfterwards() throws Exception {
        assertThat(new TopicSetup(admin, 3).prepare(PATIENCE)).isEmpty();
        assertThat(new TopicSetup(admin, 3).prepare(PATIENCE)).isEmpty();
    }

    @Test
    @Order(2)
    void everyRecordIsFlushedAndKeptByTwoInKafkasOwnTopicsToo() throws Exception {
        awaitMetadata();
        for (String topic : List.of("__consumer_offsets", "__transaction_state", TOPIC)) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
            assertThat(config.get("flush.messages").value()).as(topic).isEqualTo("1");
            assertThat(config.get("min.insync.replicas").value()).as(topic).isEqualTo("2");
            assertThat(config.get("unclean.leader.election.enable").value()).as(topic).isEqualTo("false");
            assertThat(nodes.partition(admin, topic).replicas()).as(topic).hasSize(3);
        }
    }

    @Test
    @Order(3)
    void aTopicThatNobodyMadeIsNotMadeByUsingIt() {
        Map<String, Object> settings = new ClientSettings(nodes.bootstrap(), "test").producer("stray", Duration.ofSeconds(3));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings)) {
            assertThat(producer.send(new ProducerRecord<>("stray", new byte[1])))
                    .failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
        }
    }

    @Test
    @Order(3)
    void recordsGrowOldByLogTimeWhateverTheirDatesAndTheClocksSay() throws Exception {
        TopicPartition journal = new TopicPartition(TopicCatalogue.AUDIT_JOURNAL.name(), 0);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, journal.topic());
        set(resource, "retention.ms", String.valueOf(Duration.ofDays(10).toMillis()));
        awaitMetadata();
        RetentionProbe retention = new RetentionProbe(admin);

        long old = send(journal, Instant.now().plus(Duration.ofDays(800)));
        retention.look(Duration.ZERO);
        awaitMetadata();
        assertThat(retention(resource)).isEqualTo("-1");
        assertThat(period(TOPIC)).as("of a new cluster").isEqualTo(TopicCatalogue.NODE_HEARTBEATS.keptFor());
        long young = send(journal, Instant.EPOCH);
        retention.look(Duration.ofDays(9));
        assertThat(first(journal)).isEqualTo(old);
        retention.look(Duration.ofDays(10));
        assertThat(first(journal)).isEqualTo(young);
        assertThat(period(journal.topic())).isEqualTo(Duration.ofDays(10));

        admin.incrementalAlterConfigs(Map.of(resource, List.of(
                new AlterConfigOp(new ConfigEntry("retention.ms", null), AlterConfigOp.OpType.DELETE)))).all().get();
        awaitMetadata();
        assertThat(retention(resource)).isEqualTo("-1");
        retention.look(Duration.ofDays(10));
        assertThat(period(journal.topic())).as("without a setting").isEqualTo(Duration.ofDays(10));
    }

    @Test
    @Order(4)
    void whatAPersonHadKeptForEverInAnOlderReleaseStaysSo() throws Exception {
        set(new ConfigResource(ConfigResource.Type.TOPIC, TopicCatalogue.CLUSTER_STATE.name()), "min.compaction.lag.ms", "3600000");
        awaitMetadata();
        admin.deleteConsumerGroups(List.of("holdfast-retention")).all().get();

        new RetentionProbe(admin).look(Duration.ofDays(10));

        assertThat(period(TOPIC)).isNull();
        assertThat(period(TopicCatalogue.GUEST_COMMANDS.name())).isEqualTo(TopicCatalogue.GUEST_COMMANDS.keptFor());
    }

    @Test
    @Order(3)
    void theTopicOfACoordinatorGetsSmallSegmentsUnlessAPersonChoseTheirSize() throws Exception {
        ConfigResource groups = new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets");
        ConfigResource transactions = new ConfigResource(ConfigResource.Type.TOPIC, "__transaction_state");
        set(groups, "segment.bytes", CoordinatorTopics.EARLIER_SEGMENT_BYTES);
        set(transactions, "segment.bytes", "5000000");
        awaitMetadata();

        CoordinatorTopics.keepShort(admin);

        awaitMetadata();
        Map<ConfigResource, Config> found = admin.describeConfigs(List.of(groups, transactions)).all().get();
        assertThat(found.get(groups).get("segment.bytes").value()).isEqualTo(CoordinatorTopics.SEGMENT_BYTES);
        assertThat(found.get(transactions).get("segment.bytes").value()).isEqualTo("5000000");
        assertThat(found.values()).map(config -> config.get("min.cleanable.dirty.ratio").value()).containsOnly(CoordinatorTopics.DIRTY_RATIO);
    }

    private static void set(ConfigResource resource, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(resource, List.of(
                new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    /**
     * Waits until every broker knows all changes so far, since any of them may be asked about a topic. They learn in order, so
     * a harmless setting that each can be asked for serves as a mark.
     */
    private static void awaitMetadata() throws Exception {
        String name = "log.cleaner.backoff.ms";
        marks++;
        String mark = String.valueOf(Duration.ofSeconds(15).toMillis() + marks);
        set(new ConfigResource(ConfigResource.Type.BROKER, ""), name, mark);
        for (String id : List.of("1", "2", "3")) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, id);
            Processes.await("broker " + id + " knows all changes", () -> admin.describeConfigs(List.of(broker)).all()
                    .toCompletionStage().toCompletableFuture().join().get(broker).get(name).value().equals(mark));
        }
    }

    private static String retention(ConfigResource topic) throws Exception {
        return admin.describeConfigs(List.of(topic)).all().get().get(topic).get("retention.ms").value();
    }

    private static Duration period(String topic) throws Exception {
        return new RetentionBook(admin).kept().get(topic).period();
    }

    @Test
    @Order(3)
    void aClusterThatAnOlderReleaseMadeGetsTheFeaturesOfThisOne() throws Exception {
        String feature = "eligible.leader.replicas.version";
        admin.updateFeatures(
                Map.of(feature, new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE)),
                new UpdateFeaturesOptions()).all().get();
        awaitLevel(feature, 0);

        assertThat(FeatureLevels.raise(admin)).containsExactly(Map.entry(feature, (short) 1));
        awaitLevel(feature, 1);
        assertThat(FeatureLevels.raise(admin)).isEmpty();
    }

    /** A broker learns of a change a moment after the controller made it, and any of them may be asked. */
    private static void awaitLevel(String feature, int level) {
        for (int broker = 1; broker <= 3; broker++) {
            DescribeFeaturesOptions asked = new DescribeFeaturesOptions().nodeId(broker);
            Processes.await(feature + " is " + level + " on broker " + broker, () -> {
                FinalizedVersionRange found = admin.describeFeatures(asked).featureMetadata().toCompletionStage()
                        .toCompletableFuture().join().finalizedFeatures().get(feature);
                return (found == null ? 0 : found.maxVersionLevel()) == level;
            });
        }
    }

    private static long first(TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition).get().offset();
    }

    @Test
    @Order(4)
    void aKilledLeaderLosesNothingAndRejoinsOnItsExistingData() throws Exception {
        nodes.lead(admin, TOPIC, "b");
        RecordMetadata before = send();
        nodes.kill("b");
        nodes.await(admin, TOPIC, partition -> partition.leader() != null && partition.leader().id() != 2);
        RecordMetadata after = send();
        nodes.start("b");

        nodes.awaitFullIsr(admin, TOPIC);
        assertThat(after.offset()).isGreaterThan(before.offset());
    }

    /** After a power cut the coordinator may lead before the other topics have leaders. One replica makes that moment last. */
    @Test
    @Order(4)
    void aTransactionThatEndsWhileItsTopicHasNoLeaderIsEndedThereLater() throws Exception {
        String topic = "only-on-b";
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(2))).configs(Map.of("min.insync.replicas", "1")))).all().get();
        TransactionTopics topics = new TransactionTopics(nodes.bootstrap(), admin);
        try (KafkaProducer<byte[], byte[]> aborting = topics.producer("aborting", PATIENCE);
                KafkaProducer<byte[], byte[]> committing = topics.producer("committing", PATIENCE);
                ExecutorService ending = Executors.newCachedThreadPool()) {
            aborting.beginTransaction();
            aborting.send(TransactionTopics.record(topic, "aborted")).get();
            committing.beginTransaction();
            committing.send(TransactionTopics.record(topic, "committed")).get();
            nodes.kill("b");
            try {
                nodes.await(admin, topic, partition -> partition.leader() == null);
                // Not waited for: a request that the client repeats is answered only when b is back.
                ending.execute(aborting::abortTransaction);
                ending.execute(committing::commitTransaction);
                topics.awaitDecided("aborting");
                topics.awaitDecided("committing");
            } finally {
                nodes.start("b");
                nodes.awaitFullIsr(admin, TOPIC);
            }
        }

        assertThat(topics.committed(topic)).containsExactly("committed");
    }

    @Test
    @Order(5)
    void aSilencedLeaderIsReplacedAndRejoinsOnceHealed() throws Exception {
        nodes.lead(admin, TOPIC, "c");
        nodes.links.silence("c");
        nodes.await(admin, TOPIC, partition -> partition.leader() != null && partition.leader().id() != 3);
        nodes.links.healAll();
        // Until it has caught up, c says that it never left.
        awaitMetadata();

        nodes.awaitFullIsr(admin, TOPIC);
    }

    /** A race with the end of Kafka's own session, which a busy machine can lose. */
    @Test
    @Order(5)
    @Tag("release")
    void theSuccessorOfASilencedControllerFencesItsBrokerWhichRejoinsOnceHealed() throws Exception {
        new TopicSetup(admin, 3).prepare(PATIENCE);
        awaitMetadata();
        nodes.awaitFullIsr(admin, TOPIC);
        String controller = nodes.controller(admin);
        int id = new NodeConfig(nodes.config, controller).id();
        nodes.lead(admin, TOPIC, controller);
        List<String> before = fencings();

        nodes.links.silence(controller);
        nodes.await(admin, TOPIC, partition -> partition.leader() != null && partition.leader().id() != id);
        nodes.links.healAll();
        awaitMetadata();
        nodes.awaitFullIsr(admin, TOPIC);

        assertThat(fencings()).filteredOn(line -> !before.contains(line)).singleElement().asString().contains("broker " + id);
    }

    private static List<String> fencings() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes.config.nodes()) {
            lines.addAll(Files.readAllLines(nodes.folder.node(node).logs().resolve("node.log")));
        }
        return lines.stream().filter(line -> line.endsWith("has been silent since it was the controller")).toList();
    }

    @Test
    @Order(6)
    void aNodeStopsInAnOrderlyWayWhenAsked() throws Exception {
        Process process = nodes.running.get("a");
        process.destroy();

        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(nodes.processes.output("a")).content().endsWith("node a stopped\n");
        nodes.start("a");
        nodes.awaitFullIsr(admin, TOPIC);
    }

    @Test
    @Order(7)
    void aNodeOnAnotherNodesStorageEndsWithOneClearLine() throws Exception {
        nodes.kill("a");
        Path kafka = nodes.folder.node("a").kafka();
        Files.move(kafka, kafka.resolveSibling("aside"));
        Files.createDirectory(kafka);
        nodes.start("a");

        assertThat(nodes.running.get("a").waitFor()).isEqualTo(1);
        assertThat(nodes.processes.output("a")).content().contains("node cannot start: ").hasLineCount(1);
    }

    private static RecordMetadata send() throws Exception {
        return send(new ProducerRecord<>(TOPIC, new byte[10]));
    }

    private static long send(TopicPartition partition, Instant date) throws Exception {
        return send(new ProducerRecord<>(partition.topic(), 0, date.toEpochMilli(), null, new byte[10])).offset();
    }

    private static RecordMetadata send(ProducerRecord<byte[], byte[]> record) throws Exception {
        Map<String, Object> settings = new ClientSettings(nodes.bootstrap(), "test").producer("it", Duration.ofSeconds(30));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings)) {
            return producer.send(record).get();
        }
    }
}
