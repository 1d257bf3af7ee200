package dev.holdfast.console.http;

import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.read.ClusterAccess;

/** The person behind a session. */
public interface Visitor {

    /** The proven name. Empty in a cluster without access control, where a person types a name with each act. */
    String name();

    /** Decides which buttons are shown. The cluster checks the role again. */
    Role role();

    /** Every form sends this as its field {@code token}. */
    String token();

    /**
     * Opens a new connection to the cluster as this person, which proves the password again. The caller closes it.
     *
     * @throws dev.holdfast.view.Failure if the person may only look, or the password no longer works
     */
    ClusterAccess connect();

    /** @throws Refusal if the visitor's role is a lower one */
    default void require(Role needed) {
        if (role().compareTo(needed) < 0) {
            throw new Refusal(403, "You have the role " + role() + ", but this needs the role " + needed + ".");
        }
    }

    /** Whether the session is over. Its streams end then. */
    default boolean hasLeft() {
        return false;
    }
}
