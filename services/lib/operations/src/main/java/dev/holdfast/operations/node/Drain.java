package dev.holdfast.operations.node;

import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.decide.snapshot.LastCopies;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says that a node is to be stopped, and waits until none of its guests needs it any more. */
public final class Drain {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Operator operator;
    private final Consumer<String> progress;

    public Drain(Operator operator, Consumer<String> progress) {
        this.operator = operator;
        this.progress = progress;
    }

    /**
     * Asks and waits. A node that is not live has nothing to give away in an orderly way, which is not an error.
     *
     * @param leaving what is asked of the node
     * @param moving how long its guests may take, beside the time that they have to stop by their specifications
     * @throws Failure if guests are still there after that time, with what they wait for
     */
    public void run(OperatorCommand.NodeRequest leaving, Duration moving) {
        String node = leaving.node();
        if (!state().node(node).isLive()) {
            progress.accept(node + " is not live, so its guests cannot be moved by a switchover");
            return;
        }
        progress.accept(operator.ask(leaving).orFailed().text());
        Duration within = moving.plus(longestStop(node));
        boolean isEmpty = Waiting.until(() -> holding(node).isEmpty(), within, BETWEEN_LOOKS);
        // A live migration takes as long as its memory needs, and ends by itself.
        while (!isEmpty && state().node(node).isLive() && holding(node).stream().anyMatch(guest -> guest.openMigration().isPresent())) {
            progress.accept("still migrating: " + holding(node).stream().map(GuestState::name).collect(Collectors.joining(", ")));
            isEmpty = Waiting.until(() -> holding(node).isEmpty(), within, BETWEEN_LOOKS);
        }
        if (!isEmpty) {
            throw Failure.failed("guests still on " + node + " after " + within.toSeconds() + " s: "
                    + holding(node).stream().map(Drain::reason).collect(Collectors.joining("; "))
                    + ". The node keeps running but accepts no guests. To stop it with its guests, use 'node stop --no-drain'");
        }
        awaitLastCopies(node, within);
        OnlyOnNode.warnings(state(), node).forEach(progress);
    }

    /** The node may be stopped without them, because its disk keeps the data. A replacement or a removal is refused then. */
    private void awaitLastCopies(String node, Duration within) {
        List<String> copying = beingCopied(node);
        if (!copying.isEmpty()) {
            progress.accept("copying the stopped guests to other nodes: " + String.join(", ", copying));
            Waiting.until(() -> beingCopied(node).isEmpty(), within, BETWEEN_LOOKS);
        }
        ClusterState state = state();
        for (GuestState guest : state.guests().values()) {
            String failure = guest.plan().lastCopy() == null ? null : guest.plan().lastCopy().failure();
            if (guest.isAtRest() && guest.hasUnsavedDataOn(node)) {
                progress.accept("warning: the newest data of %s is only on %s%s"
                        .formatted(guest.name(), node, failure == null ? "" : ": " + PlainReason.of(failure)));
            } else if (failure != null && guest.hasNewestVolumeOn(node)) {
                progress.accept("warning: a last copy of %s has failed: %s".formatted(guest.name(), PlainReason.of(failure)));
            }
        }
    }

    private List<String> beingCopied(String node) {
        ClusterState state = state();
        return state.guests().values().stream()
                .filter(guest -> LastCopies.isUnderWay(state, guest, node))
                .map(GuestState::name)
                .toList();
    }

    private Duration longestStop(String node) {
        return holding(node).stream()
                .map(guest -> guest.spec().stopGrace())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private List<GuestState> holding(String node) {
        ClusterState state = state();
        // One that is on its way to the node arrives first, and then leaves again.
        Stream<GuestState> arriving = state.guests().values().stream().filter(guest -> node.equals(guest.destination())
                || guest.openMigration().filter(open -> open.source().node().equals(node)).isPresent());
        return Stream.concat(Departure.holding(state, node).stream(), arriving).distinct().toList();
    }

    private ClusterState state() {
        return new StateReader(operator.access()).state();
    }

    private static String reason(GuestState guest) {
        return guest.name() + (guest.waiting() == null ? "" : " (" + PlainReason.of(guest.waiting().reason()) + ")");
    }
}
