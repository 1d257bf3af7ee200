package dev.holdfast.broker;

import dev.holdfast.messaging.DecisionGroup;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a member of the decision maker's group its tasks again when it has missed them. Kafka 4.4 names them only in
 * the answer to the heartbeat that changed them ({@code GroupMetadataManager.streamsGroupHeartbeat}). That answer is
 * lost when the coordinator moves or stalls at that moment. The group then waits for a member that knows of nothing.
 *
 * <p>A member names the tasks that it has in its first heartbeat after any failure. Those are compared with what it
 * should have.
 */
final class ResentAssignments {

    private static final Logger LOG = LoggerFactory.getLogger(ResentAssignments.class);

    private GroupCoordinator wrapped;
    private volatile long handedOutAt = System.nanoTime();

    /** Kafka's coordinator with this addition; null while there is none. */
    synchronized GroupCoordinator around(GroupCoordinator kafka) {
        if (wrapped == null && kafka != null) {
            wrapped = (GroupCoordinator) Proxy.newProxyInstance(
                    GroupCoordinator.class.getClassLoader(),
                    new Class<?>[] {GroupCoordinator.class},
                    (_, method, arguments) -> call(kafka, method, arguments));
        }
        return wrapped;
    }

    /**
     * When this coordinator last told a member to decide, or heard that one has taken that up, by {@link
     * System#nanoTime}.
     */
    long handedOutAt() {
        return handedOutAt;
    }

    private Object call(GroupCoordinator kafka, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("streamsGroupHeartbeat")
                && arguments[1] instanceof StreamsGroupHeartbeatRequestData request
                && request.groupId().equals(DecisionGroup.APPLICATION)) {
            return heartbeat(kafka, (AuthorizableRequestContext) arguments[0], request);
        }
        try {
            return method.invoke(kafka, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private CompletableFuture<StreamsGroupHeartbeatResult> heartbeat(
            GroupCoordinator kafka, AuthorizableRequestContext context, StreamsGroupHeartbeatRequestData request) {
        if (request.activeTasks() != null && !request.activeTasks().isEmpty()) {
            handedOutAt = System.nanoTime();
        }
        return kafka.streamsGroupHeartbeat(context, request)
                .thenCompose(result -> mayHaveMissed(request, result.data())
                        ? kafka.streamsGroupDescribe(context, List.of(request.groupId()), false)
                                .thenApply(groups -> complete(request, result, groups.getFirst()))
                        : CompletableFuture.completedFuture(result))
                .thenApply(this::note);
    }

    private static boolean mayHaveMissed(
            StreamsGroupHeartbeatRequestData request, StreamsGroupHeartbeatResponseData answer) {
        return request.activeTasks() != null
                && request.standbyTasks() != null
                && answer.errorCode() == Errors.NONE.code()
                && answer.memberEpoch() > 0
                && answer.activeTasks() == null;
    }

    private static StreamsGroupHeartbeatResult complete(
            StreamsGroupHeartbeatRequestData request, StreamsGroupHeartbeatResult result, DescribedGroup group) {
        StreamsGroupHeartbeatResponseData answer = result.data();
        if (group.errorCode() != Errors.NONE.code()) {
            // A failure makes the member name its tasks again.
            answer.setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        }
        group.members().stream()
                .filter(member ->
                        member.memberId().equals(request.memberId()) && member.memberEpoch() == answer.memberEpoch())
                // There is one task.
                .filter(member -> member.assignment().activeTasks().isEmpty()
                                != request.activeTasks().isEmpty()
                        || member.assignment().standbyTasks().isEmpty()
                                != request.standbyTasks().isEmpty())
                .forEach(member -> {
                    LOG.debug("{} has not taken up its tasks, and is told them again", member.clientId());
                    answer.setActiveTasks(tasks(member.assignment().activeTasks()))
                            .setStandbyTasks(tasks(member.assignment().standbyTasks()))
                            .setWarmupTasks(tasks(member.assignment().warmupTasks()));
                });
        return result;
    }

    private static List<TaskIds> tasks(List<StreamsGroupDescribeResponseData.TaskIds> described) {
        return described.stream()
                .map(ids -> new TaskIds().setSubtopologyId(ids.subtopologyId()).setPartitions(ids.partitions()))
                .toList();
    }

    private StreamsGroupHeartbeatResult note(StreamsGroupHeartbeatResult result) {
        List<TaskIds> active = result.data().activeTasks();
        if (active != null && !active.isEmpty()) {
            handedOutAt = System.nanoTime();
        }
        return result;
    }
}
