package dev.holdfast.core.decide.replica;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.Optional;

/** Rule M7: a machine whose run is lost before it had a copy goes back to the {@link PreviousCopy}, and loses only that run. */
public final class PreviousCopies {

    private PreviousCopies() {}

    /**
     * The previous copy, if it is the best that a node can start from now.
     *
     * @param isAccepted whether a person accepts a loss, and so may prefer an older replica to a node that has refused this copy
     */
    public static Optional<PreviousCopy> best(
            ClusterState state, GuestState guest, Candidates candidates, boolean isAccepted) {
        return guest.previousCopy()
                .filter(copy -> candidates.ranked().stream()
                        .filter(node -> !guest.isDamagedOn(node))
                        .noneMatch(node -> guest.replicas().get(node).epoch() > copy.epoch()))
                .filter(copy -> copy.mirror() == null
                        ? canReinstate(state, guest, copy.node())
                        : candidates.ranked().contains(copy.node()))
                .filter(copy -> !(isAccepted && isChosen(guest, copy) && isRefused(guest, candidates, copy.node())));
    }

    private static boolean canReinstate(ClusterState state, GuestState guest, String node) {
        return guest.liveCopies().contains(node)
                && !guest.asideAsked().containsKey(node)
                && !guest.isDamagedOn(node)
                && guest.replacement() == null
                && Candidates.refusalOfNode(state, guest, node) == null;
    }

    private static boolean isRefused(GuestState guest, Candidates candidates, String node) {
        return !node.equals(candidates.best())
                && (guest.supervised().passedOver().contains(node) || guest.isDamagedOn(node));
    }

    private static boolean isChosen(GuestState guest, PreviousCopy copy) {
        return copy.chosenAfter() == guest.lastWriter().epoch();
    }

    /** Orders that copy to be used, or says why the guest waits for a person. */
    public static Optional<Reason> recover(Turn turn, GuestState guest, PreviousCopy copy) {
        ClusterState state = turn.state();
        Duration loss = DataLoss.since(state, guest, copy);
        Optional<Reason> obstacle =
                guest.acceptsAnyLoss() || isChosen(guest, copy) ? Optional.empty() : obstacle(state, guest, copy, loss);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        long epoch = state.epochs() + 1;
        String node = copy.node();
        turn.decide(
                Rule.PLACEMENT,
                copy.mirror() == null
                        ? new VolumeEvent.VolumeReinstated(guest.name(), node, epoch, loss)
                        : new GuestEvent.PromoteReplica(
                                guest.name(),
                                epoch,
                                node,
                                state.node(node).incarnation(),
                                guest.replicas().get(node),
                                loss,
                                null,
                                copy.mirror()));
        return Optional.empty();
    }

    private static Optional<Reason> obstacle(ClusterState state, GuestState guest, PreviousCopy copy, Duration loss) {
        Optional<String> ahead = guest.replicas().keySet().stream()
                .filter(node -> !guest.isDamagedOn(node))
                .filter(node ->
                        state.node(node).isLive() && guest.replicas().get(node).epoch() > copy.epoch())
                .findFirst();
        if (ahead.isPresent()) {
            return Optional.of(Reason.of(
                    "later-replica-refused",
                    "%s holds a newer replica than %s, and cannot take the guest; mend that, or accept the loss",
                    ahead.get(),
                    copy.node()));
        }
        return DataLoss.exceedsLimit(guest, loss)
                ? Optional.of(Reason.of(
                        "restart-not-copied",
                        "%s has every write from before its restart, but the %s since are only on %s; accept the "
                                + "loss or bring back %3$s",
                        copy.node(),
                        loss == null
                                ? Reason.of("unknown-writes", "writes")
                                : Reason.of("milliseconds", "%s ms", loss.toMillis()),
                        guest.lastWriter().node()))
                : Optional.empty();
    }

    /** The copy whose promotion on that node is under way. */
    public static Optional<PreviousCopy> promotedOn(GuestState guest, String node) {
        return guest.previousCopy().filter(copy -> copy.isMirrorOn(node) && isChosen(guest, copy));
    }

    /** It is tried again, unless that is hopeless or a person has given it up. */
    public static void notPromoted(Turn turn, GuestState guest, PreviousCopy copy, String reason) {
        if (reason.startsWith(Mirror.UNUSABLE) || guest.lossAccepted()) {
            turn.decide(
                    Rule.R11_PROMOTION,
                    Reason.of("promotion-failed", "%s", reason),
                    text -> new VolumeEvent.PreviousCopyDropped(guest.name(), copy.node(), text));
        }
    }
}
