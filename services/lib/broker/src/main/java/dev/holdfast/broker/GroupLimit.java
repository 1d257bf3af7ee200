package dev.holdfast.broker;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the consumer groups that readers may make. A coordinator holds every group in its heap, and offsets never expire here. Without
 * a limit, an account that may only look could store groups that end each voter which loads them.
 */
@NullMarked
final class GroupLimit {
    static final int MOST_GROUPS = 64;
    /** Kafka does not store who made a group, so this counts only what this process has seen. */
    static final int MOST_OF_ONE_ACCOUNT = 32;

    private static final Logger LOG = LoggerFactory.getLogger(GroupLimit.class);
    private static final String PREFIX = "auditor-";
    private static final Duration BETWEEN_LISTS = Duration.ofSeconds(1);
    private static final Duration LIST_LASTS = Duration.ofSeconds(10);
    /** A group that was admitted may not be listed yet. */
    private static final Duration APPEARS_WITHIN = Duration.ofSeconds(5);

    private record Admitted(String account, long nanos) {}

    private final Map<String, Admitted> groups = new HashMap<>();
    private long listedNanos = System.nanoTime() - 2 * LIST_LASTS.toNanos();
    private long askedNanos = listedNanos;
    private @Nullable GroupCoordinator wrapped;

    /** Kafka's coordinator with this limit; null while there is none. */
    synchronized @Nullable GroupCoordinator around(@Nullable GroupCoordinator kafka) {
        if (wrapped == null && kafka != null) {
            wrapped = (GroupCoordinator) Proxy.newProxyInstance(
                    GroupCoordinator.class.getClassLoader(),
                    new Class<?>[] {GroupCoordinator.class},
                    (_, method, arguments) -> call(kafka, method, arguments));
        }
        return wrapped;
    }

    private Object call(GroupCoordinator kafka, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null && arguments.length > 1 && arguments[0] instanceof AuthorizableRequestContext context) {
            String group = groupMadeBy(arguments);
            Optional<? extends Throwable> refusal =
                    group.startsWith(PREFIX) ? refusal(kafka, context, group) : Optional.empty();
            if (refusal.isPresent()) {
                return CompletableFuture.failedFuture(refusal.get());
            }
        }
        try {
            return method.invoke(kafka, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    /** Empty if the request makes none. */
    private static String groupMadeBy(Object[] arguments) {
        return switch (arguments[arguments[1] instanceof String && arguments.length > 2 ? 2 : 1]) {
            case JoinGroupRequestData request -> request.groupId();
            case ConsumerGroupHeartbeatRequestData request -> request.groupId();
            case ShareGroupHeartbeatRequestData request -> request.groupId();
            case StreamsGroupHeartbeatRequestData request -> request.groupId();
            case OffsetCommitRequestData request -> request.groupId();
            case TxnOffsetCommitRequestData request -> request.groupId();
            case AlterShareGroupOffsetsRequestData request -> request.groupId();
            case null, default -> "";
        };
    }

    /** Never waits: it runs on one of the two threads that handle all requests. A client repeats what finds the list too old. */
    private Optional<? extends Throwable> refusal(
            GroupCoordinator kafka, AuthorizableRequestContext context, String group) {
        synchronized (groups) {
            long now = System.nanoTime();
            if (now - askedNanos > BETWEEN_LISTS.toNanos()) {
                askedNanos = now;
                kafka.listGroups(context, new ListGroupsRequestData())
                        .thenAcceptAsync(this::take, Thread::startVirtualThread);
            }
            if (groups.containsKey(group)) {
                return Optional.empty();
            }
            if (now - listedNanos > LIST_LASTS.toNanos()) {
                return Optional.of(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception());
            }
            String account = context.principal().getName();
            long own = groups.values().stream()
                    .filter(each -> each.account().equals(account))
                    .count();
            if (groups.size() >= MOST_GROUPS || own >= MOST_OF_ONE_ACCOUNT) {
                String reason = "Readers may have " + MOST_GROUPS + " consumer groups, and one account "
                        + MOST_OF_ONE_ACCOUNT + ". Use an existing group, or remove one with: holdfast security groups";
                LOG.debug("{} may not make a group: {}", account, reason);
                return Optional.of(new PolicyViolationException(reason));
            }
            groups.put(group, new Admitted(account, System.nanoTime()));
            return Optional.empty();
        }
    }

    private void take(ListGroupsResponseData answer) {
        if (answer.errorCode() != Errors.NONE.code()) {
            return;
        }
        Set<String> listed = answer.groups().stream()
                .map(ListGroupsResponseData.ListedGroup::groupId)
                .filter(name -> name.startsWith(PREFIX))
                .collect(Collectors.toSet());
        synchronized (groups) {
            listedNanos = System.nanoTime();
            groups.entrySet()
                    .removeIf(each -> !listed.contains(each.getKey())
                            && listedNanos - each.getValue().nanos() > APPEARS_WITHIN.toNanos());
            listed.forEach(name -> groups.putIfAbsent(name, new Admitted("", listedNanos)));
        }
    }
}
