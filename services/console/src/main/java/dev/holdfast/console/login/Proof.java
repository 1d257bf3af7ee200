package dev.holdfast.console.login;

import dev.holdfast.messaging.security.Role;

/** What the check of a password found. */
public sealed interface Proof {

    /** The password is right. */
    record Proven(Role role) implements Proof {}

    /** The password is right, but the access list cannot be read, as when there is no quorum. */
    record RoleUnknown() implements Proof {}

    /** The name or the password is wrong. */
    record Refused() implements Proof {}

    /** Nobody could say. The reason is for people, and does not depend on the name. */
    record NoAnswer(String reason) implements Proof {}
}
