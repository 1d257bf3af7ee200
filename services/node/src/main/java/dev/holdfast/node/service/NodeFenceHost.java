package dev.holdfast.node.service;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.fencing.FenceHost;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects power fencing to the log and to the lease of one incarnation. */
record NodeFenceHost(
        NodeConfig config,
        NodeFolder folder,
        DecisionWatch log,
        Incarnation incarnation,
        WitnessClock witnessClock,
        GuardClient guard,
        Producer<byte[], byte[]> producer,
        RecordEncoder encoder)
        implements FenceHost {

    private static final Logger LOG = LoggerFactory.getLogger(NodeFenceHost.class);

    @Override
    public String node() {
        return config.node();
    }

    @Override
    public boolean holdsLease() {
        // An older guard knows no promises, and is never armed beyond the lease.
        return guard.isArmed(incarnation)
                && switch (guard.promises()) {
                    case Answer.Given<PromiseStatus> given ->
                        given.value().unacknowledged().compareTo(logPatience()) < 0;
                    case Answer.Refused<PromiseStatus> refused -> refused.reason() == Refusal.INVALID;
                };
    }

    @Override
    public Duration clock() {
        return witnessClock.now();
    }

    @Override
    public Optional<ClusterSettings> settings() {
        return log.cluster().map(ClusterView::settings);
    }

    @Override
    public Map<String, NodeState> nodes() {
        return log.nodes();
    }

    @Override
    public void report(String about, Message report) {
        send(encoder.record(TopicCatalogue.FENCE_REPORTS, about, (Record) report));
    }

    /** With access control no service may write commands: a voter does, once it knows who asks. */
    @Override
    public void ask(OperatorCommand command) {
        ProducerRecord<byte[], byte[]> record = encoder.record(
                TopicCatalogue.OPERATOR_COMMANDS, command.request().target(), command);
        if (!config.cluster().secure()) {
            send(record);
            return;
        }
        Outcome outcome = new RequestClient(config.cluster(), folder.secrets().of(ServiceName.RECOVERY)).submit(record);
        if (!(outcome instanceof Outcome.Written)) {
            LOG.warn("Cannot ask for the {}: {}", command.why(), outcome);
        }
    }

    private void send(ProducerRecord<byte[], byte[]> record) {
        producer.send(record, (written, failure) -> {
            if (failure != null) {
                LOG.warn("Cannot write to {}: {}", record.topic(), failure.toString());
            }
        });
    }
}
