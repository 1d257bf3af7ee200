package dev.holdfast.broker;

import dev.holdfast.broker.OpenTransactions.Open;
import dev.holdfast.core.node.Timing;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import kafka.cluster.Partition;
import kafka.server.BrokerServer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.collection.immutable.Set;
import scala.collection.immutable.Set$;
import scala.runtime.BoxedUnit;

/**
 * Ends what holds up decisions, on the broker that coordinates it: a transaction that stays open, and a member of the
 * group that has the task and commits nothing. Both are safe at any moment, because Kafka lets neither commit
 * afterwards. It asks only this broker's memory, and reads no wall clock.
 */
final class StallWatch {

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final Duration DESCRIBED_WITHIN = Duration.ofSeconds(1);
    private static final TopicPartition HEARTBEATS = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
    private static final TopicPartition JOURNAL = new TopicPartition(TopicCatalogue.AUDIT_JOURNAL.name(), 0);
    private static final TopicPartition GROUPS = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0);
    private static final TopicPartition TRANSACTIONS = new TopicPartition(Topic.TRANSACTION_STATE_TOPIC_NAME, 0);
    private static final Set<String> ONGOING = new Set.Set1<>("Ongoing");

    private final BrokerServer broker;
    private final ResentAssignments assignments;
    private final DecisionStall stall = new DecisionStall();
    private final OpenTransactions transactions = new OpenTransactions();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("stall-watch").unstarted(this::run);
    private volatile Duration beat;
    private volatile boolean closed;

    StallWatch(BrokerServer broker, ResentAssignments assignments, Timing timing) {
        this.broker = broker;
        this.assignments = assignments;
        this.beat = timing.beat();
    }

    /** To be called once the broker serves. */
    void watch() {
        thread.start();
    }

    /** That timing is in force. */
    void follow(Timing timing) {
        beat = timing.beat();
    }

    private void run() {
        // Not ended by an interrupt: that would close a file of the log that this thread is writing.
        while (!closed) {
            try {
                Thread.sleep(BETWEEN_LOOKS);
                look(Duration.ofNanos(System.nanoTime()));
            } catch (ExecutionException | TimeoutException | RuntimeException notNow) {
                LOG.info("cannot tell now what holds up decisions: {}", notNow.toString());
            } catch (InterruptedException ending) {
                return;
            }
        }
    }

    private void look(Duration now) throws ExecutionException, InterruptedException, TimeoutException {
        Option<UnifiedLog> heartbeats = broker.replicaManager().localLog(HEARTBEATS);
        Option<UnifiedLog> journal = broker.replicaManager().localLog(JOURNAL);
        if (heartbeats.isEmpty() || journal.isEmpty()) {
            return;
        }
        DecisionStall.Sighting sighting = new DecisionStall.Sighting(
                now,
                heartbeats.get().highWatermark(),
                journal.get().lastStableOffset(),
                journal.get().highWatermark(),
                Duration.ofNanos(assignments.handedOutAt()));
        boolean isStalled = stall.isStalled(sighting, beat);
        List<Open> open = leads(TRANSACTIONS) ? open() : List.of();
        List<Open> overdue = transactions.overdue(open, stall.movedFor());
        overdue.forEach(each -> abort(each, "it has been open for too long"));
        if (leads(GROUPS)) {
            judgeGroup(isStalled, open, overdue);
        }
    }

    /** A decision maker in the middle of a commit is judged by its transaction alone. */
    private void judgeGroup(boolean isStalled, List<Open> open, List<Open> overdue)
            throws ExecutionException, InterruptedException, TimeoutException {
        SilentMembers members = new SilentMembers(broker.groupCoordinator());
        boolean holdsUp = isStalled;
        for (Open each : open.stream().filter(Open::isOfDecisionMaker).toList()) {
            if (!OpenTransactions.isAbandoned(each, members.describe(DESCRIBED_WITHIN.toNanos()))) {
                holdsUp = overdue.contains(each);
            } else if (!overdue.contains(each)) {
                abort(each, "its decision maker has lost the task");
            }
        }
        if (holdsUp && members.removeStalled()) {
            stall.removed();
        }
    }

    private boolean leads(TopicPartition partition) {
        Option<Partition> here = broker.replicaManager().onlinePartition(partition);
        return here.isDefined() && here.get().isLeader();
    }

    private List<Open> open() {
        return broker
                .transactionCoordinator()
                .handleListTransactions(Set$.MODULE$.empty(), ONGOING, -1, null)
                .transactionStates()
                .stream()
                .map(listed -> broker.transactionCoordinator().handleDescribeTransactions(listed.transactionalId()))
                .map(state -> new Open(
                        state.transactionalId(),
                        state.transactionStartTimeMs(),
                        state.topics().stream().map(TopicData::topic).toList()))
                .toList();
    }

    /**
     * As {@code Admin.fenceProducers} does it: a new producer of that id begins by aborting what the one before left
     * open.
     */
    private void abort(Open open, String why) {
        LOG.warn("the transaction of {} on {} is aborted: {}", open.id(), open.topics(), why);
        broker.transactionCoordinator()
                .handleInitProducerId(
                        open.id(),
                        (int) OpenTransactions.LIMIT.toMillis(),
                        false,
                        false,
                        Option.empty(),
                        _ -> BoxedUnit.UNIT,
                        RequestLocal.noCaching());
    }

    void close() {
        closed = true;
    }
}
