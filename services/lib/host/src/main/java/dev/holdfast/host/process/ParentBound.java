package dev.holdfast.host.process;

import java.util.ArrayList;
import java.util.List;

/**
 * Wraps a command so that its process leads a session of its own and is killed by the kernel when its parent dies.
 * The signal is bound to the parent's <em>thread</em>: start such commands from a thread that lives as long as the
 * process. Before the command runs, the wrapper looks whether its parent is still the one that started it, because a
 * parent that died before the signal was asked for sends none.
 */
public final class ParentBound {

    private static final String CHECK = "[ \"$PPID\" = \"$0\" ] || exit 125; exec \"$@\"";

    private final boolean deathSignal;
    private final boolean ownSession;

    private ParentBound(boolean deathSignal, boolean ownSession) {
        this.deathSignal = deathSignal;
        this.ownSession = ownSession;
    }

    /** Looks which tools this machine has: setpriv with --pdeathsig, and setsid. Starts a short process. */
    public static ParentBound detect() {
        return new ParentBound(
                Command.of("setpriv", "--pdeathsig", "KILL", "--", "true")
                        .attempt()
                        .succeeded(),
                SearchPath.here().has("setsid"));
    }

    /** Whether the kernel will kill the process when its parent dies; if not, somebody else has to. */
    public boolean hasDeathSignal() {
        return deathSignal;
    }

    /** The command to start instead of {@code command}, from this process. The pid stays the same all along. */
    public List<String> wrap(List<String> command) {
        return wrap(null, command);
    }

    /**
     * The same for a command that runs as another account. The kernel forgets the signal at each change of user
     * (prctl(2)): setpriv(1) asks for it as its last act, and the look at the parent comes after it.
     *
     * @param account null for this process's own; else this machine must have the death signal
     */
    public List<String> wrap(Account account, List<String> command) {
        List<String> wrapped = new ArrayList<>();
        if (deathSignal) {
            wrapped.add("setpriv");
            wrapped.addAll(account == null ? List.of() : account.options());
            wrapped.addAll(List.of("--pdeathsig", "KILL", "--"));
        } else if (account != null) {
            throw new IllegalArgumentException("user: cannot be changed here, this host has no setpriv (util-linux)");
        }
        if (ownSession) {
            wrapped.add("setsid");
        }
        wrapped.addAll(List.of(
                "/bin/sh", "-c", CHECK, Long.toString(ProcessHandle.current().pid())));
        wrapped.addAll(command);
        return wrapped;
    }
}
