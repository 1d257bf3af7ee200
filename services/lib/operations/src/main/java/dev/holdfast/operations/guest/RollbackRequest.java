package dev.holdfast.operations.guest;

import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.StateReader;
import java.util.function.Consumer;

/** Rolls a guest back. Its node is asked first whether there is room, and which disks the snapshot lacks. */
public record RollbackRequest(OperationContext context, String guest, String snapshot) {

    /** @param beforehand hears what will happen, and may throw to prevent it */
    public Operator.Answer run(Consumer<String> beforehand) {
        ClusterState state = new StateReader(context.access()).state();
        GuestState known = state.guests().get(guest);
        var check = new OperatorCommand.RequestAction(guest, GuestAction.CHECK_ROLLBACK, null, snapshot);
        String found = "";
        if (known != null && isAtHand(state, known) && context.operator().canAsk(check)) {
            Operator.Answer checked = context.operator().ask(check);
            // A stopped guest goes back only at its next start, and there may be room by then.
            if (!checked.accepted() && !known.runners().isEmpty()) {
                return checked.withText(checked.text() + ". Nothing was done");
            }
            found = " " + checked.text() + ".";
        }
        beforehand.accept(guest + " goes back to snapshot " + snapshot
                + ". What it wrote since is kept only as a branch." + found);
        return context.operator().ask(new OperatorCommand.RollBack(guest, snapshot));
    }

    /** Otherwise the cluster refuses the rollback, or another node carries it out. */
    private boolean isAtHand(ClusterState state, GuestState known) {
        return known.lastWriter() != null
                && state.node(known.lastWriter().node()).isLive()
                && known.snapshot(snapshot)
                        .filter(named ->
                                named.nodes().contains(known.lastWriter().node()))
                        .isPresent();
    }
}
