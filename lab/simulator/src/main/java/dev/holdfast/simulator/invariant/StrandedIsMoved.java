package dev.holdfast.simulator.invariant;

import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The second half of rule V7. It judges a repaired cluster in which one node runs on promises, and only guests without rules. */
@NullMarked
public final class StrandedIsMoved extends Invariant {

    private static final long SECOND = ServiceHistory.SECOND;

    /** For the news to travel, and for clocks that run slow. */
    private static final long NOTICED = 10 * SECOND;

    /** So long without any heartbeat is a stall of the log. */
    private static final long STALL = 5 * SECOND;

    private static final Duration BESIDE_SERVING = Duration.ofSeconds(30);
    private static final Duration WRITES_WAIT = Duration.ofSeconds(90);
    private static final Duration ANY_LOSS = Duration.ofDays(365);

    private final ServiceHistory history = new ServiceHistory();
    private final Map<String, Long> heartbeatAt = new HashMap<>();
    private final Map<String, Long> askedAt = new HashMap<>();

    /** By guest, since when it could have been moved. */
    private final Map<String, Long> dueSince = new HashMap<>();

    private long judgedAt;
    private long appendedAt;

    /** The end of the last stall of the log, which may outlast the repair. */
    private long logMovesSince;

    @Override
    public String sentence() {
        return "a guest that does not serve on a silent node is failed over within the stated time, "
                + "or a person is asked because that would harm another guest";
    }

    @Override
    public void guard(GuardStep step) {
        history.take(step);
        if (step instanceof GuardStep.Answered answer && answer.yes()) {
            askedAt.put(answer.node(), answer.at());
        }
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        heartbeatAt.put(beat.node(), nowNanos);
        if (nowNanos - appendedAt > STALL) {
            logMovesSince = nowNanos;
            dueSince.clear();
        }
        appendedAt = nowNanos;
    }

    @Override
    public void committed(List<Input> inputs, ClusterState state, Collection<Run> running) {
        long now = history.now();
        if (now == judgedAt || !history.isCalmAt(now) || now - appendedAt > STALL || now - logMovesSince < NOTICED) {
            return;
        }
        judgedAt = now;
        for (GuestState guest : state.guests().values()) {
            if (guest.isWanted()
                    && guest.phase() instanceof GuestPhase.Running run
                    && isStranded(state, guest, run.runner())) {
                judge(state, guest, state.node(run.runner().node()));
            } else {
                dueSince.remove(guest.name());
            }
        }
    }

    private boolean isStranded(ClusterState state, GuestState guest, Runner runner) {
        NodeState node = state.node(runner.node());
        boolean isOnPromises = ServiceHistory.isJudged(state, node)
                && !node.promisesEnded()
                && askedAt.getOrDefault(node.name(), 0L) > history.now() - SECOND
                && state.liveVoters() >= Majority.WITNESSES;
        if (!isOnPromises || guest.supervised().maintenance() != null) {
            return false;
        }
        if (guest.completeMirror().isPresent() && witnessedSilence(node) > withDrift(WRITES_WAIT)) {
            return true;
        }
        long silent = Math.min(history.silence(runner), silence(node));
        // A fault that begins late must last, because a failover then loses much.
        boolean isLate = silence(node) - silent > ServiceHistory.MOST_LOSS.toNanos() * 7 / 8;
        if (isLate && silent < withDrift(ServiceHistory.MOST_LOSS)) {
            return false;
        }
        return history.hangs(runner)
                ? !history.isUnprobed(runner)
                        && silent > withDrift(guest.spec().probe().timing().startWithin())
                : silent > NOTICED;
    }

    private static long withDrift(Duration time) {
        return time.toNanos() * 9 / 8 + NOTICED;
    }

    private long silence(NodeState node) {
        return history.now() - heartbeatAt.getOrDefault(node.name(), 0L);
    }

    /** A stall of the log proves nothing. Nor does the time before the repair, in which a witness may have been away. */
    private long witnessedSilence(NodeState node) {
        return Math.min(silence(node), Math.min(history.sinceRepair(), history.now() - logMovesSince));
    }

    private void judge(ClusterState state, GuestState guest, NodeState node) {
        require(
                OnPromises.whyNotServing(state, guest).isPresent(),
                guest.name() + " does not serve on " + node.name() + ", and nobody is told");
        List<GuestState> others = state.guests().values().stream()
                .filter(other ->
                        !other.equals(guest) && (other.mayRunOn(node.name()) || other.hasNewestVolumeOn(node.name())))
                .toList();
        boolean isDestination =
                state.guests().values().stream().anyMatch(other -> node.name().equals(other.destination()));
        boolean isAlone = others.isEmpty() && !isDestination;
        boolean isDue = canMove(state, guest, node, ANY_LOSS)
                && (isAlone || witnessedSilence(node) > withDrift(BESIDE_SERVING))
                && others.stream().allMatch(other -> canMove(state, other, node, ServiceHistory.MOST_LOSS));
        if (isDue) {
            long since = dueSince.computeIfAbsent(guest.name(), _ -> history.now());
            require(
                    history.now() - since < NOTICED / 2,
                    guest.name() + " does not serve on " + node.name() + ", and could be moved");
        } else {
            dueSince.remove(guest.name());
        }
    }

    /** Whether nothing at all stands in the way, on any node that has its data. */
    private boolean canMove(ClusterState state, GuestState guest, NodeState owner, Duration mostLoss) {
        Duration writesFor =
                Duration.ofNanos(withDrift(Duration.ofNanos(silence(owner)))).plus(owner.silence());
        boolean isPlain = guest.isWanted()
                && guest.phase() instanceof GuestPhase.Running
                && !new PlacementModel(state).isBound(guest)
                && guest.attempts().failures() == 0
                && guest.lacks().isEmpty()
                && guest.supervised().passedOver().isEmpty()
                && guest.openMigration().isEmpty()
                && guest.replacement() == null;
        return isPlain
                && !state.isHalted()
                && !state.isHeld()
                && state.coldStart() == null
                && ServiceHistory.targets(state, guest, owner, writesFor, mostLoss)
                        .findAny()
                        .isPresent();
    }
}
