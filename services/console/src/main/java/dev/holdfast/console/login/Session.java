package dev.holdfast.console.login;

import dev.holdfast.messaging.security.Role;
import java.time.Instant;
import java.util.Optional;

/**
 * One login in one browser.
 *
 * @param password only ever in memory, so it may be missing after a restart
 * @param due when the password is checked again
 */
record Session(
        String name,
        Role role,
        Instant end,
        String passwordHash,
        Optional<String> password,
        SecondProof second,
        Instant due) {

    Session with(Role nextRole, Instant nextDue) {
        return new Session(name, nextRole, end, passwordHash, password, second, nextDue);
    }

    @Override
    public String toString() {
        return "session of '" + name + "' until " + end;
    }
}
