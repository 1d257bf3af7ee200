package dev.holdfast.backup.proof;

import dev.holdfast.backup.Progress;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.ProcessEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts the restored files in a sandbox, and watches the copy until there is a verdict. */
final class Trial {

    /** For {@link Starter} and the tools around it. */
    private static final long OWN_MEMORY_BYTES = 96L << 20;

    private static final long QEMU_MEMORY_BYTES = 256L << 20;
    /** A guest that names no memory gets what the node can spare, if it is that much. */
    private static final long LEAST_MEMORY_BYTES = 64L << 20;

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration SANDBOX_WITHIN = Duration.ofMinutes(5);

    private final Workspace workspace;
    private final Prover.Host host;
    private final Settings settings;
    private final GuestSpec present;
    private final CopySpec copy;
    private final CopyUser user;
    private final long neededBytes;
    private final long allowedBytes;

    /** Refuses, before anything is restored, what cannot run here. */
    Trial(Workspace workspace, Prover.Host host, Settings settings, GuestSpec stored, GuestSpec present)
            throws IOException, NotProven {
        this.workspace = workspace;
        this.host = host;
        this.settings = settings;
        this.present = present;
        this.copy = new CopySpec(stored, present, host, settings);
        this.user = CopyUser.of(stored);
        Long limit = stored.limits() == null ? null : stored.limits().memoryBytes();
        long least =
                stored.machine() == null ? LEAST_MEMORY_BYTES : stored.machine().memoryBytes() + QEMU_MEMORY_BYTES;
        this.neededBytes = (limit == null ? least : limit) + OWN_MEMORY_BYTES;
        this.allowedBytes = limit == null ? Long.MAX_VALUE : neededBytes;
        memoryLimit();
    }

    static String size(long bytes) {
        return (Math.max(0, bytes) >> 20) + " MiB";
    }

    Outcome run(Progress progress) throws IOException, NotProven, InterruptedException {
        copy.write(workspace.given());
        List<String> certificate = SpareCertificate.make(workspace.given(), settings);
        user.own(workspace.given(), true, Progress.NONE);
        user.own(workspace.volume(), copy.spec().machine() != null, progress);
        List<Path> hidden = new ArrayList<>(host.privateFolders());
        hidden.add(workspace.folder().getParent());
        FileView view = new FileView(NamedPaths.of(present, copy.values()), SandboxCommand.runtime(), hidden);
        HostSockets sockets = new HostSockets(view);
        List<String> mounts = Stream.of(view.arguments(), sockets.arguments(), certificate)
                .flatMap(List::stream)
                .toList();
        long memory = memoryLimit();
        progress.at("starting the copy", 0, 0);
        try (Sandbox sandbox =
                new Sandbox(new SandboxCommand(copy, user, workspace, mounts, workspace.limit(memory), settings))) {
            AutoCloseable entrusted = host.entrust(sandbox.handle());
            try {
                return new Watch(sandbox, view, sockets, memory).untilVerdict(progress);
            } finally {
                sandbox.end();
                takeBack(entrusted);
            }
        }
    }

    private long memoryLimit() throws NotProven {
        long spare = host.spareMemory();
        if (neededBytes > spare) {
            throw new NotProven(
                    "the copy needs %s of memory, and this node can spare %s: add memory, or stop a guest for the proof"
                            .formatted(size(neededBytes), size(spare)));
        }
        return Math.min(spare, allowedBytes);
    }

    private static void takeBack(AutoCloseable entrusted) {
        try {
            entrusted.close();
        } catch (Exception unreachable) {
            // The guard forgets a process that has ended.
        }
    }

    /** One run of the sandbox. */
    private final class Watch {

        private final Sandbox sandbox;
        private final FileView view;
        private final HostSockets sockets;
        private final long memory;
        private final Transcript transcript = new Transcript(copy);
        private final Usage usage = new Usage();
        private boolean released;
        /** From the start of the sandbox, and then from that of the copy. */
        private long begun = System.nanoTime();

        private long looked = begun;

        Watch(Sandbox sandbox, FileView view, HostSockets sockets, long memory) {
            this.sandbox = sandbox;
            this.view = view;
            this.sockets = sockets;
            this.memory = memory;
        }

        Outcome untilVerdict(Progress progress) throws IOException, NotProven, InterruptedException {
            while (!sandbox.hasEnded()) {
                Optional<String> line = sandbox.next(LOOK_EVERY.dividedBy(5));
                Optional<Outcome> outcome = line.isPresent() ? take(line.get()) : Optional.empty();
                if (outcome.isEmpty() && System.nanoTime() - looked >= LOOK_EVERY.toNanos()) {
                    outcome = look(progress);
                }
                if (outcome.isPresent()) {
                    return outcome.get();
                }
            }
            return transcript.ended();
        }

        private Optional<Outcome> take(String line) throws IOException, NotProven {
            if (!released && line.equals(SandboxCommand.WAITS)) {
                released = true;
                sandbox.release(user);
                return Optional.empty();
            }
            boolean before = transcript.hasStarted();
            Optional<Outcome> outcome = transcript.take(line);
            if (transcript.hasStarted() && !before) {
                begun = System.nanoTime();
                looked = begun;
                usage.look(sandbox.processes(), Duration.ZERO);
            }
            return outcome;
        }

        private Optional<Outcome> look(Progress progress) throws IOException, NotProven {
            long now = System.nanoTime();
            Duration elapsed = Duration.ofNanos(now - begun);
            Duration since = Duration.ofNanos(now - looked);
            looked = now;
            if (!transcript.hasStarted()) {
                if (elapsed.compareTo(SANDBOX_WITHIN) > 0) {
                    throw busy();
                }
                return Optional.empty();
            }
            List<ProcessEntry> processes = sandbox.processes();
            requireWithinLimits(processes);
            usage.look(processes, since);
            progress.at(
                    "waiting for the copy's answer"
                            + (elapsed.toMinutes() == 0 ? "" : " (" + elapsed.toMinutes() + " min)"),
                    0,
                    0);
            return switch (StartupDeadline.after(
                    elapsed, usage.waited(), copy.spec().probe().timing().startWithin())) {
                case WAIT -> Optional.empty();
                case SILENT -> Optional.of(transcript.silent());
                case STARVED -> throw busy();
            };
        }

        private void requireWithinLimits(List<ProcessEntry> processes) throws IOException, NotProven {
            if (Usage.memory(processes, view.scratch()) > memory) {
                throw new NotProven("the copy took more than the " + size(memory)
                        + " of memory that it may have here: add memory," + " or stop a guest for the proof");
            }
            if (workspace.freeBytes() < settings.reserveBytes()) {
                throw new NotProven("less than " + size(settings.reserveBytes()) + " is left in "
                        + workspace.folder().getParent() + ": make room there");
            }
            sockets.requireNoNew();
        }

        private NotProven busy() {
            return new NotProven("this node is too busy to give the copy its time: try again when it has less to do");
        }
    }
}
