package dev.holdfast.simulator.invariant;

import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The judges' own books on which runs have answered their clients, and on what a failover would cost. */
@NullMarked
final class ServiceHistory {

    static final long SECOND = Duration.ofSeconds(1).toNanos();
    static final Duration MOST_LOSS = Duration.ofMinutes(2);

    /** By then the effects of earlier faults are over. */
    private static final long CALM_AFTER = 20 * SECOND;

    private final Map<Long, Long> answersSince = new HashMap<>();
    private final Map<Long, Long> answeredAt = new HashMap<>();
    private final Map<String, GuardStep.Answering> newest = new HashMap<>();
    private long repairedAt = Long.MAX_VALUE;
    private long now;

    void take(GuardStep step) {
        if (step instanceof GuardStep.Repaired repaired) {
            repairedAt = repaired.at();
        } else if (step instanceof GuardStep.Answering answering) {
            now = answering.at();
            GuardStep.Answering before = newest.put(answering.node(), answering);
            for (long epoch : answering.epochs()) {
                answeredAt.put(epoch, now);
                if (before == null || !before.epochs().contains(epoch)) {
                    answersSince.put(epoch, now);
                }
            }
        }
    }

    long now() {
        return now;
    }

    /** Negative before the repair. */
    long sinceRepair() {
        return now - repairedAt;
    }

    /** Whether no fault has struck a repaired machine since a while before that time. */
    boolean isCalmAt(long time) {
        return time - CALM_AFTER > repairedAt;
    }

    /** Whether the run has answered all the time since then. */
    boolean hasAnsweredSince(Runner runner, long time) {
        GuardStep.Answering last = newest.get(runner.node());
        return last != null
                && last.epochs().contains(runner.epoch())
                && answersSince.getOrDefault(runner.epoch(), now) <= time;
    }

    /** For how long it has not answered. */
    long silence(Runner runner) {
        return now - answeredAt.getOrDefault(runner.epoch(), now);
    }

    boolean hangs(Runner runner) {
        GuardStep.Answering last = newest.get(runner.node());
        return last != null && last.hung().contains(runner.epoch());
    }

    boolean isUnprobed(Runner runner) {
        GuardStep.Answering last = newest.get(runner.node());
        return last != null && last.unprobed().contains(runner.epoch());
    }

    /** Whether the rule for the end of promises applies to the node. */
    static boolean isJudged(ClusterState state, NodeState node) {
        return state.hasRules(RulesVersion.V5)
                && node.liveness() == Liveness.SUSPECT
                && !node.isDisarmed()
                && !state.settings().disarmed();
    }

    static boolean hasMirror(GuestState guest) {
        return guest.mirror() != null && guest.mirror().takesWrites();
    }

    /** The nodes on which the guest would start by itself, if it wrote until that much after its node's last heartbeat. */
    static Stream<String> targets(
            ClusterState state, GuestState guest, NodeState owner, Duration writesFor, Duration mostLoss) {
        Duration limit = guest.spec().lossLimit() == null
                ? mostLoss
                : Collections.min(List.of(guest.spec().lossLimit(), mostLoss));
        return guest.replicas().entrySet().stream()
                .filter(replica -> new PlacementModel(state).takes(guest, replica.getKey()))
                .filter(replica -> guest.isMirroredOn(replica.getKey())
                        || replica.getValue().owner().equals(owner.name())
                                && replica.getValue().ownerIncarnation().boot()
                                        == owner.incarnation().boot()
                                && owner.sentAt()
                                                .plus(writesFor)
                                                .minus(replica.getValue().takenAt())
                                                .compareTo(limit)
                                        <= 0)
                .map(Map.Entry::getKey);
    }
}
