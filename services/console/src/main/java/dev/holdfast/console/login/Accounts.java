package dev.holdfast.console.login;

import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.util.Optional;

/** Checks passwords. The name is empty where there is one password for everybody. */
public interface Accounts {

    /** May take half a minute, or longer if the role is hard to read. */
    Proof prove(String name, String password);

    /** Trades password and code for a ticket. The code may be empty. */
    default Admission admit(String name, String password, String code) {
        return new Admission.NotNeeded();
    }

    /** The password, if it is in a file of the console or of the cluster anyway. */
    default Optional<String> kept(String name) {
        return Optional.empty();
    }

    /** For a session from before a restart, of which only the SHA-256 of the password is left. */
    default Proof proveHash(String name, String passwordHash) {
        return new Proof.Refused();
    }

    /** A new connection to the cluster as this person; the caller closes it. */
    default ClusterAccess connect(String name, String password) {
        throw Failure.failed("This console only reads.");
    }
}
