package dev.holdfast.core.decide;

import dev.holdfast.core.state.ClusterState;

/** The answer to a command. Its text is stored, and a replay compares it. */
public record Answer(boolean accepted, String text) {

    public static Answer yes(String text) {
        return new Answer(true, text);
    }

    public static Answer no(String text) {
        return new Answer(false, text);
    }

    public static String noNode(ClusterState state, String name) {
        return "no node '" + name + "'; the nodes are " + state.settings().nodes();
    }
}
