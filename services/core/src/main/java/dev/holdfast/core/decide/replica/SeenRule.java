package dev.holdfast.core.decide.replica;

import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.Request;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A command that carries what the person saw is refused if that has changed in a way that matters to it.
 *
 * <pre>
 * any request                          it is another cluster
 * ConfirmOff, EndPromises              the node has sent a heartbeat since, or has a newer incarnation
 * drain, shutdown, replace, drill      the node has a newer incarnation
 * AcceptLoss                           the guest was started since, or the snapshot is another, or the loss larger
 * ClearGuest                           the guest was started since
 * switchover, drill, stop, disable     the guest is on another node
 * DeleteGuestData                      there was no such guest, and now there is
 * </pre>
 */
public final class SeenRule {

    private SeenRule() {}

    /**
     * What a person sees who asks for that in this state.
     *
     * @param state must have settings
     * @param newest the newest heartbeat of a node that was shown, as the published state may lag; empty for none
     */
    public static Seen of(ClusterState state, Request request, Function<String, Optional<Heartbeat>> newest) {
        String cluster = state.settings().clusterId();
        return switch (request) {
            case OperatorCommand.AttentionRequest _ -> new Seen(cluster, null, null);
            case OperatorCommand.NodeRequest about ->
                new Seen(cluster, node(state.node(about.node()), newest.apply(about.node())), null);
            default -> new Seen(cluster, null, guest(state, request));
        };
    }

    private static Seen.Node node(NodeState node, Optional<Heartbeat> newest) {
        Stream<Seen.Node> decided = Stream.ofNullable(node.incarnation()).map(it -> new Seen.Node(it, node.sentAt()));
        return Stream.concat(decided, newest.stream().map(beat -> new Seen.Node(beat.incarnation(), beat.sentAt())))
                .max(Comparator.comparing(Seen.Node::incarnation).thenComparing(Seen.Node::sentAt))
                .orElse(null);
    }

    private static Seen.Guest guest(ClusterState state, Request request) {
        GuestState guest = state.guests().get(request.target());
        if (guest == null) {
            return null;
        }
        Stream<Runner> written = Stream.ofNullable(guest.lastWriter())
                .map(writer -> new Runner(writer.node(), writer.incarnation(), writer.epoch()));
        Optional<Runner> last = Stream.of(
                        guest.runners().stream(), guest.discharged().stream().map(Discharged::runner), written)
                .flatMap(Function.identity())
                .max(Comparator.comparingLong(Runner::epoch));
        PreviousCopy previous = request instanceof OperatorCommand.AcceptLoss ? toGoBackTo(state, guest) : null;
        if (previous != null) {
            return new Seen.Guest(
                    last.orElseThrow().epoch(),
                    last.get().node(),
                    nameOf(previous),
                    DataLoss.since(state, guest, previous));
        }
        Snapshot next = request instanceof OperatorCommand.AcceptLoss ? toPromote(state, guest) : null;
        return new Seen.Guest(
                last.map(Runner::epoch).orElse(0L),
                last.map(Runner::node).orElse(null),
                next == null ? null : next.id(),
                next == null ? null : DataLoss.of(state, guest, next));
    }

    private static PreviousCopy toGoBackTo(ClusterState state, GuestState guest) {
        return PreviousCopies.best(state, guest, Candidates.of(state, guest, null), true)
                .orElse(null);
    }

    /** It stands where the id of a snapshot would. */
    private static String nameOf(PreviousCopy copy) {
        return "all of epoch " + copy.epoch() + " on " + copy.node();
    }

    private static Snapshot toPromote(ClusterState state, GuestState guest) {
        String best = Candidates.of(state, guest, null).best();
        return best == null ? null : guest.replicas().get(best);
    }

