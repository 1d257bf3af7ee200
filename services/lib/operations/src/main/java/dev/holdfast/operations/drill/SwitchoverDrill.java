package dev.holdfast.operations.drill;

import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.decide.verify.DrillRule;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Plans a drill that moves guests to another node and back, and reports on it. */
public final class SwitchoverDrill {

    private static final Duration MOVED_WITHIN = Duration.ofMinutes(1);

    private final OperationContext context;
    private final Duration maxLoss;
    private final ClusterState before;
    private final List<String> guests;
    private final List<String> against = new ArrayList<>();

    /**
     * Says what will happen, and changes nothing.
     *
     * @param named the guests; all that allow it if there are none
     * @param maxLoss how old a replica may be; null for the usual limit
     */
    public SwitchoverDrill(OperationContext context, List<String> named, Duration maxLoss) {
        this.context = context;
        this.maxLoss = maxLoss;
        this.before = new SettingsReader(context.access()).state();
        this.guests = named.isEmpty() ? movable(before) : named;
        for (String name : guests) {
            DrillRule.againstMoving(before, KnownGuest.named(before.guests(), name), maxLoss)
                    .forEach(reason -> against.add(reason.text()));
            context.say(name + " will move to another node and back: "
                    + (LiveMoves.isExpected(before, before.guests().get(name), null)
                            ? "two live migrations"
                            : "two outages " + Expected.ofMove(context.access(), name))
                    + ", no data loss");
        }
    }

    private static List<String> movable(ClusterState state) {
        List<String> movable = state.guests().values().stream()
                .filter(guest -> guest.isWanted() && guest.spec().drill() != DrillPolicy.FORBIDDEN)
                .map(GuestState::name)
                .toList();
        if (movable.isEmpty()) {
            throw Failure.failed(
                    "no guest to move. A drill needs a guest that is requested to run and does not have 'drill: forbidden'");
        }
        return movable;
    }

    /** Why the cluster would refuse it; empty if it would not. */
    public List<String> against() {
        return against;
    }

    /** @param within how long a guest may take to answer again; null for the usual time */
    public DrillReport run(Duration within) {
        Instant begun = Instant.now();
        Outcome outcome =
                new MoveDrill(new Stage(context), maxLoss, within == null ? MOVED_WITHIN : within).run(guests);
        return DrillReport.of(context, outcome, before.decisions(), begun, Duration.ZERO);
    }
}
