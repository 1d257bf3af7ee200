package dev.holdfast.broker;

import dev.holdfast.messaging.DecisionGroup;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.protocol.Errors;

/**
 * Which open transactions have held up the readers of our topics for too long. Kafka ends one by the timeout that its
 * client chose, up to 15 minutes, and compares the wall clocks of two coordinators for that. Not for use by several
 * threads.
 */
final class OpenTransactions {

    /** A commit of ours takes some tens of milliseconds. */
    static final Duration LIMIT = Duration.ofMillis(2_500);
    /** On the topics that people write: no failover waits for those. */
    static final Duration OPERATORS_LIMIT = Duration.ofSeconds(10);

    private static final Set<String> OF_OPERATORS = Stream.of(
                    TopicCatalogue.OPERATOR_COMMANDS, TopicCatalogue.GUEST_SPECS, TopicCatalogue.CLUSTER_SETTINGS)
            .map(Topic::name)
            .collect(Collectors.toSet());

    /**
     * One transaction.
     *
     * @param id its producer's transactional id
     * @param begun tells it from the next one of that producer; a date, and not compared with any clock
     */
    record Open(String id, long begun, List<String> topics) {

        boolean isOfDecisionMaker() {
            return id.startsWith(DecisionGroup.APPLICATION);
        }
    }

    /** One of ours that has reached another topic is getting on, and its time begins anew. */
    private record Key(String id, long begun, int topics) {}

    private Map<Key, Duration> firstSeen = Map.of();

    /** @param now a clock that stands still with the log: no transaction can end meanwhile */
    List<Open> overdue(List<Open> open, Duration now) {
        Map<Key, Duration> seen = new HashMap<>();
        for (Open each : open) {
            seen.put(keyOf(each), firstSeen.getOrDefault(keyOf(each), now));
        }
        firstSeen = seen;
        return open.stream()
                .filter(each -> isOverdue(each, now.minus(seen.get(keyOf(each)))))
                .toList();
    }

    /**
     * Whether it is of a decision maker that has lost its task, and so can never be committed. Kafka Streams names a
     * transaction after its process. One that is asked to give up its task still commits, and no other gets the task
     * before that.
     */
    static boolean isAbandoned(Open open, DescribedGroup group) {
        Map<Boolean, List<Member>> members = group.members().stream()
                .collect(Collectors.partitioningBy(member -> open.id().contains(member.processId())));
        return open.isOfDecisionMaker()
                && group.errorCode() == Errors.NONE.code()
                && (members.get(true).isEmpty()
                        || members.get(false).stream()
                                .anyMatch(other ->
                                        !other.assignment().activeTasks().isEmpty()));
    }

    private static boolean isOverdue(Open open, Duration age) {
        if (open.isOfDecisionMaker()) {
            return age.compareTo(LIMIT) >= 0;
        }
        return open.topics().stream()
                .filter(topic -> TopicCatalogue.named(topic).isPresent())
                .anyMatch(topic -> age.compareTo(OF_OPERATORS.contains(topic) ? OPERATORS_LIMIT : LIMIT) >= 0);
    }

    private static Key keyOf(Open open) {
        return new Key(
                open.id(),
                open.begun(),
                open.isOfDecisionMaker() ? open.topics().size() : 0);
    }
}
