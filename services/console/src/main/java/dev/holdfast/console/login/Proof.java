package dev.holdfast.console.login;

import dev.holdfast.messaging.security.Role;

/** What the check of a password found. */
public sealed interface Proof {

    /**
     * The password is right.
     *
     * @param factor the id of the second factor whose code is needed too; empty if none is
     */
    record Proven(Role role, String factor) implements Proof {

        /** In the place of an id: one is required, and the person has none. */
        static final String MISSING = "missing";

        public Proven(Role role) {
            this(role, "");
        }

        boolean isMetBy(SecondProof shown) {
            return factor.isEmpty() || factor.equals(shown.factor());
        }
    }

    /** The password is right, but the access list cannot be read, as when there is no quorum. */
    record RoleUnknown() implements Proof {}

    /** The name or the password is wrong. */
    record Refused() implements Proof {}

    /** Nobody could say. The reason is for people, and does not depend on the name. */
    record NoAnswer(String reason) implements Proof {}
}
