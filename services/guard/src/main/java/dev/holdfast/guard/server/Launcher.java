package dev.holdfast.guard.server;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.process.ChildWatch;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ServiceManager;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Starts guests, all from one thread that lives as long as the guard: the parent-death signal is bound to it. That thread
 * touches no disk: what a guest needs is looked at in threads of their own, and the guest's first process opens the files.
 */
final class Launcher {

    /**
     * What a guest's first process does as long as it has the guard's rights, with its cgroup, log and folder as the first
     * parameters. It makes itself as good a victim as any when memory runs out, whatever protects guard and broker. The node's
     * own files are for root alone, a guest's are as its program wants them. If a disk hangs meanwhile, the process can be
     * killed already, and never gets to run the guest.
     */
    private static final String PREPARE = "exec >>\"$1\" 2>&1; { echo 0 >/proc/self/oom_score_adj; } 2>/dev/null;"
            + " [ -z \"$0\" ] || echo 0 >\"$0/cgroup.procs\"; cd -P \"$2\" || exit 125; unset OLDPWD; umask 022; shift 2;"
            + " exec \"$@\"";
    private static final long IDLE_SECONDS = 10;

    private final String node;
    private final String machine;
    private final ParentBound bound;
    private final ChildWatch children;
    private final GuestLogs logs;
    private final BlockingQueue<Launch> launches = new LinkedBlockingQueue<>();
    /** One for each guest that there may be, as each may hang on another disk. */
    private final ThreadPoolExecutor looks = new ThreadPoolExecutor(
            0, GuestLimit.MOST, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
            Thread.ofPlatform().name("look-", 0).daemon().factory());

    Launcher(String node, String machine, ParentBound bound, ChildWatch children, GuestLogs logs) {
        this.node = node;
        this.machine = machine;
        this.bound = bound;
        this.children = children;
        this.logs = logs;
    }

    void start() {
        Thread.ofPlatform().name("launcher").start(this::run);
    }

    /**
     * Adds the guest's address and starts it, unless {@code permitted} has become false by the time it is its turn.
     * The address is there before the guest looks for it; without it, nothing is started.
     */
    void launch(GuestRun run, Predicate<StartOrder> permitted, Outcome outcome) {
        Launch launch = new Launch(run, permitted, outcome);
        try {
            looks.execute(() -> look(launch));
        } catch (RejectedExecutionException allHang) {
            refuse(launch, "the disks of other guests do not answer");
        }
    }

    private void look(Launch launch) {
        String impossible = impossible(launch.run().order());
        if (impossible != null) {
            refuse(launch, impossible);
        } else if (launch.run().beginLaunch()) {
            launches.add(launch);
        }
    }

    private static void refuse(Launch launch, String why) {
        if (launch.run().beginLaunch()) {
            launch.outcome().failed(Refusal.INVALID, why);
        }
    }

    private void run() {
        try {
            while (true) {
                launch(launches.take());
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void launch(Launch launch) {
        if (!isPermitted(launch)) {
            return;
        }
        try {
            launch.run().address().take();
        } catch (IOException cannot) {
            launch.outcome().failed(Refusal.NO_ADDRESS, cannot.getMessage());
            return;
        }
        String group = launch.run().group().make().map(Path::toString).orElse("");
        // That took time.
        if (!isPermitted(launch)) {
            return;
        }
        logs.add(launch.run().order().log());
        children.launching();
        launch.run().forks();
        Process process;
        try {
            process = Priority.start(builder(launch.run().order(), group));
        } catch (IOException | IllegalArgumentException cannot) {
            children.launchFailed();
            launch.outcome().failed(Refusal.LAUNCH_FAILED, cannot.getMessage());
            return;
        }
        int pid = (int) process.pid();
        // It cannot have been reaped by another than the JVM, so the pid is still its own unless it ended at once.
        ProcessIdentity identity = ProcessIdentity.of(pid).orElse(new ProcessIdentity(pid, 0));
        children.launched(pid);
        launch.outcome().started(identity);
        Thread.ofPlatform()
                .name("guest-" + launch.run().order().guest())
                .daemon()
                .start(() -> awaitEnd(process, launch.outcome()));
    }

    /** What a person would have to repair before this can be started, or null. */
    private static String impossible(StartOrder order) {
        File program = new File(order.command().getFirst());
        if (!order.directory().toFile().isDirectory()) {
            return "directory: '" + order.directory() + "' is not a folder, create it";
        }
        if (program.isAbsolute() && !program.canExecute()) {
            return "command: '" + program + "' is not an executable file";
        }
        File logFolder = order.log().toFile().getParentFile();
        if (!logFolder.isDirectory()) {
            return "log: '" + logFolder + "' is not a folder, create it";
        }
        if (order.log().toFile().exists() && !order.log().toFile().canWrite()) {
            return "log: '" + order.log() + "' cannot be written";
        }
        if (order.account() != null && NativeCalls.effectiveUser() != 0) {
            return "user: only root can start a program as another user, and this node does not run as root:"
                    + " leave out 'user', or run the nodes as root";
        }
        return null;
    }

    private static boolean isPermitted(Launch launch) {
        boolean permitted = launch.permitted().test(launch.run().order());
        if (!permitted) {
            launch.outcome()
                    .failed(Refusal.LAUNCH_FAILED, "the guard expired or began to shut down before it could start");
        }
        return permitted;
    }

    private void awaitEnd(Process process, Outcome outcome) {
        try {
            int status = process.waitFor();
            children.ended((int) process.pid());
            outcome.ended(Exit.ofShellStatus(status));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private ProcessBuilder builder(StartOrder order, String group) {
        List<String> command = new ArrayList<>(List.of(
                "/bin/sh", "-c", PREPARE, group, order.log().toString(), order.directory().toString()));
        command.addAll(bound.wrap(order.account(), order.command()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Map<String, String> environment = builder.environment();
        environment.remove(ServiceManager.VARIABLE);
        // The node's own; it would win over whatever language the guest's specification sets.
        String locale = environment.remove("LC_ALL");
        if (locale != null) {
            environment.put("LANG", locale);
        }
        environment.putAll(order.environment());
        environment.put(Markers.GUEST, order.guest());
        environment.put(Markers.NODE, node);
        environment.put(Markers.MACHINE, machine);
        environment.put(Markers.EPOCH, Long.toString(order.epoch()));
        environment.put(Markers.INCARNATION, order.incarnation().toString());
        return builder;
    }

    /** Told on the launcher's threads. */
    interface Outcome {

        void started(ProcessIdentity process);

        void failed(Refusal reason, String why);

        void ended(Exit exit);
    }

    private record Launch(GuestRun run, Predicate<StartOrder> permitted, Outcome outcome) {}
}
