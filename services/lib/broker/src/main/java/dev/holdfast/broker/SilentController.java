package dev.holdfast.broker;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.ControllerServer;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.BrokerRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the broker of a controller that fell silent, once it has been silent for a broker's session like any other. A new controller
 * gives every broker a whole new session ({@code ClusterControlManager.activate}), so the log would stand still for the election and
 * a session on top.
 *
 * <p>It sends the heartbeat by which a broker asks to be fenced. Kafka treats that as it treats a session that has ended ({@code
 * ReplicationControlManager.handleBrokerFenced}), and a broker that still lives is unfenced by its next heartbeat. If anything fails
 * here, the session ends as it would have.
 */
final class SilentController {

    private static final Logger LOG = LoggerFactory.getLogger(SilentController.class);
    private static final int ANSWERS_WITHIN_MILLIS = 1_500;

    private final ControllerServer controller;
    /** What is left of the session: this voter stood for election after its fetch timeout without a word of the controller. */
    private final Duration rest;

    private SilentController(ControllerServer controller) {
        this.controller = controller;
        this.rest = Duration.ofMillis(controller.config().brokerSessionTimeoutMs()
                - controller.config().quorumConfig().fetchTimeoutMs());
    }

    /** To be called once the broker serves, so that it has no part in a cold start. Ends with the controller. */
    static void watch(int voter, ControllerServer controller) {
        SilentController silent = new SilentController(controller);
        ControllerChangeListener succession = new ControllerChangeListener(
                voter,
                (predecessor, epoch) -> Thread.ofPlatform()
                        .daemon()
                        .name("silent-controller")
                        .start(() -> silent.fenceIfSilent(predecessor, epoch)));
        controller.sharedServer().loader().installPublishers(List.of(succession));
    }

    private void fenceIfSilent(int predecessor, int epoch) {
        try {
            Thread.sleep(rest);
            BrokerRegistration broker =
                    controller.metadataCache().currentImage().cluster().broker(predecessor);
            if (broker != null
                    && !broker.fenced()
                    && !broker.inControlledShutdown()
                    && isSilent(quorum(), predecessor, epoch)) {
                fence(broker);
                LOG.info("broker {} is fenced: it has been silent since it was the controller", predecessor);
            }
        } catch (ExecutionException | TimeoutException notNow) {
            LOG.info("broker {} stays until its session ends: {}", predecessor, notNow.toString());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the quorum is still in that epoch, and the voter has not fetched in it ({@code LeaderState.ReplicaState}). */
    static boolean isSilent(DescribeQuorumResponseData quorum, int voter, int epoch) {
        return quorum.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leaderEpoch() == epoch)
                .flatMap(partition -> partition.currentVoters().stream())
                .anyMatch(state -> state.replicaId() == voter && state.lastFetchTimestamp() < 0);
    }

    private DescribeQuorumResponseData quorum() throws ExecutionException, InterruptedException, TimeoutException {
        RequestContext context =
                OwnRequest.context(ApiKeys.DESCRIBE_QUORUM, "silent-controller", BrokerProperties.CONTROLLER_LISTENER);
        return (DescribeQuorumResponseData) controller
                .raftManager()
                .handleRequest(
                        context,
                        context.header,
                        DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION),
                        Time.SYSTEM.milliseconds())
                .toCompletableFuture()
                .get(ANSWERS_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void fence(BrokerRegistration broker) throws ExecutionException, InterruptedException, TimeoutException {
        ControllerRequestContext context = OwnRequest.toController(ANSWERS_WITHIN_MILLIS);
        BrokerHeartbeatRequestData asking = new BrokerHeartbeatRequestData()
                .setBrokerId(broker.id())
                .setBrokerEpoch(broker.epoch())
                .setWantFence(true);
        controller
                .controller()
                .processBrokerHeartbeat(context, asking)
                .get(ANSWERS_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
    }
}
