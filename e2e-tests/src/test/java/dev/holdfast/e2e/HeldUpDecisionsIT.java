package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large records, open transactions and a thread that hangs: none of them holds up decisions for long. */
@Tag("release")
class HeldUpDecisionsIT {

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** A thread may hang in its commit, 1.5 s after the one before. That costs the wait for its transaction more. */
    private static final Duration LONGEST_HANG = Duration.ofMillis(7_500);

    private static final Duration LONG = Duration.ofSeconds(90);
    private static final String DEBUGGER = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    private static TestCluster cluster;

    @BeforeAll
    static void startNodesThatADebuggerCanReach() throws IOException {
        SharedMachines.end();
        Path data = Files.createDirectories(Path.of("target", "e2e", "held-up-" + System.nanoTime()))
                .toAbsolutePath()
                .resolve("data");
        LocalCluster.create(data, Blueprint.of(3, "default"));
        // Without the archive of classes: Java writes none under a debugger.
        LocalCluster.open(data, List.of(DEBUGGER)).start((_, failure) -> {
            throw failure;
        });
        cluster = TestCluster.onData(data, "none");
        cluster.keepFromOthers();
    }

    @AfterAll
    static void theJournalReplays() {
        try (TestCluster closed = cluster) {
            closed.proveNobodyFencedBut();
            closed.proveSafety();
        }
    }

    @Test
    void aHundredMegabytesOnEachInputTopicEndNoNode() throws Exception {
        List<NodeProcess> before = nodeProcesses();

        for (Topic topic : TopicCatalogue.INPUTS) {
            PackedRecords.awaitRefused(cluster, PackedRecords.send(cluster, topic, "zstd", 100));
        }
        PackedRecords.awaitRefused(cluster, PackedRecords.send(cluster, TopicCatalogue.GUEST_SPECS, "gzip", 50));
        PackedRecords.awaitRefused(cluster, PackedRecords.send(cluster, TopicCatalogue.GUEST_SPECS, "lz4", 10));

        expectAnAnswer();
        assertThat(nodeProcesses())
                .extracting(NodeProcess::pid)
                .isEqualTo(before.stream().map(NodeProcess::pid).toList());
    }

    @Test
    void aCommandBehindAForeignOpenTransactionIsAnswered() throws Exception {
        Producer<byte[], byte[]> foreign = leaveOpen("foreign", TopicCatalogue.OPERATOR_COMMANDS.name());
        try {
            long begun = System.nanoTime();
            expectAnAnswer();
            System.out.printf(
                    "answered behind an open transaction after %d ms%n", (System.nanoTime() - begun) / 1_000_000);
        } finally {
            foreign.close(Duration.ZERO);
        }
    }

    @Test
    void aForeignOpenTransactionOnTheHeartbeatLogIsEnded() throws Exception {
        Producer<byte[], byte[]> foreign = leaveOpen("foreign-beats", TopicCatalogue.NODE_HEARTBEATS.name());
        try {
            cluster.await("the transaction is aborted", Duration.ofSeconds(10), () -> isAborted("foreign-beats"));
        } finally {
            foreign.close(Duration.ZERO);
        }
    }

    /** For Kafka a long timeout is the same as a start that a coordinator with a fast clock has dated. */
    @Test
    void aTransactionOfALostDecisionMakerThatKafkaWouldNotEndHoldsUpNobody() throws Exception {
        try (DecisionPauses decisions = new DecisionPauses(cluster.access())) {
            Producer<byte[], byte[]> lost = leaveOpen("holdfast-quorum-lost-1", TopicCatalogue.AUDIT_JOURNAL.name());
            try {
                expectDecisions(decisions, "a lost transaction", LONGEST_PAUSE);
            } finally {
                lost.close(Duration.ZERO);
            }
        }
    }

    @Test
    void aDecisionMakerWhoseThreadHangsIsReplacedAndItsNodeStandsByAgain() throws Exception {
        expectAnAnswer();
        String node = cluster.machines().config().nodes().stream()
                .filter(HeldUpDecisionsIT::decides)
                .findFirst()
                .orElseThrow();
        VirtualMachine debugged = attach(cluster.processes().node(node).process(NodeProcess.Role.NODE));
        try (DecisionPauses decisions = new DecisionPauses(cluster.access())) {
            cluster.await("the journal is read", LONG, () -> decisions.entries() > 0);
            debugged.allThreads().stream()
                    .filter(thread -> thread.name().equals(node + "-streams-StreamThread-1"))
                    .findFirst()
                    .orElseThrow()
                    .suspend();

            expectDecisions(decisions, "a thread that hangs", LONGEST_HANG);
            cluster.await(
                    node + " stands by",
                    LONG,
                    () -> !decides(node) && quorumOf(node).contains("RUNNING"));
        } finally {
            debugged.dispose();
        }
    }

    private static void expectDecisions(DecisionPauses decisions, String cause, Duration limit)
            throws InterruptedException {
        Thread.sleep(limit.plusSeconds(2));
        Duration pause = decisions.take();
        System.out.printf("%s: decisions paused for %d ms%n", cause, pause.toMillis());
        assertThat(pause).isBetween(Duration.ofMillis(1), limit);
        expectAnAnswer();
    }

    private static void expectAnAnswer() {
        assertThat(cluster.ask(new OperatorCommand.RequestStart("none")).text()).contains("no guest");
    }

    private static Producer<byte[], byte[]> leaveOpen(String id, String topic)
            throws ExecutionException, InterruptedException {
        Producer<byte[], byte[]> producer =
                cluster.access().producer(Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, null, "open".getBytes(StandardCharsets.UTF_8)))
                .get();
        return producer;
    }

    private static boolean isAborted(String id) {
        return cluster.access()
                .admin()
                .describeTransactions(List.of(id))
                .description(id)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .state()
                .toString()
                .equals("CompleteAbort");
    }

    private static List<NodeProcess> nodeProcesses() {
        return cluster.machines().config().nodes().stream()
                .map(node -> cluster.processes().node(node).process(NodeProcess.Role.NODE))
                .toList();
    }

    private static boolean decides(String node) {
        return quorumOf(node).split("\t")[1].equals("true");
    }

    private static String quorumOf(String node) {
        return Compose.answer(cluster.httpOf(node), "/quorum");
    }

    private static VirtualMachine attach(NodeProcess process) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("pid").setValue(String.valueOf(process.pid()));
        return connector.attach(arguments);
    }
}
