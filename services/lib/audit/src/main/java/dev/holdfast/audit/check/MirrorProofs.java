package dev.holdfast.audit.check;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Which mirrors the decisions alone prove complete (rule M4). Written apart from the core, so that its mistakes do not hide here. */
final class MirrorProofs {
    private final Map<String, Mirror> inSync = new HashMap<>();

    /** Those that were in sync when their run ended. They prove nothing about a later run (rule M7). */
    private final Map<String, Mirror> previous = new HashMap<>();

    /** Begins anew with what a checkpoint says. */
    void reset(ClusterState state) {
        inSync.clear();
        previous.clear();
        state.guests()
                .forEach((name, guest) -> guest.previousCopy().ifPresent(copy -> previous.put(name, copy.mirror())));
        state.guests().forEach((name, guest) -> guest.completeMirror().ifPresent(mirror -> inSync.put(name, mirror)));
    }

    /** Takes a decision, and says what is wrong if it promotes a mirror without a proof. */
    Optional<String> take(Decision decision) {
        switch (decision.event()) {
            case MirrorEvent.MirrorChanged(String guest, Mirror mirror) ->
                changed(guest, mirror.recordedAs(decision.sequence()));
            case GuestEvent.StartConfirmed started -> runEnded(started.guest());
            case GuestEvent.GuestRemoved removed -> {
                inSync.remove(removed.guest());
                previous.remove(removed.guest());
            }
            case StorageEvent.GuestRenamed renamed -> {
                inSync.put(renamed.guest(), inSync.remove(renamed.from()));
                previous.put(renamed.guest(), previous.remove(renamed.from()));
            }
            case ClusterEvent.ClusterFrozen _ -> {
                inSync.clear();
                previous.clear();
            }
            case GuestEvent.PromoteReplica order
            when order.mirror() != null && !isProven(order) -> {
                return Optional.of("promotes the mirror of " + order.guest() + " on " + order.node()
                        + ", which decision " + order.mirror().decision() + " does not prove complete");
            }
            default -> {}
        }
        return Optional.empty();
    }

    private void changed(String guest, Mirror mirror) {
        inSync.put(guest, mirror.stage() == Mirror.Stage.IN_SYNC ? mirror : null);
    }

    private void runEnded(String guest) {
        Optional.ofNullable(inSync.remove(guest)).ifPresent(mirror -> previous.put(guest, mirror));
    }

    private boolean isProven(GuestEvent.PromoteReplica order) {
        boolean statesLoss = !Duration.ZERO.equals(order.dataLoss());
        return order.node().equals(order.mirror().node())
                && (order.mirror().equals(inSync.get(order.guest()))
                        || statesLoss && order.mirror().equals(previous.get(order.guest())));
    }
}
