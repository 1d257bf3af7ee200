package dev.holdfast.core.roles;

/** A role that a decision can move. */
public enum LeadingRole {
    /** Kafka's active controller. The log leaders follow it by themselves. */
    CONTROLLER,
    /** The active task of the quorum service. */
    DECISION_MAKER;

    /** For people. */
    public String words() {
        return this == CONTROLLER ? "controller" : "decision maker";
    }
}
