package dev.holdfast.view.overview;

import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.HealthFacts.Failure;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.LastOutages.Outage;
import dev.holdfast.view.read.Notice;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that status shows.
 *
 * @param age since the newest heartbeat; null if that cannot be told
 * @param undecided for how long a heartbeat has stood on the log that nothing was decided upon
 * @param lastOutages per guest its last outage, as far as it is among the newest events
 * @param lastFailures per guest that does not answer why it failed last, as far as that is among them
 * @param reported what nodes say themselves, as that a disk hangs
 * @param versions as the nodes report them now
 * @param promised as the guards report it now; they are asked only while the log stands still
 */
public record Overview(
        ClusterState state, LastBeats beats, Duration age, Duration undecided, Map<String, Outage> lastOutages,
        Map<String, Failure> lastFailures, List<Finding> reported, Versions versions, PromisedGuests promised) {

    public Overview {
        state = clocks(beats).withGuards(state);
    }

    /** Without versions. */
    public Overview(
            ClusterState state, LastBeats beats, Duration age, Duration undecided, Map<String, Outage> lastOutages,
            Map<String, Failure> lastFailures, List<Finding> reported) {
        this(state, beats, age, undecided, lastOutages, lastFailures, reported, Versions.UNKNOWN, PromisedGuests.NONE);
    }

    /** As it was at the moment of the newest of these heartbeats. */
    public Overview(ClusterState state, LastBeats beats, Map<String, Outage> lastOutages) {
        this(state, beats, Duration.ZERO, Duration.ZERO, lastOutages, Map.of(), List.of());
    }

    public Overview reporting(List<Finding> found) {
        return new Overview(state, beats, age, undecided, lastOutages, lastFailures, found, versions, promised);
    }

    public Overview with(Versions asked) {
        return new Overview(state, beats, age, undecided, lastOutages, lastFailures, reported, asked, promised);
    }

    public Overview with(PromisedGuests asked) {
        return new Overview(state, beats, age, undecided, lastOutages, lastFailures, reported, versions, asked);
    }

    /** As it was when the newest heartbeat had just arrived: what can still be said of data that is old. It has no versions. */
    public Overview asLastRead() {
        return new Overview(state, beats, Duration.ZERO, Duration.ZERO, lastOutages, lastFailures, reported);
    }

    /** Whether all is well. */
    public ClusterHealth health() {
        boolean cold = state.settings() != null && state.coldStart() != null && state.coldStart().noticed();
        return ClusterHealth.of(new HealthFacts(
                clocks().current(state), age, undecided, clocks().copies(state), lastFailures, clocks().away(state),
                cold ? coldStartLeft() : null, Stream.concat(promised.finding().stream(), reported.stream()).toList()));
    }

    /** Whether the node sends no heartbeats, and promises keep its lease. */
    public boolean isOnPromises(NodeState node) {
        return promised.byNode().containsKey(node.name()) || isCurrent() && OnPromises.of(state, node).isPresent();
    }

    /** Whether the guest runs on such a node. */
    public boolean isOnPromises(GuestState guest) {
        return promised.guests().contains(guest.name()) || isCurrent() && OnPromises.of(state, guest).isPresent();
    }

    /** What would let guests outlive more, though nothing is wrong. Empty if what was read is old. */
    public Optional<Notice> promiseNotice() {
        return isCurrent() ? Notice.ofPromises(state) : Optional.empty();
    }

    /** Whether each running guest could fail over, by its name; empty if what was read is old. */
    public Map<String, Protection> protection() {
        return isCurrent() ? Protection.of(NodeChecks.aged(state, clocks())) : Map.of();
    }

    /** What the loss of another node would bring to that one; for a null {@code lost}, what it has left now. */
    public FailoverForecast.Share shareOf(String node, String lost) {
        return FailoverForecast.shareOf(NodeChecks.aged(state, clocks()), node, lost);
    }

    /** Whether what is shown may be called live. */
    boolean isCurrent() {
        return ClusterHealth.isCurrent(state, age);
    }

    private BeatClocks clocks() {
        return clocks(beats);
    }

    private static BeatClocks clocks(LastBeats beats) {
        return new BeatClocks(node -> beats.of(node).map(LastBeats.Beat::beat));
    }

    /** Every node of the settings in force, whether it ever beat or not. */
    public List<NodeState> nodes() {
        return state.settings() == null
                ? List.copyOf(state.nodes().values())
                : state.settings().nodes().stream().map(state::node).toList();
    }

    public List<GuestState> guests() {
        return List.copyOf(state.guests().values());
    }

    /**
     * How much of its owner's time a snapshot lags behind the owner, also on promises; empty if the owner has another
     * incarnation by now, whose clock cannot be compared, or if it is disarmed and may write on unheard.
     */
    public Optional<Duration> age(Snapshot snapshot) {
        NodeState owner = state.node(snapshot.owner());
        Duration unheard = OnPromises.of(state, owner).flatMap(_ -> beats.age(owner.name())).orElse(Duration.ZERO);
        return clock(snapshot.owner(), snapshot.ownerIncarnation())
                .filter(_ -> !owner.mayRunUnheard())
                .map(lastBeat -> lastBeat.plus(unheard).minus(snapshot.takenAt()))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    /** The newest reading of the clock by which that run lives; empty if its node has another life by now. */
    Optional<Duration> clock(Runner runner) {
        return clock(runner.node(), runner.incarnation());
    }

    /** The newest reading of the clock of that life of a node; empty if it has another one by now. */
    Optional<Duration> clock(String node, Incarnation life) {
        return beats.of(node)
                .filter(beat -> beat.beat().incarnation().equals(life))
                .map(beat -> beat.beat().sentAt());
    }

    /** Log time up to the newest beats: those in the published state may be much older. */
    public Duration elapsed(LogTimer timer) {
        return clocks().elapsed(timer, state);
    }

    /** Voters that have not come back since the whole cluster was down. */
    List<String> awaited() {
        return state.settings().voters().stream()
                .filter(voter -> !state.coldStart().returned().contains(voter))
                .toList();
    }

    /** For how much longer they are waited for. The published state may be as old as the first beats since. */
    Duration coldStartLeft() {
        Duration published = elapsed(state.coldStart().since());
        Duration lived = Majority.provenByWitnesses(state.coldStart().returned().stream().map(beats::lived).toList());
        Duration left = state.settings().coldStartWait().minus(published.compareTo(lived) > 0 ? published : lived);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /**
     * What the loss of its node now would cost a running guest: the age of its newest copy on any other node. Empty if
     * there is none of this run yet, or if it does not run.
     */
    public Optional<Duration> recoveryPoint(GuestState guest) {
        if (isMirrored(guest)) {
            return Optional.of(Duration.ZERO);
        }
        return guest.phase() instanceof GuestPhase.Running running
                ? guest.replicas().entrySet().stream()
                        .filter(replica -> !replica.getKey().equals(running.runner().node()))
                        .filter(replica -> guest.isTarget(replica.getKey()))
                        .map(Map.Entry::getValue)
                        .filter(copy -> copy.epoch() == running.runner().epoch())
                        .flatMap(copy -> age(copy).stream())
                        .min(Duration::compareTo)
                : Optional.empty();
    }

    /** Whether it runs, and a second live node has every write by now. */
    public boolean isMirrored(GuestState guest) {
        return isCurrent() && guest.phase() instanceof GuestPhase.Running
                && guest.completeMirror().filter(mirror -> state().node(mirror.node()).isLive()).isPresent();
    }
}
