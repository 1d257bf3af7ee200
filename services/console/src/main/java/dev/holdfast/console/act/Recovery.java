package dev.holdfast.console.act;

import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.VolumeEvent.VolumeReinstated;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.cost.DryRun;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.SnapshotText;
import java.time.Duration;
import java.util.Optional;

/** Where a guest would start after an act, and with which data. */
final class Recovery {
    private static final String SINCE_SNAPSHOT =
            "All that it wrote after that snapshot is lost. How much that is, is unknown.";
    private static final String SINCE_RESTART = "What it wrote since its last restart is lost.";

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
                .map(order -> guest + " starts on node " + order.node() + " from " + source(order) + ". " + loss(order))
                .or(() -> reinstatement(run, guest)
                        .map(back -> guest + " goes back to its volume on node " + back.node() + ". "
                                + loss(back.dataLoss(), SINCE_RESTART)))
                .or(() -> run.events(StartGuest.class)
                        .filter(order -> order.guest().equals(guest))
                        .map(order -> guest + " starts on node " + order.node() + ".")
                        .findFirst())
                .or(() -> Optional.ofNullable(after)
                        .map(GuestState::waiting)
                        .map(waiting -> guest + " does not start yet: " + PlainReason.of(waiting.reason()) + "."));
    }

    /** The copy that the guest goes on from; empty if the act chooses none. */
    static Optional<String> source(DryRun run, String guest) {
        return promotion(run, guest)
                .map(Recovery::source)
                .or(() -> reinstatement(run, guest).map(back -> "its volume on node " + back.node()));
    }

    private static String source(PromoteReplica order) {
        return order.mirror() == null ? "snapshot " + SnapshotText.of(order.minimum()) : "its mirror";
    }

    private static Optional<VolumeReinstated> reinstatement(DryRun run, String guest) {
        return run.events(VolumeReinstated.class)
                .filter(back -> back.guest().equals(guest))
                .findFirst();
    }

    private static String loss(PromoteReplica order) {
        return loss(order.dataLoss(), order.mirror() == null ? SINCE_SNAPSHOT : SINCE_RESTART);
    }

    private static String loss(Duration window, String ifUnknown) {
        if (window == null) {
            return ifUnknown;
        }
        return window.isZero() ? "No data is lost." : "The last " + Span.of(window) + " of its data are lost.";
    }
}
