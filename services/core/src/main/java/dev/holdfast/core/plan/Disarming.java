package dev.holdfast.core.plan;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;

/**
 * Protection is off (rules D1 to D5). Once the settings no longer say so, it is coming back.
 *
 * @param until when the cluster arms itself, by its clock
 */
public record Disarming(String who, String why, Duration until) {

    /** What the heartbeats of a disarmed node name, so R3 and R6 hold as ever. */
    public static final Duration LEASE = Duration.ofDays(365);

    /** Whether a lease, with or without the watchdog time, is that of a disarmed node. */
    public static boolean isEndless(Duration lease) {
        return lease.compareTo(LEASE) >= 0;
    }

    /**
     * What would be left of a node's lease if it were the usual one. Only that says whether the log still answers the node.
     *
     * @param settings null if none are known
     */
    public static Duration usualMargin(ClusterSettings settings, Duration margin) {
        if (settings == null || margin.toDays() == 0) {
            return margin;
        }
        Duration left = margin.minus(LEASE).plus(settings.timing().lease());
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Whether the machine's writes would wait for the log if cables were pulled (M2). A live migration begins with a mirror. */
    public static boolean needsTheNetwork(GuestState guest) {
        return guest.openMigration().isPresent()
                || !guest.runners().isEmpty()
                        && guest.mirror() != null
                        && guest.mirror().takesWrites();
    }

    /** Rule D4: the nodes that may run guests, and have not shown that they keep to the settings in force. */
    public static List<String> awaited(ClusterState state) {
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(node ->
                        node.mayRunWhatItNames() || !state.guestsOn(node.name()).isEmpty())
                .filter(node -> node.settingsVersion() != state.settings().version()
                        || node.isDisarmed() != state.settings().disarmed())
                .map(NodeState::name)
                .toList();
    }
}
