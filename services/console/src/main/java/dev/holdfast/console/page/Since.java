package dev.holdfast.console.page;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Since when a finding holds: by the log's own timers where there is one, else by the decision that began it. */
final class Since {

    private Since() {}

    /** Empty if neither tells. */
    static Optional<Instant> of(Finding finding, Situation situation) {
        return lasted(finding, situation)
                .map(lasted -> situation.at().minus(situation.counted(lasted)))
                .or(() -> situation.reading().events().stream()
                        .filter(event -> event.entity().equals(finding.subject()))
                        .filter(event -> event instanceof Occurrence.Decided decided
                                && begins(decided.decision().event()) == finding.area())
                        .findFirst()
                        .map(Occurrence::at));
    }

    private static Optional<Duration> lasted(Finding finding, Situation situation) {
        Overview overview = situation.overview();
        Optional<GuestState> guest =
                Optional.ofNullable(overview.state().guests().get(finding.subject()));
        return switch (finding.area()) {
            case LOG -> Optional.of(overview.undecided());
            case NODE ->
                overview.state().node(finding.subject()).isLive()
                        ? Optional.empty()
                        : overview.beats().age(finding.subject());
            case GUEST -> guest.map(GuestState::outage).map(outage -> overview.elapsed(outage.since()));
            case COPIES ->
                guest.filter(copied -> !copied.replication().isPaused()).stream()
                        .flatMap(copied -> copied.replicas().entrySet().stream()
                                .filter(copy -> copied.isTarget(copy.getKey()))
                                .filter(copy ->
                                        overview.state().node(copy.getKey()).isLive()))
                        .flatMap(copy -> overview.age(copy.getValue()).stream())
                        .max(Duration::compareTo);
            default -> Optional.empty();
        };
    }

    /** Null if it begins no trouble. */
    private static Finding.Area begins(Event event) {
        return switch (event) {
            case NodeEvent.NodeSuspected _,
                    NodeEvent.NodeFenced _,
                    NodeEvent.NodeLapsed _,
                    NodeEvent.NodeDraining _,
                    NodeEvent.MaintenanceBegun _,
                    NodeEvent.NodeShuttingDown _ -> Finding.Area.NODE;
            case NodeEvent.NodeJoined _ -> Finding.Area.GUARD;
            case FenceEvent.FenceLevelJudged _, FenceEvent.FenceLevelStale _, FenceEvent.PowerLeftOff _ ->
                Finding.Area.FENCING;
            case NodeEvent.PoolChanged _ -> Finding.Area.POOL;
            case GuestEvent.GuestErrored _, GuestEvent.GuestWaiting _, GuestEvent.GuestUnanswering _ ->
                Finding.Area.GUEST;
            case GuestEvent.ReplicationPaused _ -> Finding.Area.COPIES;
            case ClusterEvent.ClusterFrozen _, ClusterEvent.DecisionsSuspended _, ClusterEvent.ColdStartNoticed _ ->
                Finding.Area.MAJORITY;
            default -> null;
        };
    }
}
