package dev.holdfast.messaging;

/** The names under which the decision maker is known to the brokers. */
public final class DecisionGroup {

    /** The application id of Kafka Streams. It names the group, and begins each transactional id. */
    public static final String APPLICATION = "holdfast-quorum";

    private DecisionGroup() {}

    /** Whether the member of the group with that client id runs on that node. Kafka Streams names it after its thread. */
    public static boolean isMemberOf(String node, String clientId) {
        return clientId.startsWith(node + "-streams-StreamThread-");
    }
}
