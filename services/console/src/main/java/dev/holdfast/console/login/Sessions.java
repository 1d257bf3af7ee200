package dev.holdfast.console.login;

import dev.holdfast.cluster.factor.Ticket;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.messaging.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who is logged in, by the hash of their cookie. A session ends after its lifetime, at logout, and when its password is
 * refused or its person has a new second factor. It does not end because nobody answers.
 */
public final class Sessions {

    static final Duration LIFETIME = Ticket.LIFETIME;
    static final Duration PROVE_EVERY = Duration.ofMinutes(5);
    static final Duration RETRY_AFTER = Duration.ofSeconds(15);
    /** One more ends the oldest. The cluster limits the number of names. */
    static final int MOST_OF_A_NAME = 50;

    private final Accounts accounts;
    private final InstantSource clock;
    private final SessionFile file;
    private final Map<String, Session> byKey = new ConcurrentHashMap<>();

    /** Takes over the sessions that the last console with this label has left. */
    public Sessions(Accounts accounts, InstantSource clock, StateFolder state, String label) {
        this.accounts = accounts;
        this.clock = clock;
        this.file = new SessionFile(state, label);
        file.removeOlderThan(clock.instant().minus(LIFETIME));
        file.read().forEach((key, old) -> {
            Optional<String> password = accounts.kept(old.name());
            if (password.map(Tokens::hash).orElse(old.passwordHash()).equals(old.passwordHash())) {
                byKey.put(
                        key,
                        new Session(
                                old.name(),
                                old.role(),
                                old.end(),
                                old.passwordHash(),
                                password,
                                old.second(),
                                old.due()));
            }
        });
    }

    Accounts accounts() {
        return accounts;
    }

    /**
     * Begins a session and returns its cookie.
     *
     * @param role empty if it is not known yet; until then the person may look
     */
    synchronized String begin(String name, String password, Optional<Role> role, SecondProof second) {
        byKey.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(name))
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(Session::end).reversed()))
                .skip(MOST_OF_A_NAME - 1)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(byKey::remove);
        String cookie = Tokens.random();
        Instant now = clock.instant();
        byKey.put(
                Tokens.hash(cookie),
                new Session(
                        name,
                        role.orElse(Role.LOOK),
                        now.plus(LIFETIME),
                        Tokens.hash(password),
                        Optional.of(password),
                        second,
                        now.plus(role.isPresent() ? PROVE_EVERY : RETRY_AFTER)));
        file.write(byKey);
        return cookie;
    }

    Optional<Session> find(String key) {
        return Optional.ofNullable(byKey.get(key))
                .filter(session -> clock.instant().isBefore(session.end()));
    }

    synchronized void end(String key) {
        if (byKey.remove(key) != null) {
            file.write(byKey);
        }
    }

    /** Checks the passwords whose time has come, each once, and forgets the sessions that are over. */
    public void proveDue() {
        Map<List<?>, Proof> proofs = new HashMap<>();
        Map.copyOf(byKey).forEach((key, session) -> {
            if (find(key).isEmpty()) {
                end(key);
            } else if (!session.due().isAfter(clock.instant())) {
                List<?> account = List.of(
                        session.name(),
                        session.passwordHash(),
                        session.second().factor(),
                        session.password().isPresent());
                apply(key, proofs.computeIfAbsent(account, _ -> prove(session)));
            }
        });
    }

    Proof prove(Session session) {
        Proof proof = session.password()
                .map(password -> accounts.prove(session.name(), password))
                .orElseGet(() -> accounts.proveHash(session.name(), session.passwordHash()));
        return proof instanceof Proof.Proven proven && !proven.isMetBy(session.second()) ? new Proof.Refused() : proof;
    }

    synchronized void apply(String key, Proof proof) {
        Session session = byKey.get(key);
        if (session == null) {
            return;
        }
        switch (proof) {
            case Proof.Refused _ -> end(key);
            case Proof.NoAnswer _, Proof.RoleUnknown _ ->
                byKey.put(key, session.with(session.role(), clock.instant().plus(RETRY_AFTER)));
            case Proof.Proven(Role role, String _) -> {
                byKey.put(key, session.with(role, clock.instant().plus(PROVE_EVERY)));
                if (role != session.role()) {
                    file.write(byKey);
                }
            }
        }
    }
}
