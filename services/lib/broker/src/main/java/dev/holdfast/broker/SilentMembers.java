package dev.holdfast.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.messaging.DecisionGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import kafka.server.BrokerServer;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the decision maker's task from a node that fell silent while it coordinated the group. A new coordinator gives every member
 * a whole new session ({@code GroupMetadataManager.onLoaded}), so nothing would be decided for another 1.5 s, though that node has
 * been silent for a session already: its broker was fenced for it.
 *
 * <p>Kafka removes a member that leaves as it removes one whose session has ended. So one that still lives can commit nothing more,
 * and joins again. If anything fails here, the session ends as it would have.
 */
final class SilentMembers {

    private static final Logger LOG = LoggerFactory.getLogger(SilentMembers.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    /** Loading the group takes a moment, and seconds on a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final GroupCoordinator coordinator;

    SilentMembers(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** To be called once the broker serves. Ends with the broker. */
    static void watch(NodeConfig config, BrokerServer broker) {
        SilentMembers members = new SilentMembers(broker.groupCoordinator());
        LostCoordinator watch = new LostCoordinator(
                config.id(),
                silent -> Thread.ofPlatform()
                        .daemon()
                        .name("silent-members")
                        .start(() -> members.remove(
                                config.cluster().nodeOf(silent),
                                () -> broker.metadataCache().isBrokerFenced(silent))));
        broker.sharedServer().loader().installPublishers(List.of(watch));
    }

    /** Removes the members of that node, as soon as the group is loaded, unless the node is back by then. */
    void remove(String node, BooleanSupplier isStillSilent) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        try {
            for (Member member : loadedGroup(deadline).members()) {
                if (DecisionGroup.isMemberOf(node, member.clientId()) && isStillSilent.getAsBoolean()) {
                    LOG.info("node {} is silent, so its quorum service leaves the group: {}", node, leave(member));
                }
            }
        } catch (ExecutionException | TimeoutException notNow) {
            LOG.info(
                    "the quorum service of node {} stays in the group until its session ends: {}",
                    node,
                    notNow.toString());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Removes the members that hold up the decision maker's task, although they are not silent.
     *
     * @return whether there were any
     */
    boolean removeStalled() throws ExecutionException, InterruptedException, TimeoutException {
        List<Member> stalled = inTheWay(describe(LIMIT.toNanos()));
        for (Member member : stalled) {
            LOG.warn(
                    "the heartbeat log moves and nothing is decided, so {} leaves the group: {}",
                    member.clientId(),
                    leave(member));
        }
        return !stalled.isEmpty();
    }

    /** The one that has the task. If none has, those that have not done what the group asked of them. */
    static List<Member> inTheWay(DescribedGroup group) {
        List<Member> holders = group.members().stream()
                .filter(member -> !member.assignment().activeTasks().isEmpty())
                .toList();
        return !holders.isEmpty()
                ? holders
                : group.members().stream()
                        .filter(member -> member.memberEpoch() < group.assignmentEpoch())
                        .toList();
    }

    DescribedGroup describe(long withinNanos) throws ExecutionException, InterruptedException, TimeoutException {
        return coordinator
                .streamsGroupDescribe(
                        context(ApiKeys.STREAMS_GROUP_DESCRIBE), List.of(DecisionGroup.APPLICATION), false)
                .get(withinNanos, TimeUnit.NANOSECONDS)
                .getFirst();
    }

    private DescribedGroup loadedGroup(long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (System.nanoTime() - deadline < 0) {
            DescribedGroup group = describe(deadline - System.nanoTime());
            if (group.errorCode() == Errors.NONE.code()) {
                return group;
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
        throw new TimeoutException("the group was not loaded within " + LIMIT.toMillis() + " ms");
    }

    private String leave(Member member) throws ExecutionException, InterruptedException, TimeoutException {
        StreamsGroupHeartbeatRequestData leaving = new StreamsGroupHeartbeatRequestData()
                .setGroupId(DecisionGroup.APPLICATION)
                .setMemberId(member.memberId())
                .setMemberEpoch(StreamsGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH);
        short error = coordinator
                .streamsGroupHeartbeat(context(ApiKeys.STREAMS_GROUP_HEARTBEAT), leaving)
                .get(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .data()
                .errorCode();
        return error == Errors.NONE.code() ? "done" : Errors.forCode(error).message();
    }

    private static RequestContext context(ApiKeys request) {
        return OwnRequest.context(request, "silent-members", BrokerProperties.BROKER_LISTENER);
    }
}