    /** The new facts that refuse the command; null if it carries nothing seen, or nothing that matters has changed. */
    public static Reason refusalOf(ClusterState state, OperatorCommand command) {
        Seen seen = command.seen();
        if (seen == null) {
            return null;
        }
        if (!seen.clusterId().equals(state.settings().clusterId())) {
            return Reason.of(
                    "other-cluster",
                    "this is cluster %s, not the one that you saw; nothing was done",
                    state.settings().clusterId());
        }
        Reason changed = switch (command.request()) {
            case OperatorCommand.AttentionRequest _,
                    OperatorCommand.BackupCommand _,
                    OperatorCommand.BeginMaintenance _,
                    OperatorCommand.EndMaintenance _ -> null;
            case OperatorCommand.NodeRequest request -> ofNode(state.node(request.node()), request, seen.node());
            default -> ofGuest(state, command.request(), seen.guest());
        };
        return changed == null ? null : Reason.of("look-again", "%s; look again before you repeat this", changed);
    }

    /** The person may have seen heartbeats that are not decided upon yet: only what is newer here is news. */
    private static Reason ofNode(NodeState node, Request request, Seen.Node seen) {
        if (node.incarnation() == null) {
            return null;
        }
        String liveness = node.liveness().word();
        if (seen == null || node.incarnation().isNewerThan(seen.incarnation())) {
            return Reason.of(
                    "node-started-since",
                    "%s has started since you looked: it is incarnation %s now, and %s",
                    node.name(),
                    node.incarnation(),
                    liveness);
        }
        boolean hasSent =
                node.incarnation().equals(seen.incarnation()) && node.sentAt().compareTo(seen.sentAt()) > 0;
        return hasSent
                        && (request instanceof OperatorCommand.ConfirmOff
                                || request instanceof OperatorCommand.EndPromises)
                ? Reason.of(
                        "heartbeat-since",
                        "%s has sent a heartbeat since you looked, so it was not off; it is %s now",
                        node.name(),
                        liveness)
                : null;
    }

    private static Reason ofGuest(ClusterState state, Request request, Seen.Guest seen) {
        Seen.Guest now = guest(state, request);
        if (now == null) {
            return null;
        }
        String name = request.target();
        Seen.Guest before = seen == null ? new Seen.Guest(0, null, null, null) : seen;
        Reason started = now.epoch() == before.epoch()
                ? null
                : Reason.of(
                        "guest-started-since",
                        "%s was started since you looked: on %s, under epoch %s",
                        name,
                        now.node(),
                        now.epoch());
        return switch (request) {
            case OperatorCommand.AcceptLoss _ -> started != null ? started : ofLoss(state, name, before, now);
            case OperatorCommand.ClearGuest _ -> started;
            case OperatorCommand.DeleteGuestData _ ->
                seen == null ? Reason.of("guest-added-since", "%s was added since you looked", name) : null;
            case OperatorCommand.Switchover _,
                    OperatorCommand.DrillGuest _,
                    OperatorCommand.RequestStop _,
                    OperatorCommand.RequestDisable _ -> Objects.equals(now.node(), before.node()) ? null : started;
            default -> null;
        };
    }

    /** An unknown loss is larger than any other. */
    private static Reason ofLoss(ClusterState state, String name, Seen.Guest seen, Seen.Guest now) {
        if (now.snapshot() == null) {
            return seen.snapshot() == null
                    ? null
                    : Reason.of("seen-snapshot-gone", "no live node can start %s from the snapshot that you saw", name);
        }
        if (!now.snapshot().equals(seen.snapshot())) {
            return Reason.of(
                    "other-snapshot",
                    "%s would now start from another snapshot (%s) and lose %s",
                    name,
                    toGoBackTo(state, state.guests().get(name)) != null
                            ? now.snapshot()
                            : toPromote(state, state.guests().get(name)),
                    text(now.loss()));
        }
        boolean isLarger =
                seen.loss() != null && (now.loss() == null || now.loss().compareTo(seen.loss()) > 0);
        return isLarger
                ? Reason.of("loss-grew", "%s would now lose %s, not %s", name, text(now.loss()), text(seen.loss()))
                : null;
    }

    private static Reason text(Duration loss) {
        return loss == null
                ? Reason.of("unknown-time", "an unknown time")
                : Reason.of("milliseconds", "%s ms", loss.toMillis());
    }
}
