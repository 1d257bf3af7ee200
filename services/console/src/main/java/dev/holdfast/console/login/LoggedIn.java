package dev.holdfast.console.login;

import dev.holdfast.console.http.Visitor;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.util.Optional;

/** The visitor behind a cookie. A stream holds one for hours, so role and end are looked up each time. */
record LoggedIn(Sessions sessions, String key, String name, String token) implements Visitor {

    /** Empty if the cookie has no session. */
    static Optional<LoggedIn> of(Sessions sessions, String cookie) {
        String key = Tokens.hash(cookie);
        return sessions.find(key).map(session -> new LoggedIn(sessions, key, session.name(), Tokens.ofForms(cookie)));
    }

    @Override
    public Role role() {
        return sessions.find(key).map(Session::role).orElse(Role.LOOK);
    }

    @Override
    public boolean hasLeft() {
        return sessions.find(key).isEmpty();
    }

    boolean hasPassword() {
        return sessions.find(key).flatMap(Session::password).isPresent();
    }

    @Override
    public ClusterAccess connect() {
        Session session = sessions.find(key).orElseThrow(() -> Failure.failed("Your session has ended. Log in again."));
        String password = session.password()
                .orElseThrow(
                        () -> Failure.failed("The console was restarted. Log in again before you change anything."));
        Proof proof = sessions.prove(session);
        sessions.apply(key, proof);
        return switch (proof) {
            case Proof.Proven(Role role, String _) when role == Role.LOOK -> throw Failure.failed("You may only look.");
            case Proof.Proven _ -> sessions.accounts().connect(name, password).withTicket(session.second()::ticket);
            case Proof.Refused _ ->
                throw Failure.failed("Your password no longer works, or you need a new code. Log in again.");
            case Proof.RoleUnknown _ ->
                throw Failure.failed("Your role cannot be read: the cluster may have no quorum. Nothing was sent.");
            case Proof.NoAnswer(String reason) -> throw Failure.failed(reason + " Nothing was sent.");
        };
    }
}
