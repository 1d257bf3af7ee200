package dev.holdfast.console.login;

import dev.holdfast.console.http.StateFolder;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** One password for everybody, where there are no accounts. Its file is made once and read at each check. */
public final class OnePassword implements Accounts {

    private static final int FEWEST_CHARACTERS = 12;

    private final Path file;
    private final Optional<Supplier<ClusterAccess>> acting;

    /**
     * @param acting how visitors reach the cluster; empty if they may only look
     * @throws Failure if the file cannot be made, or holds no password
     */
    public OnePassword(StateFolder state, String fileName, Optional<Supplier<ClusterAccess>> acting) {
        this.file = state.keep(fileName, () -> Tokens.random() + "\n");
        this.acting = acting;
        if (kept("").isEmpty()) {
            throw Failure.badInput(file + " must be readable and hold at least " + FEWEST_CHARACTERS
                    + " characters. Delete it to get a new one");
        }
    }

    public Path file() {
        return file;
    }

    @Override
    public Proof prove(String name, String password) {
        // Hashes, so that the time of the comparison says nothing about the password.
        return name.isEmpty() && kept(name).map(Tokens::hash).equals(Optional.of(Tokens.hash(password)))
                ? new Proof.Proven(acting.isPresent() ? Role.ADMINISTRATE : Role.LOOK)
                : new Proof.Refused();
    }

    @Override
    public Optional<String> kept(String name) {
        try {
            return Optional.of(StateFolder.text(file)).filter(text -> text.length() >= FEWEST_CHARACTERS);
        } catch (IOException removed) {
            return Optional.empty();
        }
    }

    @Override
    public ClusterAccess connect(String name, String password) {
        return acting.map(Supplier::get).orElseGet(() -> Accounts.super.connect(name, password));
    }
}
