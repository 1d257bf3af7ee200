package dev.holdfast.audit.check;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.state.ClusterState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Which mirrors the decisions alone prove complete (rule M4). Written apart from the core, so that its mistakes do not hide here. */
final class MirrorProofs {
    private final Map<String, Mirror> inSync = new HashMap<>();

    /** Begins anew with what a checkpoint says. */
    void reset(ClusterState state) {
        inSync.clear();
        state.guests().forEach((name, guest) -> guest.completeMirror().ifPresent(mirror -> inSync.put(name, mirror)));
    }

    /** Takes a decision, and says what is wrong if it promotes a mirror without a proof. */
    Optional<String> take(Decision decision) {
        switch (decision.event()) {
            case MirrorEvent.MirrorChanged(String guest, Mirror mirror) ->
                inSync.put(
                        guest, mirror.stage() == Mirror.Stage.IN_SYNC ? mirror.recordedAs(decision.sequence()) : null);
            case GuestEvent.StartConfirmed _, GuestEvent.GuestRemoved _ ->
                inSync.remove(decision.event().entity());
            case StorageEvent.GuestRenamed renamed -> inSync.put(renamed.guest(), inSync.remove(renamed.from()));
            case ClusterEvent.ClusterFrozen _ -> inSync.clear();
            case GuestEvent.PromoteReplica order
            when order.mirror() != null -> {
                if (!order.mirror().equals(inSync.get(order.guest()))
                        || !order.node().equals(order.mirror().node())) {
                    return Optional.of("promotes the mirror of " + order.guest() + " on " + order.node()
                            + ", which decision " + order.mirror().decision() + " does not prove complete");
                }
            }
            default -> {}
        }
        return Optional.empty();
    }
}
