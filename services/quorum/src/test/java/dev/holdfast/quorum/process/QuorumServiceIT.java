package dev.holdfast.quorum.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.holdfast.audit.check.Audit;
import dev.holdfast.audit.check.AuditResult;
import dev.holdfast.audit.check.Bounds;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.DecisionGroup;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three quorum services in processes of their own on three real brokers, with nodes that beat. {@code
 * -Dholdfast.long=true} kills more of them, and measures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class QuorumServiceIT {

    private static final Duration LONGEST = Duration.ofMinutes(5);

    private static final String CHANGELOG = DecisionGroup.APPLICATION + "-state-changelog";
    private static final Duration WATCHED = Duration.ofSeconds(30);
    private static final boolean LONG = Boolean.getBoolean("holdfast.long");
    private static final int QUESTIONS = LONG ? 60 : 20;
    private static final int KILLS = LONG ? 100 : 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    private final Codecs codecs = Codecs.derivingIds();
    private final Map<String, TestProcess> services = new LinkedHashMap<>();
    private final List<BeatingNode> beating = new ArrayList<>();
    private int incarnation;
    private ThreeBrokers brokers;
    private ClientSettings clients;
    private KafkaProducer<byte[], byte[]> producer;
    private RecordEncoder encoder;

    @BeforeAll
    void aClusterBeats() throws Exception {
        brokers = new ThreeBrokers(folder);
        clients = new ClientSettings(brokers.bootstrap(), "test");
        producer = new KafkaProducer<>(patient(clients.producer("test", LONGEST)));
        encoder = new RecordEncoder(codecs, new Source("test", "test", "cli"), InstantSource.system());
        send(TopicCatalogue.CLUSTER_SETTINGS, "cluster", new ClusterSettings(
                1, "test", brokers.logId(), List.of("a", "b", "c"), Timing.FAST, ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS, "test", "test"));
        for (String node : List.of("a", "b", "c")) {
            startService(node);
        }
        startBeating();
        awaitActive();
    }

    @AfterAll
    void stop() {
        stopBeating();
        services.values().forEach(TestProcess::close);
        producer.close();
        brokers.close();
    }

    @Test
    void theJournalStaysWholeWhenTheDecisionMakerIsKilledAgainAndAgain() throws Exception {
        for (int kill = 1; kill <= KILLS; kill++) {
            answerOf("no-such-guest");
            String victim = awaitActive();
            long before = journalEnd();
            services.get(victim).kill();
            await("the journal to grow after kill " + kill, () -> journalEnd() > before + 5);
            startService(victim);
            answerOf("no-such-guest");
            awaitStandbys();
        }
        checkJournal();
    }

    /** As a broker would serve it that was cut off; {@code DeposedLeaderIT} has such a broker. */
    @Test
    void nothingIsDecidedFromAStateThatIsOlderThanThePositions() throws Exception {
        List<ProducerRecord<byte[], byte[]>> heads = pauseAndReadHeads();
        try {
            expectRefusal("a", heads.getFirst());
            producer.send(heads.getLast()).get();
            answerOf("no-such-guest");
        } finally {
            services.values().forEach(service -> service.ask("resume"));
        }
        awaitStandbys();
        checkJournal();
    }

    /** The manual's remedy. Last, because the journal does not replay afterwards. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aStateThatHasLostItsEndIsAcceptedOnceTheGroupIsDeleted() throws Exception {
        expectRefusal("b", pauseAndReadHeads().getFirst());
        services.values().forEach(service -> service.ask("resume"));
        int decisions = values(TopicCatalogue.CLUSTER_EVENTS).size();

        try (Admin admin = Admin.create(patient(clients.admin("test")))) {
            await("an empty group", () -> isDeleted(admin, DecisionGroup.APPLICATION));
        }

        answerOf("no-such-guest");
        await("a freeze", () -> bodies(TopicCatalogue.CLUSTER_EVENTS, Decision.class).stream()
                .skip(decisions)
                .anyMatch(decision -> decision.event() instanceof ClusterEvent.ClusterFrozen));
    }

    /** Resumes that node alone on a state with an old head. It must not have refused one before. */
    private void expectRefusal(String node, ProducerRecord<byte[], byte[]> oldHead) throws Exception {
        int entries = values(TopicCatalogue.AUDIT_JOURNAL).size();
        producer.send(oldHead).get();
        services.get(node).ask("resume");
        await("a refusal or a new entry", () -> values(TopicCatalogue.AUDIT_JOURNAL).size() > entries
                || contentOf(folder.resolve("quorum-" + node + ".log").toFile()).contains("the restored state is out of date"));
        assertThat(values(TopicCatalogue.AUDIT_JOURNAL).size()).isEqualTo(entries);
    }

    @Test
    void everyQuestionIsAnsweredOnceAndQuickly() throws Exception {
        answerOf("no-such-guest");
        List<Duration> answers = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(patient(clients.reader("answers")))) {
            TopicReader reader = atEnd(consumer, TopicCatalogue.CLUSTER_EVENTS);
            for (int i = 0; i < QUESTIONS; i++) {
                answers.add(answerOf("no-such-guest", UUID.randomUUID().toString(), reader));
                Thread.sleep(50);
            }
        }
        Collections.sort(answers);
        System.out.printf("decision latency over %d commands: p50 %d ms, p99 %d ms, max %d ms%n", QUESTIONS,
                answers.get(QUESTIONS / 2).toMillis(), answers.get(QUESTIONS * 99 / 100).toMillis(),
                answers.getLast().toMillis());
        if (LONG) {
            watchIdle();
        }
        checkJournal();
    }

    /** Late, because the cluster stays frozen for a while. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void lostPositionsFreezeTheClusterAndExecuteNoCommandAgain() throws Exception {
        answerOf("no-such-guest");
        services.values().forEach(service -> assertThat(service.ask("pause")).isEqualTo("true"));
        try (Admin admin = Admin.create(patient(clients.admin("test")))) {
            // A member that could not say good-bye in time counts until its session ends.
            await("an empty group", () -> isDeleted(admin, DecisionGroup.APPLICATION));
        }
        services.values().forEach(service -> service.ask("resume"));

        await("a freeze", () -> bodies(TopicCatalogue.CLUSTER_EVENTS, Decision.class).stream()
                .anyMatch(decision -> decision.event() instanceof ClusterEvent.ClusterFrozen frozen
                        && frozen.reason().contains("continues at offset 0")));
        answerOf("no-such-guest");
        assertThat(bodies(TopicCatalogue.AUDIT_JOURNAL, JournalInput.class))
                .extracting(JournalInput::at)
                .filteredOn(at -> at.topic().equals(TopicCatalogue.OPERATOR_COMMANDS.name()))
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(new Replay(codecs).run(values(TopicCatalogue.AUDIT_JOURNAL).iterator()).isSound()).isTrue();
    }

    /** With Kafka's own time limits: ours are made for leases, and none depends on the clients of the test. */
    private static Map<String, Object> patient(Map<String, Object> settings) {
        settings.remove(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG);
        settings.remove(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG);
        settings.remove(ProducerConfig.MAX_BLOCK_MS_CONFIG);
        return settings;
    }

    private static boolean isDeleted(Admin admin, String group) {
        try {
            admin.deleteStreamsGroups(List.of(group)).all().get();
            return true;
        } catch (ExecutionException refused) {
            assertThat(refused).hasCauseInstanceOf(GroupNotEmptyException.class);
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Prints what beats alone cost. */
    private void watchIdle() throws Exception {
        Map<String, TestProcess> watched = new LinkedHashMap<>(services);
        for (int i = 0; i < 3; i++) {
            watched.put("broker " + (i + 1), brokers.processes().get(i));
        }
        Map<String, Duration> before = new LinkedHashMap<>();
        watched.forEach((name, process) -> before.put(name, process.cpu()));
        long offsetsBefore = end(TopicCatalogue.AUDIT_JOURNAL);
        int entriesBefore = values(TopicCatalogue.AUDIT_JOURNAL).size();
        Thread.sleep(WATCHED);
        long offsets = end(TopicCatalogue.AUDIT_JOURNAL) - offsetsBefore;
        int entries = values(TopicCatalogue.AUDIT_JOURNAL).size() - entriesBefore;
        System.out.printf("idle for %d s: %d journal entries in %d transactions, active on %s%n", WATCHED.toSeconds(),
                entries, offsets - entries, active());
        watched.forEach((name, process) -> System.out.printf("  %s: %.1f %% of a core%n", name,
                100.0 * process.cpu().minus(before.get(name)).toMillis() / WATCHED.toMillis()));
    }

    /** Beats stop, so that the journal can be compared with all that was sent. */
    private void checkJournal() {
        stopBeating();
        // A beat that its sender gave up may still be committed, and move the end.
        await("everything to be consumed", () -> journalledBeats() == end(TopicCatalogue.NODE_HEARTBEATS));

        ReplayResult result = new Replay(codecs).run(values(TopicCatalogue.AUDIT_JOURNAL).iterator());

        System.out.println(result);
        assertThat(result.faults()).isEmpty();
        assertThat(result.firstMismatch()).isEmpty();
        AuditResult audit = new Audit(codecs, new Bounds(null, bodies(TopicCatalogue.CLUSTER_STATE, JournalHead.class).getLast()),
                List.of()).run(values(TopicCatalogue.AUDIT_JOURNAL).iterator(), read -> { });
        assertThat(audit.isOk()).as("%s", audit).isTrue();
        List<Decision> decisions = bodies(TopicCatalogue.CLUSTER_EVENTS, Decision.class);
        assertThat(result.decisions()).isEqualTo(decisions.size());
        assertThat(decisions).noneMatch(decision -> decision.event() instanceof ClusterEvent.ClusterFrozen);
        startBeating();
    }

    private void startBeating() {
        incarnation++;
        for (String node : List.of("a", "b", "c")) {
            beating.add(new BeatingNode(node, incarnation, brokers.bootstrap(), brokers.logId(), codecs));
        }
    }

    private void stopBeating() {
        beating.forEach(BeatingNode::close);
        beating.clear();
    }

    @Test
    void theTaskCanBeTakenToANodeOnPurpose() {
        for (String wanted : LONG ? List.of("b", "c", "a") : List.of("a".equals(active()) ? "b" : "a")) {
            List<String> others = services.keySet().stream().filter(node -> !node.equals(wanted)).toList();
            others.forEach(node -> assertThat(services.get(node).ask("pause")).isEqualTo("true"));
            await("the task on " + wanted, () -> wanted.equals(active()));
            others.forEach(node -> services.get(node).ask("resume"));
            awaitStandbys();
            assertThat(awaitActive()).isEqualTo(wanted);
        }
    }

    private void startService(String node) {
        services.put(node, new TestProcess(QuorumMain.class, folder.resolve("quorum-" + node + ".log"),
                List.of("-Xmx96m"), brokers.bootstrap(), node, folder.resolve("streams-" + node).toString()));
    }

    private void awaitStandbys() {
        await("one that decides and two that stand by", () -> active() != null && services.values().stream()
                .allMatch(service -> service.ask("status").contains("phase=RUNNING")
                        && service.ask("status").contains("caughtUp=true")));
    }

    /** No node holds the task while a busy one joins the group again. */
    private String awaitActive() {
        AtomicReference<String> found = new AtomicReference<>();
        await("a decision maker", () -> {
            found.set(active());
            return found.get() != null;
        });
        return found.get();
    }

    /** The node that holds the task; null if none says so. */
    private String active() {
        return services.entrySet().stream()
                .filter(service -> service.getValue().isAlive())
                .filter(service -> service.getValue().ask("status").contains("active=true"))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /** Asks something that is refused, and waits for the refusal; the time from sending to reading it. */
    private Duration answerOf(String guest) throws Exception {
        String id = UUID.randomUUID().toString();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(patient(clients.reader("answers")))) {
            return answerOf(guest, id, atEnd(consumer, TopicCatalogue.CLUSTER_EVENTS));
        }
    }

    private TopicReader atEnd(KafkaConsumer<byte[], byte[]> consumer, Topic topic) {
        TopicPartition partition = new TopicPartition(topic.name(), 0);
        consumer.assign(List.of(partition));
        consumer.seekToEnd(List.of(partition));
        consumer.position(partition);
        return new TopicReader(consumer, new RecordDecoder(codecs));
    }

    private Duration answerOf(String guest, String id, TopicReader reader) throws Exception {
        long begun = System.nanoTime();
        send(TopicCatalogue.OPERATOR_COMMANDS, guest, new OperatorCommand(
                id, "test", "test", Instant.now(), new OperatorCommand.RequestStart(guest)));
        while (true) {
            for (Received received : reader.poll(Duration.ofMillis(200))) {
                if (received instanceof Received.Message message && message.body() instanceof Decision decision
                        && decision.event() instanceof ClusterEvent.CommandAnswered answered
                        && answered.commandId().equals(id)) {
                    return Duration.ofNanos(System.nanoTime() - begun);
                }
            }
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).as("waiting for an answer").isLessThan(LONGEST);
        }
    }

    private void send(Topic topic, String key, Record body) throws Exception {
        producer.send(encoder.record(topic, key, body)).get();
    }

    private long journalEnd() {
        return end(TopicCatalogue.AUDIT_JOURNAL);
    }

    private long end(Topic topic) {
        return end(new TopicPartition(topic.name(), 0));
    }

    private long end(TopicPartition partition) {
        try (Admin admin = Admin.create(patient(clients.admin("test")))) {
            return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition).get().offset();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private long journalledBeats() {
        return bodies(TopicCatalogue.AUDIT_JOURNAL, JournalInput.class).stream()
                .filter(entry -> entry.at().topic().equals(TopicCatalogue.NODE_HEARTBEATS.name()))
                .count();
    }

    /** Each head of the journal that the changelog has, ready to be written again. */
    private List<ProducerRecord<byte[], byte[]>> pauseAndReadHeads() throws Exception {
        // Two commits, so that there are two heads.
        answerOf("no-such-guest");
        answerOf("no-such-guest");
        services.values().forEach(service -> assertThat(service.ask("pause")).isEqualTo("true"));
        // The last transaction becomes readable a moment after its commit has returned.
        await("the last commit", () -> isStable(CHANGELOG) && isStable(TopicCatalogue.AUDIT_JOURNAL.name()));
        return read(CHANGELOG, record -> new ProducerRecord<>(CHANGELOG, record.key(), record.value())).stream()
                .filter(record -> StateKey.JOURNAL.equals(new String(record.key(), StandardCharsets.UTF_8)))
                .toList();
    }

    /** Whether no transaction is open on the topic. */
    private boolean isStable(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(patient(clients.reader("stable")))) {
            return consumer.endOffsets(List.of(partition)).get(partition) == end(partition);
        }
    }

    private List<byte[]> values(Topic topic) {
        return read(topic.name(), record -> record.value());
    }

    private <T> List<T> bodies(Topic topic, Class<T> kind) {
        RecordDecoder decoder = new RecordDecoder(codecs);
        return read(topic.name(), decoder::decode).stream()
                .filter(Received.Message.class::isInstance)
                .map(received -> ((Received.Message) received).body())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Everything committed on the topic. */
    private <T> List<T> read(String topic, Function<ConsumerRecord<byte[], byte[]>, T> each) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(patient(clients.reader("read")))) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<T> read = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> read.add(each.apply(record)));
            }
            return read;
        }
    }

    private static void await(String what, BooleanSupplier reached) {
        long deadline = System.nanoTime() + LONGEST.toNanos();
        while (!reached.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waiting for " + what).isLessThan(deadline);
            try {
                Thread.sleep(100);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
