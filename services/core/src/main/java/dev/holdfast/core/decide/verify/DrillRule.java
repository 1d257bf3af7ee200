package dev.holdfast.core.decide.verify;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Whether something may be rehearsed now: all is well, the owners of the guests allow it, and it would cost no more than
 * it may. A drill is no time to find out that a second thing is broken.
 */
public final class DrillRule {

    /** A limit for a guest that is copied every second would forbid every drill while one copy takes a moment longer. */
    private static final Duration LEAST_LIMIT = Duration.ofSeconds(10);

    private DrillRule() {}

    /**
     * What speaks against taking the power from the node; empty if nothing does.
     *
     * @param maxLoss what each guest on it may lose; null for twice its replication interval, at least 10 s
     */
    public static List<Reason> againstPulling(ClusterState state, NodeState node, Duration maxLoss) {
        List<Reason> against = unwell(state);
        for (GuestState guest : state.guestsOn(node.name())) {
            if (guest.spec().drill() != DrillPolicy.PULL) {
                against.add(Reason.of("pull-forbidden", "%s: the node it runs on must not be pulled", says(guest)));
            }
            against.addAll(againstLosing(state, guest, node.name(), maxLoss));
        }
        return against;
    }

    /**
     * What speaks against moving the guest and moving it back; empty if nothing does.
     *
     * @param maxLoss as in {@link #againstPulling}: what it would lose if something went wrong meanwhile
     */
    public static List<Reason> againstMoving(ClusterState state, GuestState guest, Duration maxLoss) {
        List<Reason> against = unwell(state);
        if (guest.spec().drill() == DrillPolicy.FORBIDDEN) {
            against.add(says(guest));
        }
        if (guest.phase() instanceof GuestPhase.Running running) {
            against.addAll(againstLosing(state, guest, running.runner().node(), maxLoss));
        } else {
            against.add(
                    guest.move() != null
                            ? Reason.of("guest-moving", "%s is moving", guest.name())
                            : Reason.of("guest-down", "%s does not run", guest.name()));
        }
        return against;
    }

    /**
     * What the loss of its node would cost the guest now: its owner's newest beat minus the newest copy elsewhere, and a
     * beat. Empty if there is no copy of the present run, or it does not run.
     */
    public static Optional<Duration> loss(ClusterState state, GuestState guest) {
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return Optional.empty();
        }
        Runner runner = running.runner();
        return guest.replicas().entrySet().stream()
                .filter(copy -> !copy.getKey().equals(runner.node()) && guest.isTarget(copy.getKey()))
                .map(copy -> age(state, runner, copy.getValue()))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }

    public static Answer answer(ClusterState state, NodeState node, Duration maxLoss) {
        List<Reason> against = againstPulling(state, node, maxLoss);
        if (!against.isEmpty()) {
            return Answer.no(Reason.of("drill-refused", "no drill: %s", Reason.join("; ", against)));
        }
        List<Reason> lost = state.guestsOn(node.name()).stream()
                .map(guest -> Reason.of(
                        "drill-loss",
                        "%s loses about %s",
                        guest.name(),
                        text(loss(state, guest).orElseThrow())))
                .toList();
        return Answer.yes(Reason.of(
                "node-drill-allowed",
                "all is well, %s may lose its power: %s",
                node.name(),
                lost.isEmpty() ? Reason.of("no-guests", "no guest runs there") : Reason.join(", ", lost)));
    }

    public static Answer answer(ClusterState state, GuestState guest, Duration maxLoss) {
        List<Reason> against = againstMoving(state, guest, maxLoss);
        return against.isEmpty()
                ? Answer.yes(Reason.of("guest-drill-allowed", "all is well, %s may move and move back", guest.name()))
                : Answer.no(Reason.of("drill-refused", "no drill: %s", Reason.join("; ", against)));
    }

    private static List<Reason> unwell(ClusterState state) {
        List<Reason> unwell = new ArrayList<>();
        Optional.ofNullable(state.plans().underWay()).ifPresent(unwell::add);
        if (state.frozen() != null) {
            unwell.add(Reason.of("cluster-frozen", "the cluster is frozen: %s", state.frozen().reason()));
        }
        if (state.coldStart() != null && state.coldStart().noticed()) {
            unwell.add(Reason.of("coming-up", "the cluster is coming up after a cold start"));
        }
        for (String name : state.settings().nodes()) {
            NodeState node = state.node(name);
            if (!node.isLive()) {
                unwell.add(Reason.of("node-state", "%s is %s", name, node.liveness().word()));
            } else if (!node.takesGuests()) {
                unwell.add(Reason.of(
                        "takes-no-guests",
                        "%s takes no guests: %s",
                        name,
                        node.whyNoGuests() == null
                                ? Reason.of("without-guard", "it has no guard")
                                : node.whyNoGuests()));
            }
        }
        state.guests().values().stream()
                .filter(guest -> guest.isWanted() && !GuestFindings.answers(guest))
                .forEach(guest -> unwell.add(Reason.of("guest-silent", "%s does not answer", guest.name())));
        return unwell;
    }

    private static List<Reason> againstLosing(ClusterState state, GuestState guest, String node, Duration maxLoss) {
        List<Reason> against = new ArrayList<>();
        if (!guest.isWanted()) {
            against.add(Reason.of(
                    "not-wanted-running", "%s is not wanted running, so that nothing would recover it", guest.name()));
        }
        if (guest.move() != null) {
            against.add(Reason.of("guest-moving", "%s is moving", guest.name()));
        }
        if (guest.replication().isPaused()) {
            against.add(Reason.of("replication-paused", "%s's replication is paused", guest.name()));
        }
        Candidates others = Candidates.of(state, guest, node);
        if (others.best() == null) {
            against.add(Reason.of(
                    "no-failover-node",
                    "no other node can take %s (%s)",
                    guest.name(),
                    Reason.join(", ", others.refused())));
        }
        Duration limit = limit(guest, maxLoss);
        Optional<Duration> loss = loss(state, guest);
        if (loss.isEmpty()) {
            against.add(
                    Reason.of("no-current-replica", "no other node holds a copy of %s's present run", guest.name()));
        } else if (loss.get().compareTo(limit) > 0) {
            against.add(Reason.of(
                    "replica-too-old",
                    "%s's newest copy elsewhere is %s old, more than %s",
                    guest.name(),
                    text(loss.get()),
                    text(limit)));
        }
        return against;
    }

    private static Duration limit(GuestState guest, Duration maxLoss) {
        Duration usual = guest.spec().replication().interval().multipliedBy(2);
        return maxLoss != null ? maxLoss : usual.compareTo(LEAST_LIMIT) < 0 ? LEAST_LIMIT : usual;
    }

    /** Null for a copy of another run, which a crash of this one may have left far behind. */
    private static Duration age(ClusterState state, Runner runner, Snapshot copy) {
        NodeState owner = state.node(runner.node());
        boolean ofThisRun = copy.epoch() == runner.epoch()
                && copy.ownerIncarnation().equals(runner.incarnation())
                && runner.incarnation().equals(owner.incarnation());
        if (!ofThisRun) {
            return null;
        }
        Duration behind = owner.sentAt().minus(copy.takenAt());
        return (behind.isNegative() ? Duration.ZERO : behind).plus(state.settings().timing().beat());
    }

    private static Reason says(GuestState guest) {
        return Reason.of(
                "drill-policy",
                "%s's specification says drill: %s",
                guest.name(),
                guest.spec().drill().name().toLowerCase(Locale.ROOT));
    }

    private static String text(Duration duration) {
        return DurationText.of(duration.truncatedTo(ChronoUnit.MILLIS));
    }
}
