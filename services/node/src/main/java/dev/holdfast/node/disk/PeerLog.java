package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.heartbeat.incarnation.ClusterLog;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.node.agent.BrokerClients;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The log as the other nodes serve it, while this one's own broker does not. */
final class PeerLog {

    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration ANSWER = Duration.ofSeconds(15);

    private final NodeConfig config;
    private final SchemaCatalogue schemas = SchemaCatalogue.load();
    private final SchemaIds ids = SchemaIds.awaited(schemas);
    private final Codecs codecs = new Codecs(ids);
    private final KafkaClients clients;
    private final ClusterLog log;
    private boolean isThatOfTheCluster;

    /** As recovery, which may ask things of the cluster for its node. */
    PeerLog(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.clients = new BrokerClients(config, folder, ServiceName.RECOVERY);
        this.log = new ClusterLog(clients, new RecordDecoder(codecs));
    }

    /**
     * This node as it was decided about last.
     *
     * @throws KafkaException if the log does not answer
     */
    NodeState node() {
        learn();
        return log.node(config.node()).orElseGet(() -> NodeState.absent(config.node()));
    }

    /**
     * Whether it lacks a beat of this node that it once took; null for none.
     *
     * @throws KafkaException if the log does not answer
     */
    boolean lacks(KnownBeat beat) {
        return beat != null && log.lacks(config.node(), beat);
    }

    private void learn() {
        if (!ids.areKnown()) {
            log.schemasInForce(schemas).ifPresent(ids::learn);
        }
        if (!ids.areKnown()) {
            throw new TimeoutException("the log does not say yet which schemas are in force");
        }
        if (!isThatOfTheCluster) {
            String cluster = log.settings().map(ClusterSettings::clusterId).orElse("none yet");
            if (!cluster.equals(config.cluster().clusterId())) {
                throw new KafkaException("the log belongs to another cluster: " + cluster);
            }
            isThatOfTheCluster = true;
        }
    }

    /**
     * Asks something of the cluster in this node's name.
     *
     * @throws KafkaException if the log does not take it, or nobody answers
     */
    CommandAnswered ask(OperatorCommand.Request request, String why) throws InterruptedException {
        String id = UUID.randomUUID().toString();
        OperatorCommand command =
                new OperatorCommand(id, "node " + config.node(), why, InstantSource.system().instant(), request);
        RecordEncoder encoder =
                new RecordEncoder(codecs, new Source(config.cluster().name(), config.node(), "node"), InstantSource.system());
        try (Consumer<byte[], byte[]> events = clients.reader("answers");
                Producer<byte[], byte[]> commands = clients.reports("commands")) {
            events.assign(List.of(EVENTS));
            events.seekToEnd(List.of(EVENTS));
            events.position(EVENTS);
            commands.send(encoder.record(TopicCatalogue.OPERATOR_COMMANDS, request.target(), command)).get();
            return await(id, new TopicReader(events, new RecordDecoder(codecs)));
        } catch (ExecutionException notWritten) {
            throw new KafkaException("the command was not written: " + notWritten.getCause().getMessage(), notWritten);
        }
    }

    private static CommandAnswered await(String id, TopicReader events) {
        long deadline = System.nanoTime() + ANSWER.toNanos();
        while (System.nanoTime() < deadline) {
            for (Received received : events.poll(POLL)) {
                if (received instanceof Received.Message message
                        && message.body() instanceof Decision decision
                        && decision.event() instanceof CommandAnswered answered
                        && answered.commandId().equals(id)) {
                    return answered;
                }
            }
        }
        throw new TimeoutException("no answer within " + ANSWER.toSeconds() + " s: there is no decision maker");
    }
}
