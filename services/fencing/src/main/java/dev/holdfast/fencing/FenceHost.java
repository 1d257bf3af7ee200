package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What power fencing needs of one incarnation of its node. */
public interface FenceHost {

    String node();

    Incarnation incarnation();

    /** Whether its guard is armed, and the log has acknowledged a heartbeat within {@link #logPatience}. Promises do not count. */
    boolean holdsLease();

    /** The witness clock of the incarnation. */
    Duration clock();

    /** The settings in force; empty before they were read. */
    Optional<ClusterSettings> settings();

    /** The nodes as the log has them, by name. */
    Map<String, NodeState> nodes();

    /** Writes to {@code fence.reports}. It may block; what is lost is not repeated. */
    void report(String about, Message report);

    /** Asks the cluster in this node's name. It may block; the answer is not waited for. */
    void ask(OperatorCommand command);

    default Duration logPatience() {
        return settings().map(ClusterSettings::timing).orElse(Timing.RAPID).logPatience();
    }

    default List<FenceLevel> levelsOf(String victim) {
        return settings()
                .map(ClusterSettings::fencing)
                .map(fencing -> fencing.levelsOf(victim))
                .orElse(List.of());
    }
}
