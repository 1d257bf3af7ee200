package dev.holdfast.core.health;

import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.function.Predicate;

/** What planned work still waits for, and what it has achieved. */
public final class PlanProgress {

    private PlanProgress() {}

    /** Rule D4: the nodes that may run guests, and have not shown that they keep to the settings in force. */
    public static List<String> awaited(ClusterState state) {
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(node ->
                        node.mayRunWhatItNames() || !state.guestsOn(node.name()).isEmpty())
                .filter(node -> node.settingsVersion() != state.settings().version()
                        || node.isDisarmed() != state.settings().hasEndlessLease())
                .map(NodeState::name)
                .toList();
    }

    /** Whether the machine's writes would wait for the log if cables were pulled (M2). A live migration begins with a mirror. */
    public static boolean needsTheNetwork(GuestState guest) {
        return guest.openMigration().isPresent()
                || !guest.runners().isEmpty()
                        && guest.mirror() != null
                        && guest.mirror().takesWrites();
    }

    /** That the cluster is stopped, and what the stop has not achieved. */
    public static Reason outcomeOfStop(ClusterState state) {
        String running = named(state, guest -> !guest.runners().isEmpty());
        String uncopied = named(
                state,
                guest -> guest.isWanted()
                        && guest.lastWriter() != null
                        && guest.replicas().values().stream()
                                .noneMatch(copy -> guest.plan().isFinal(copy, guest.finalSnapshot())));
        return Reason.of(
                "stop-complete",
                "the cluster is stopped%s%s",
                running.isEmpty() ? "" : Reason.of("stop-left-running", "; these may still run: %s", running),
                uncopied.isEmpty() ? "" : Reason.of("stop-left-uncopied", "; these have no last copy: %s", uncopied));
    }

    private static String named(ClusterState state, Predicate<GuestState> which) {
        return String.join(
                ", ",
                state.guests().values().stream()
                        .filter(which)
                        .map(GuestState::name)
                        .toList());
    }
}
