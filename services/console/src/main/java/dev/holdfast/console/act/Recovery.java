package dev.holdfast.console.act;

import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.PlainReason;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.cost.DryRun;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.SnapshotText;
import java.util.Optional;

/** Where a guest would start after an act, and with which data. */
final class Recovery {

    private Recovery() {}

    static Optional<PromoteReplica> promotion(DryRun run, String guest) {
        return run.events(PromoteReplica.class)
                .filter(order -> order.guest().equals(guest))
                .findFirst();
    }

    /** Empty if the act does not start the guest, and it does not wait either. */
    static Optional<String> of(DryRun run, String guest) {
        GuestState after = run.after().guests().get(guest);
        return promotion(run, guest)
                .map(order -> guest + " starts on node " + order.node() + " from snapshot "
                        + SnapshotText.of(order.minimum()) + ". " + loss(order))
                .or(() -> run.events(StartGuest.class)
                        .filter(order -> order.guest().equals(guest))
                        .map(order -> guest + " starts on node " + order.node() + ".")
                        .findFirst())
                .or(() -> Optional.ofNullable(after)
                        .map(GuestState::waiting)
                        .map(waiting -> guest + " does not start yet: " + PlainReason.of(waiting.reason()) + "."));
    }

    private static String loss(PromoteReplica order) {
        if (order.dataLoss() == null) {
            return "All that it wrote after that snapshot is lost. How much that is, is unknown.";
        }
        return order.dataLoss().isZero()
                ? "No data is lost."
                : "The last " + Span.of(order.dataLoss()) + " of its data are lost.";
    }
}
