package dev.holdfast.core.decide.membership;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.roles.GapState;
import dev.holdfast.core.roles.VoterLoss;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.RoleObservation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Measures how long the log stands still when it loses a voter, and raises the lease of profile quick after a longer gap.
 *
 * <p>The log cannot tell a pulled plug from a killed process, whose peers notice sooner. So only a loss that was announced as a
 * rehearsal by silence counts towards a shorter lease. Any other loss can only lengthen it.
 */
public final class GapRules {

    /** The reason of a drill begins with this to announce such a rehearsal. Stored in journals, so it is never reworded. */
    public static final String REHEARSAL = "drill: silence of the node with every role";

    /** How long an announcement holds. */
    public static final Duration ANNOUNCED_FOR = Duration.ofMinutes(10);

    private GapRules() {}

    /** The losses that count, oldest first: all since the tenth newest rehearsal. */
    public static List<VoterLoss> losses(ClusterState state) {
        List<VoterLoss> all = state.nodes().values().stream()
                .filter(node -> node.roles() != null)
                .flatMap(node -> node.roles().gaps().losses().stream())
                .sorted(Comparator.comparingLong(VoterLoss::offset))
                .toList();
        List<VoterLoss> rehearsed = all.stream().filter(VoterLoss::rehearsed).toList();
        return rehearsed.size() < GapState.KEPT
                ? all
                : all.subList(all.indexOf(rehearsed.get(rehearsed.size() - GapState.KEPT)), all.size());
    }

    /** What the log has measured. */
    public static MeasuredGap measured(ClusterState state) {
        List<VoterLoss> losses = losses(state);
        return new MeasuredGap(
                (int) losses.stream().filter(VoterLoss::rehearsed).count(),
                losses.stream()
                        .map(VoterLoss::gap)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO));
    }

    /** Why settings may not name that gap; null if they may. Nobody can claim a better one than the log has measured. */
    static Reason refusalOf(ClusterState state, MeasuredGap named) {
        if (named == null
                || state.settings() != null && named.equals(state.settings().gap())) {
            return null;
        }
        MeasuredGap measured = measured(state);
        return named.losses() <= measured.losses() && named.longest().compareTo(measured.longest()) >= 0
                ? null
                : Reason.of(
                        "gap-not-measured",
                        "gap is %s; the log has measured %s: set profile quick again",
                        numbers(named),
                        numbers(measured));
    }

    private static Reason numbers(MeasuredGap gap) {
        return Reason.of("gap", "%s ms in %s rehearsed losses", gap.longest().toMillis(), gap.losses());
    }

    static void run(Turn turn) {
        if (turn.input().body() instanceof OperatorCommand command) {
            announce(turn, command);
        }
        for (String voter : turn.state().settings().voters()) {
            NodeState node = turn.state().node(voter);
            if (node.liveness() == Liveness.FENCED
                    && node.roles() != null
                    && !node.roles().gaps().waited().isZero()) {
                turn.observe(state ->
                        RoleObservation.gaps(state, voter, node.roles().gaps().lost(loss(state, node))));
            }
        }
        raiseLease(turn);
    }

    private static void announce(Turn turn, OperatorCommand command) {
        if (!(command.request() instanceof OperatorCommand.DrillNode drill)
                || !command.why().startsWith(REHEARSAL)) {
            return;
        }
        NodeState node = turn.state().node(drill.node());
        boolean accepted = turn.decisions().stream()
                .anyMatch(decision -> decision.event() instanceof ClusterEvent.CommandAnswered answer
                        && answer.commandId().equals(command.id())
                        && answer.accepted());
        if (accepted && node.roles() != null) {
            turn.observe(state -> RoleObservation.gaps(
                    state,
                    node.name(),
                    node.roles().gaps().announced(state.clock().now().plus(ANNOUNCED_FOR))));
        }
    }

    /** Null if more than this node was lost, or if the log never stood still: no failover seen is no measurement. */
    private static VoterLoss loss(ClusterState state, NodeState node) {
        GapState gaps = node.roles().gaps();
        boolean alone = !gaps.spoiled()
                && state.frozen() == null
                && state.plans().disarming() == null
                && state.liveVoters() == state.settings().voters().size() - 1;
        if (!alone || gaps.waited().compareTo(state.settings().timing().beat().multipliedBy(2)) <= 0) {
            return null;
        }
        Duration gap = Collections.min(List.of(gaps.waited().truncatedTo(ChronoUnit.MILLIS), MeasuredGap.LONGEST));
        return new VoterLoss(
                node.name(),
                node.lastOffset(),
                gap,
                gaps.announcedUntil() != null && node.roles().held().holdsAll());
    }

    /** It is a version like any other, so it waits until every node that may act runs the one in force. */
    private static void raiseLease(Turn turn) {
        ClusterSettings settings = turn.state().settings();
        if (settings.gap() == null || !settings.timing().isQuick()) {
            return;
        }
        MeasuredGap gap =
                new MeasuredGap(settings.gap().losses(), measured(turn.state()).longest());
        Duration lease = TimingRule.leaseFor(settings.timing(), gap);
        if (lease.compareTo(settings.timing().lease()) <= 0) {
            return;
        }
        Reason why = Reason.of(
                "lease-raised", "the log stood still for %s when it lost a voter", DurationText.of(gap.longest()));
        Function<String, ClusterSettings> next =
                text -> settings.next(settings.version(), settings.timing().withLease(lease), "holdfast", text)
                        .withGap(gap);
        if (SettingsRule.refusalOf(turn.state(), next.apply(why.text())) == null) {
            turn.decide(Rule.LOG_GAP, why, text -> new ClusterEvent.SettingsApplied(next.apply(text)));
        }
    }
}
