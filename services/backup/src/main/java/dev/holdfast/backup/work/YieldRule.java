package dev.holdfast.backup.work;

import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** When a proof must give way: a guest comes to its node, or the node stops. */
public final class YieldRule {

    private final String node;
    private final Set<Runner> before;

    /** The guests as they are when the proof begins. */
    public YieldRule(String node, Collection<GuestState> guests) {
        this.node = node;
        this.before = guests.stream().flatMap(guest -> guest.runners().stream()).collect(Collectors.toSet());
    }

    /** Why the proof must end now; empty if it may go on. */
    public Optional<String> reason(Collection<GuestState> guests, boolean stopping) {
        if (stopping) {
            return Optional.of("node " + node + " is stopping");
        }
        return guests.stream()
                .filter(this::comesHere)
                .findFirst()
                .map(guest -> "node " + node + " is to start guest " + guest.name());
    }

    private boolean comesHere(GuestState guest) {
        return switch (guest.phase()) {
            case GuestPhase.Handing handing -> handing.target().equals(node);
            case GuestPhase.Promoting promoting -> promoting.node().equals(node);
            case GuestPhase.Promoted promoted -> promoted.node().equals(node);
            case GuestPhase.Starting starting -> starting.runner().node().equals(node);
            // A start may begin and end between two looks.
            case GuestPhase.Running running ->
                running.runner().node().equals(node) && !before.contains(running.runner());
            case GuestPhase.Idle _, GuestPhase.Stopping _, GuestPhase.Errored _ -> false;
        };
    }
}
