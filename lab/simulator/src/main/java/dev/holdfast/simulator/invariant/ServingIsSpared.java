package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The first half of rule V7. It judges only the end of promises, and not what a person asks for. */
@NullMarked
public final class ServingIsSpared extends Invariant {

    /** The decision maker cannot know of what began to answer later than this before its input. */
    private static final long KNOWN_AFTER = 8 * ServiceHistory.SECOND;

    /** The writes of a mirrored VM may wait, and it counts as serving only for so long. */
    private static final Duration WRITES_WAIT = Duration.ofSeconds(30);

    private final ServiceHistory history = new ServiceHistory();

    /** By node, the guests that served when its promises were ended in a repaired cluster. */
    private final Map<String, List<String>> ended = new HashMap<>();

    /** By offset. A heartbeat that waited for a stalled log tells of the time at which it was sent. */
    private final Map<Long, Long> sentAt = new HashMap<>();

    private final Set<String> owedAStart = new HashSet<>();

    @Override
    public String sentence() {
        return "promises end only for the sake of a guest that does not serve, and each guest that serves then starts elsewhere "
                + "without a person and loses at most 2 minutes";
    }

    @Override
    public void guard(GuardStep step) {
        history.take(step);
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        sentAt.put(offset, sentNanos);
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case NodeEvent.PromisesEnded end when end.byHand() -> ended.remove(end.node());
            case NodeEvent.PromisesEnded end
            when ServiceHistory.isJudged(after, after.node(end.node())) ->
                judgeEnd(decision, after, after.node(end.node()), inputNanos);
            case NodeEvent.PromisesRestored restored -> ended.remove(restored.node());
            case NodeEvent.SuspicionCleared cleared -> ended.remove(cleared.node());
            case NodeEvent.NodeJoined joined -> ended.remove(joined.node());
            case NodeEvent.NodeFenced fenced ->
                owedAStart.addAll(Objects.requireNonNullElse(ended.remove(fenced.node()), List.of()));
            case GuestEvent.PromoteReplica promote
            when owedAStart.remove(promote.guest()) ->
                require(
                        promote.dataLoss() != null && promote.dataLoss().compareTo(ServiceHistory.MOST_LOSS) <= 0,
                        promote.summary() + ", and it served when its promises were ended");
            case GuestEvent.StartGuest start -> owedAStart.remove(start.guest());
            default -> {}
        }
    }

    private void judgeEnd(Decision decision, ClusterState state, NodeState node, long inputNanos) {
        Duration silence = Majority.provenByWitnesses(
                decision.cause().evidence().stream().map(Evidence::proven).toList());
        long knownAt = state.nodes().values().stream()
                .filter(NodeState::isLive)
                .mapToLong(witness -> sentAt.getOrDefault(witness.lastOffset(), inputNanos))
                .reduce(inputNanos, Math::min);
        List<GuestState> wanted = state.guests().values().stream()
                .filter(guest -> guest.isWanted() && !guest.isPassiveOn(node.name()))
                .filter(guest -> guest.mayRunOn(node.name())
                        || guest.hasNewestVolumeOn(node.name())
                        || node.name().equals(guest.destination()))
                .toList();
        List<GuestState> serving = wanted.stream()
                .filter(guest -> guest.phase() instanceof GuestPhase.Running running
                        && running.runner().node().equals(node.name())
                        && running.answering()
                        && history.hasAnsweredSince(running.runner(), knownAt - KNOWN_AFTER))
                .filter(guest -> !ServiceHistory.hasMirror(guest) || silence.compareTo(WRITES_WAIT) < 0)
                .toList();
        String says = decision.event().summary();
        require(wanted.isEmpty() || serving.size() < wanted.size(), says + ", and all its guests serve");
        for (GuestState guest : serving) {
            Duration writesFor = silence.plus(state.settings().timing().lease());
            require(
                    guest.previousCopy().isPresent()
                            || guest.lossAccepted()
                            || ServiceHistory.targets(state, guest, node, writesFor, ServiceHistory.MOST_LOSS)
                                    .findAny()
                                    .isPresent(),
                    says + ", and " + guest.name() + " serves and has no copy that is new enough");
        }
        if (history.isCalmAt(inputNanos)) {
            ended.put(node.name(), serving.stream().map(GuestState::name).toList());
        }
    }

    @Override
    public Optional<String> pending(ClusterState state) {
        return owedAStart.stream()
                .filter(name -> state.guests().get(name) instanceof GuestState guest && guest.isWanted())
                .map(name -> name + " served when its promises were ended, and has not started again")
                .findFirst();
    }
}
