package dev.holdfast.core.decide.start;

import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.MirrorRules;
import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.decide.placement.StorageFaults;
import dev.holdfast.core.decide.placement.Waits;
import dev.holdfast.core.decide.replica.DataLoss;
import dev.holdfast.core.decide.replica.PreviousCopies;
import dev.holdfast.core.decide.replica.TargetsRule;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Which copy a guest starts from when its newest volume cannot be had: its mirror, else the copy of its previous run, else the
 * freshest replica. A loss beyond its limit waits for a person (rule R11).
 */
final class Promotions {

    private Promotions() {}

    static boolean begin(Turn turn, GuestState guest) {
        ClusterState state = turn.state();
        String writer = guest.lastWriter().node();
        // A promotion there would replace the newest volume, which may be sound again by then.
        boolean skipsWriter = guest.isDamagedOn(writer) && !guest.lossAccepted();
        Candidates candidates = Candidates.of(state, guest, skipsWriter ? writer : null);
        String best = candidates.best();
        if (best != null && Starts.usedUp(guest)) {
            return Starts.relocate(turn, guest, candidates);
        }
        if (best != null && MirrorRules.promote(turn, guest, candidates)) {
            return true;
        }
        Optional<PreviousCopy> previous = PreviousCopies.best(state, guest, candidates, guest.lossAccepted());
        Optional<Reason> obstacle;
        if (previous.isPresent()) {
            obstacle = PreviousCopies.recover(turn, guest, previous.get());
        } else {
            obstacle = best == null
                    ? Optional.of(whyNoNode(state, guest))
                    : promoteReplica(turn, guest, withinLimit(state, guest, candidates));
        }
        return obstacle.isEmpty() || Waits.waits(turn, guest, withDamage(guest, obstacle.get()), candidates.refused());
    }

    /** The best node may have an older replica than the next. Since rules 4 nobody is asked while one is within the limit. */
    private static String withinLimit(ClusterState state, GuestState guest, Candidates candidates) {
        return candidates.ranked().stream()
                .filter(_ -> state.hasRules(RulesVersion.V4) && !guest.lossAccepted())
                .filter(node -> !DataLoss.exceedsLimit(
                        guest, DataLoss.of(state, guest, guest.replicas().get(node))))
                .findFirst()
                .orElse(candidates.best());
    }

    private static Reason withDamage(GuestState guest, Reason reason) {
        String writer = guest.lastWriter().node();
        return guest.isDamagedOn(writer)
                ? Reason.of("damaged-and-waits", "%s; %s", StorageFaults.cause(guest, writer), reason)
                : reason;
    }

    private static Reason whyNoNode(ClusterState state, GuestState guest) {
        List<Reason> byRules = guest.replicas().keySet().stream()
                .filter(node -> state.node(node).isLive())
                .map(node -> Affinity.refusal(state, guest, node))
                .filter(Objects::nonNull)
                .toList();
        if (!byRules.isEmpty()) {
            return Reason.of("refused-by-rules", "no node can take it: %s", Reason.join(", ", byRules));
        }
        boolean byPools = state.settings().nodes().stream()
                .anyMatch(node -> guest.replicas().containsKey(node) && Candidates.isRefusedByPool(state, guest, node));
        boolean byLinks = guest.replicas().keySet().stream()
                .map(state::node)
                .anyMatch(node -> node.isLive() && GuestLinks.refusal(guest.spec(), node) != null);
        String writer = guest.lastWriter().node();
        return Reason.of(
                "no-live-replica",
                "no live node holds a replica%s%s%s",
                byPools ? Reason.of("on-fit-pool", " on a pool that takes guests") : "",
                byLinks ? Reason.of("with-link", " and has a link to the guest's network") : "",
                guest.liveCopies().contains(writer)
                        ? ""
                        : Reason.of(
                                "last-writer-replaced",
                                ", and the machine of %s, which wrote last, was replaced",
                                writer));
    }

    /** Orders the promotion, or says why the guest waits for a person. */
    private static Optional<Reason> promoteReplica(Turn turn, GuestState guest, String node) {
        ClusterState state = turn.state();
        Snapshot snapshot = guest.replicas().get(node);
        Duration loss = DataLoss.of(state, guest, snapshot);
        Optional<Reason> obstacle = guest.acceptsLossAfter(snapshot)
                ? Optional.empty()
                : newerElsewhere(state, guest, node).or(() -> tooMuchLoss(guest, node, loss));
        if (obstacle.isEmpty()) {
            turn.decide(
                    Rule.PLACEMENT,
                    new GuestEvent.PromoteReplica(
                            guest.name(),
                            state.epochs() + 1,
                            node,
                            state.node(node).incarnation(),
                            snapshot,
                            loss));
        }
        return obstacle;
    }

    static Optional<Reason> newerElsewhere(ClusterState state, GuestState guest, String best) {
        return GuestLinks.awaited(state, guest, best)
                .map(node -> Reason.of(
                        "link-may-return",
                        "%s holds a newer replica than %s, and its link may return in a moment",
                        node,
                        best))
                .or(() -> TargetsRule.formerTargetAheadOf(
                                state, guest, guest.replicas().get(best))
                        .map(node -> Reason.of(
                                "former-target-ahead",
                                "%s holds a newer replica than %s; add %1$s to replication.targets, or accept the loss",
                                node,
                                best)))
                .or(() -> Affinity.farAhead(state, guest, best)
                        .map(node -> Affinity.refusal(state, guest, node))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(rule -> Reason.of(
                                "rule-keeps-newer-replica",
                                "%s, and holds a much newer replica than %s; change the rule, or accept the loss",
                                rule,
                                best)));
    }

    private static Optional<Reason> tooMuchLoss(GuestState guest, String node, Duration loss) {
        if (!DataLoss.exceedsLimit(guest, loss)) {
            return Optional.empty();
        }
        return Optional.of(MirrorRules.withMirror(
                guest,
                Reason.of(
                        "loss-too-large",
                        "promoting %s would lose %s, more than maxDataLoss %s ms; accept the loss or bring back %s",
                        node,
                        loss == null
                                ? Reason.of("unknown-time", "an unknown time")
                                : Reason.of("milliseconds", "%s ms", loss.toMillis()),
                        guest.spec().lossLimit().toMillis(),
                        guest.lastWriter().node())));
    }
}
