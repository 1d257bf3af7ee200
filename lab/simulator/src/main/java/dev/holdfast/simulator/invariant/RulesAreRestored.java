package dev.holdfast.simulator.invariant;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The end state of strict rules: in a repaired cluster, running guests break one only if no move can mend that. */
public final class RulesAreRestored extends Invariant {

    @Override
    public String sentence() {
        return "in a repaired cluster a group that can be together is together, and guests that can be apart are apart";
    }

    @Override
    public Optional<String> pending(ClusterState state) {
        if (state.isHalted() || state.isHeld()) {
            return Optional.empty();
        }
        PlacementModel model = new PlacementModel(state);
        return state.guests().values().stream()
                .filter(guest -> guest.isWanted() && model.answers(guest.name()))
                .flatMap(guest -> broken(model, guest)
                        .flatMap(rule ->
                                refuge(model, guest).map(node -> rule + ", though " + node + " takes its group"))
                        .stream())
                .findFirst();
    }

    private static Optional<String> broken(PlacementModel model, GuestState guest) {
        String node = nodeOf(guest);
        String runs = guest.name() + " runs on " + node;
        return model.group(guest).stream()
                .filter(other -> model.answers(other.name()) && !nodeOf(other).equals(node))
                .map(other -> runs + " and its partner " + other.name() + " on " + nodeOf(other))
                .findFirst()
                .or(() -> model.rivals(guest)
                        .filter(rival ->
                                model.answers(rival.name()) && nodeOf(rival).equals(node))
                        .map(rival -> runs + " beside its rival " + rival.name())
                        .findFirst());
    }

    /** A node that takes its whole group, and has all members that a person has pinned by pausing their replication. */
    private static Optional<String> refuge(PlacementModel model, GuestState guest) {
        List<GuestState> running = model.group(guest).stream()
                .filter(member -> member.phase() instanceof GuestPhase.Running)
                .toList();
        if (running.stream().anyMatch(member -> isLeftAlone(model.state(), member))) {
            return Optional.empty();
        }
        return model.state().settings().nodes().stream()
                .filter(node -> model.takesGroup(guest, node))
                .filter(node -> running.stream()
                        .allMatch(member -> nodeOf(member).equals(node)
                                || !member.replication().isPaused()))
                .findFirst();
    }

    /** A person has it ignored or in maintenance, or it rests after a failed move. */
    private static boolean isLeftAlone(ClusterState state, GuestState guest) {
        Duration rest = guest.plan().restsUntil();
        return !guest.isWanted()
                || guest.supervised().maintenance() != null
                || rest != null && state.clock().now().compareTo(rest) < 0;
    }

    private static String nodeOf(GuestState guest) {
        return ((GuestPhase.Running) guest.phase()).runner().node();
    }
}
