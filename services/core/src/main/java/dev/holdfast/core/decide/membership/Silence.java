package dev.holdfast.core.decide.membership;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** T of rule R6: how long a silence must be proven before nothing of an incarnation can run. */
public final class Silence {

    private Silence() {}

    /** By what the incarnation's own beats said, never by the reader's own settings, plus the margin. */
    public static Duration untilFenced(ClusterState state, NodeState node) {
        return node.silence().plus(state.settings().timing().margin());
    }

    /** The longest of all nodes known, and of one that is not known and runs the settings in force. */
    public static Duration longest(ClusterState state) {
        if (state.isAlone()) {
            // Rule A3: no lease ends there, so only a heartbeat or a person's word tells of a node.
            return state.settings().timing().silenceUntilFenced();
        }
        return Stream.concat(
                        state.nodes().values().stream().map(node -> untilFenced(state, node)),
                        Stream.of(state.settings().timing().silenceUntilFenced()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
