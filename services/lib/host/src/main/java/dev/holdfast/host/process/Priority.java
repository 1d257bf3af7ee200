package dev.holdfast.host.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Puts this process before the guests, and keeps the programs that it starts behind. Linux shares processor time by cgroup where
 * that controller is on, else by session (the autogroup), else by nice value, so all three are set. Whatever the kernel refuses is
 * left out. A process that was started with a positive nice value stays as it is.
 */
public final class Priority {
    /** About nine times the weight of an ordinary process. */
    private static final int SERVICES_NICE = -10;

    private static final int BEST_NICE = -20;
    private static final String ENTER_GROUP = "{ echo 0 >\"$0/cgroup.procs\"; } 2>/dev/null; exec \"$@\"";
    private static final String SETSID = "setsid";

    /** Null unless the threads are raised. */
    private static volatile ThreadClasses threads;

    /** The words before a command that take it out of a raised cgroup. */
    private static volatile List<String> leaveGroup = List.of();

    /** The same for a raised session. */
    private static volatile List<String> leaveSession = List.of();

    private Priority() {}

    /** For the supervisor and the node's process. */
    public static void raiseServices() {
        raise(SERVICES_NICE);
    }

    /** Returns what the guard has got, in words. */
    public static String raiseGuard(Consumer<String> log) {
        raise(BEST_NICE);
        if (threads == null) {
            return "ordinary";
        }
        return RealTimeBudget.enter(threads, log) ? "real-time" : "nice " + ThreadClasses.nice();
    }

    /**
     * Gives the calling thread the nice value of a guest, for the rest of its life. Not a worse one: it may hold up a garbage
     * collection, and threads of shared pools may inherit it.
     *
     * @return for a thread that computes for long, and has no pace of its own
     */
    public static OrdinaryShare lowerThread() {
        if (Thread.currentThread().isVirtual() || (threads == null && leaveGroup.isEmpty())) {
            return new OrdinaryShare(null);
        }
        ThreadClasses.setOwnNice(0);
        return new OrdinaryShare(Thread.currentThread());
    }

    /** As {@link ProcessBuilder#start}, but the process inherits no raised priority. */
    public static Process start(ProcessBuilder builder) throws IOException {
        List<String> command = builder.command();
        try {
            builder.command(leavingGroups(command));
            return threads == null ? builder.start() : threads.startOrdinary(builder);
        } finally {
            builder.command(command);
        }
    }

    private static List<String> leavingGroups(List<String> command) {
        List<String> words = new ArrayList<>(leaveGroup);
        // A second setsid would fork, and the caller would have the wrong process.
        if (!command.contains(SETSID)) {
            words.addAll(leaveSession);
        }
        Optional<Path> program =
                words.isEmpty() ? Optional.empty() : SearchPath.here().find(command.getFirst());
        if (program.isEmpty()) {
            // A missing program must fail at its start, not with the exit status of a shell.
            return command;
        }
        words.add(program.get().toString());
        words.addAll(command.subList(1, command.size()));
        return words;
    }

    private static void raise(int nice) {
        try {
            int present = ThreadClasses.nice();
            if (present > 0) {
                return;
            }
            ControlGroup.own()
                    .flatMap(ControlGroup::favour)
                    .ifPresent(others -> leaveGroup = List.of(
                            "/bin/sh", "-c", ENTER_GROUP, others.folder().toString()));
            ThreadClasses classes = new ThreadClasses();
            // A value that it has inherited must be kept from its children too.
            if (classes.setNiceOfAll(Math.min(nice, present)) || (present < 0 && classes.setNiceOfAll(present))) {
                threads = classes;
                raiseSession(nice);
            }
        } catch (IOException | RuntimeException | LinkageError unsupported) {
            // The node runs without it, and doctor reads from the kernel what is in force.
        }
    }

    /** Only a session of its own: another may be somebody's terminal. */
    private static void raiseSession(int nice) throws IOException {
        ProcessEntry self = ProcessEntry.read((int) ProcessHandle.current().pid());
        Optional<Path> setsid = SearchPath.here().find(SETSID);
        if (self.session() == self.pid() && setsid.isPresent()) {
            Files.writeString(Path.of("/proc/self/autogroup"), Integer.toString(nice), StandardOpenOption.WRITE);
            leaveSession = List.of(setsid.get().toString());
        }
    }
}
