package dev.holdfast.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.node.Processes;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All brokers lose their power and one stays away: the other two lead every partition, and have every record that was
 * acknowledged. No transaction is left half done. In all orders of dying and returning; {@code "-Dorder=abc .*"} runs those that die so.
 */
@Tag("long")
class ColdStartOrdersIT {
    private static final String TOPIC = TopicCatalogue.NODE_HEARTBEATS.name();
    private static final String GROUP = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(60);
    /** Longer than a broker's session: the others go on without it, and write what it never sees. */
    private static final Duration NOTICED = Duration.ofMillis(2500);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path root;
    private static ThreeNodes nodes;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        nodes = new ThreeNodes(root);
        nodes.startAll();
        admin = nodes.admin();
        new TopicSetup(admin, 3).prepare(Duration.ofMinutes(2));
        TransactionLoad.createTopics(admin);
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    static Stream<Arguments> orders() {
        String wanted = System.getProperty("order", ".*");
        return Stream.of("abc", "acb", "bac", "bca", "cab", "cba", "at once")
                .flatMap(dying -> Stream.of("ab", "ba", "ac", "ca", "bc", "cb")
                        .filter(back -> (dying + " " + back).matches(wanted))
                        .map(back -> Arguments.of(dying, back)));
    }

    /** The one that dies first lacks records, and the one that dies last stays away. */
    @Test
    void theFirstTwoToDieLeadEverythingAndHaveAllThatWasAcknowledged() throws Exception {
        twoOfThreeLeadEverythingAndHaveAllThatWasAcknowledged("abc", "ab");
    }

    @Tag("release")
    @ParameterizedTest(name = "dying {0}, returning {1}")
    @MethodSource("orders")
    void twoOfThreeLeadEverythingAndHaveAllThatWasAcknowledged(String dying, String returning) throws Exception {
        Acknowledged acknowledged = new Acknowledged(nodes.bootstrap(), TOPIC);
        admin.alterConsumerGroupOffsets(GROUP, Map.of(PARTITION, new OffsetAndMetadata(acknowledged.first()))).all().get();
        TransactionLoad transactions = new TransactionLoad(nodes.bootstrap(), admin);

        die(dying.equals("at once") ? "abc" : dying, !dying.equals("at once"));
        long written = acknowledged.stop();
        transactions.stop();
        long begun = System.nanoTime();
        for (String node : returning.split("")) {
            nodes.start(node);
        }
        boolean led = awaitLeaders();
        double seconds = (System.nanoTime() - begun) / 1e9;
        long lost = led ? acknowledged.missing() : -1;
        boolean offsetKept = led && committed() == acknowledged.first();
        System.out.printf("| %s | %s | %s | %d | %s |%n", dying, returning, led ? "%.1f s".formatted(seconds) : "never",
                written, led ? lost + (offsetKept ? "" : ", and the group's offset") : "-");

        try {
            assertThat(led).as("every partition has a leader").isTrue();
            transactions.assertWhole();
        } finally {
            allBack();
        }
        assertThat(lost).as("records lost of %d", written).isZero();
        assertThat(offsetKept).as("the offset that the group had committed").isTrue();
    }

    /** Of two disks that could lead, one is a copy from before the last start: whatever it lacks is not lost to the others. */
    @Test
    void aDiskOfEarlierLeadsNothing() throws Exception {
        Path disk = nodes.folder.node("b").kafka();
        nodes.kill("b");
        copy(disk, disk.resolveSibling("earlier"));
        nodes.start("b");
        allBack();
        Acknowledged acknowledged = new Acknowledged(nodes.bootstrap(), TOPIC);

        die("abc", false);
        long written = acknowledged.stop();
        Files.move(disk, disk.resolveSibling("newest"));
        Files.move(disk.resolveSibling("earlier"), disk);
        nodes.start("b");
        Thread.sleep(2000);
        nodes.start("c");
        awaitLeaders();
        nodes.start("a");
        allBack();

        assertThat(acknowledged.missing()).as("records lost of %d", written).isZero();
    }

    private static void die(String order, boolean oneByOne) throws InterruptedException {
        Thread.sleep(500);
        for (String node : order.split("")) {
            nodes.running.get(node).destroyForcibly();
            // Without a majority nobody notices anything any more.
            Thread.sleep(oneByOne ? node.equals(order.substring(0, 1)) ? NOTICED.toMillis() : 200 : 0);
        }
        for (String node : order.split("")) {
            nodes.kill(node);
        }
    }

    private static boolean awaitLeaders() throws InterruptedException {
        long end = System.nanoTime() + ANSWERS_WITHIN.toNanos();
        while (System.nanoTime() < end) {
            if (partitions().anyMatch(each -> true) && partitions().allMatch(each -> each.leader() != null && each.isr().size() > 1)) {
                return true;
            }
            Thread.sleep(100);
        }
        partitions().filter(each -> each.leader() == null).limit(1).forEach(System.out::println);
        return false;
    }

    /** Of every topic, Kafka's own included; none while nobody answers. */
    private static Stream<TopicPartitionInfo> partitions() throws InterruptedException {
        try {
            var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            return admin.describeTopics(names).allTopicNames().get().values().stream()
                    .map(TopicDescription::partitions).flatMap(List::stream);
        } catch (ExecutionException | KafkaException noAnswer) {
            return Stream.empty();
        }
    }

    private static long committed() throws Exception {
        return admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().get(PARTITION).offset();
    }

    private static void allBack() throws IOException, InterruptedException {
        for (String node : nodes.config.nodes()) {
            if (!nodes.running.get(node).isAlive()) {
                nodes.start(node);
            }
        }
        Processes.await("all replicas in sync", () -> {
            try {
                return partitions().count() > 0 && partitions().allMatch(each -> each.isr().size() == 3);
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        });
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
