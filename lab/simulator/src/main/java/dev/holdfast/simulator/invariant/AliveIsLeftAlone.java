package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.state.ClusterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A guest is restarted as hung only after its node has said that it is silent, and never during its maintenance. */
public final class AliveIsLeftAlone extends Invariant {

    /** Per guest, the epoch whose node last said that it lives. */
    private final Map<String, Long> alive = new HashMap<>();

    private final Set<String> inMaintenance = new HashSet<>();

    @Override
    public String sentence() {
        return "a guest that gives a sign of life, or is in maintenance, is not restarted as hung";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case SupervisionEvent.ProbeExcused excused -> alive.put(excused.guest(), excused.epoch());
            case GuestEvent.GuestUnanswering silent -> alive.remove(silent.guest());
            case SupervisionEvent.GuestMaintenanceBegun begun -> inMaintenance.add(begun.guest());
            case SupervisionEvent.GuestMaintenanceEnded ended -> inMaintenance.remove(ended.guest());
            case GuestEvent.GuestRemoved removed -> inMaintenance.remove(removed.guest());
            case GuestEvent.StopGuest stop
            when stop.failing() -> {
                require(alive.getOrDefault(stop.guest(), -1L) != stop.epoch(), stop.summary() + ", although it lives");
                require(!inMaintenance.contains(stop.guest()), stop.summary() + ", although it is in maintenance");
            }
            default -> {}
        }
    }
}
