package dev.holdfast.recovery;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestHost;
import dev.holdfast.core.agent.GuestRunner;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.agent.StartRule;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one guest on this node. It takes orders and events one at a time. {@link GuestRunner} decides what an order needs,
 * {@link GuestLaunch} starts the guest, and {@link RunLifecycle} holds the state of its run. Each order for this incarnation gets
 * exactly one report.
 */
@NullMarked
final class GuestWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GuestWorker.class);

    /** The guard reads the whole process table for each poll. */
    private static final long POLL_MILLIS = 200;

    private final String guest;
    private final NodeFacts node;
    private final ProcessTable guard;
    private final FloorFile minimumOnDisk;
    private final KeptFloor minimumInGuard;
    private final Consumer<GuestReport> reports;
    private final ExecutorService thread;
    private final Executor afterPause;
    private final GuestRunner runner;
    private final GuestLaunch launch;
    private final RunLifecycle run;

    GuestWorker(
            String guest,
            NodeFacts node,
            GuardClient guard,
            FloorFile minimumEpochs,
            RunningGuests running,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock) {
        this(
                guest,
                node,
                new ProcessTable.OfGuard(guard),
                minimumEpochs,
                running,
                reports,
                clock,
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().name("guest-" + guest).daemon().factory()),
                CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * @param thread runs one task after the other; closed with this
     * @param afterPause runs a task after a short pause, in any thread
     */
    GuestWorker(
            String guest,
            NodeFacts node,
            ProcessTable guard,
            FloorFile minimumEpochs,
            RunningGuests running,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock,
            ExecutorService thread,
            Executor afterPause) {
        this.guest = guest;
        this.node = node;
        this.guard = guard;
        this.minimumOnDisk = minimumEpochs;
        this.minimumInGuard = new KeptFloor(guard, guest);
        this.reports = reports;
        this.thread = thread;
        this.afterPause = afterPause;
        GuestDuty duty = new GuestDuty(guest, node.node(), node.incarnation(), running, clock);
        this.runner = new GuestRunner(duty, StartRule::judge, new Host());
        this.launch = new GuestLaunch(node, guard, duty, runner, reports);
        this.run = new RunLifecycle(node, guard, duty, runner, reports, clock, this::unlessClosed);
    }

    void onStart(StartGuest order) {
        thread.execute(() -> runner.start(order));
    }

    void onStop(StopGuest order) {
        thread.execute(() -> runner.stop(order));
    }

    /** The node is stopped in an orderly way: stop what runs of the guest. */
    void onNodeStopping(String why) {
        thread.execute(() -> runner.nodeStopping(why));
    }

    /** The guard proved that nothing of the guest is left, without having been asked to stop it. */
    void onExit(long epoch, Exit exit) {
        thread.execute(() -> run.exited(epoch, exit));
    }

    /** A volume is here and sound, and the log does not know it. */
    void onVolumeReturned() {
        unlessClosed(run::volumeReturned);
    }

    /** To be used only in the guest's thread. */
    RunLifecycle lifecycle() {
        return run;
    }

    private void unlessClosed(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException closed) {
            // The next worker reads the orders again, and probes anew.
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        run.close();
    }

    /** This node's disk, guard and log, as the runner uses them. */
    private final class Host implements GuestHost {

        @Override
        public long floor() throws FloorFailure {
            try {
                return Math.max(minimumOnDisk.of(guest), minimumInGuard.read());
            } catch (IOException unreadable) {
                throw new FloorFailure(unreadable);
            }
        }

        @Override
        public void raiseFloor(long epoch) throws FloorFailure {
            try {
                minimumOnDisk.raise(guest, epoch);
            } catch (IOException notPersisted) {
                throw new FloorFailure(notPersisted);
            }
        }

        @Override
        public Permit permit() {
            // The guard's deadline is never after the end of the lease: armed means that both hold.
            boolean armed = node.armed().getAsBoolean();
            return new Permit(armed, armed);
        }

        @Override
        public Presence find(long epoch) {
            return switch (guard.list()) {
                case Answer.Given<List<GuestView>> given ->
                    given.value().stream()
                            .filter(view -> view.guest().equals(guest) && view.epoch() == epoch)
                            .findFirst()
                            .map(Host::presence)
                            .orElseGet(Presence.Absent::new);
                case Answer.Refused<List<GuestView>> refused -> new Presence.Unknown(refused.detail());
            };
        }

        private static Presence presence(GuestView view) {
            return view.phase() == GuestView.Phase.RUNNING
                    ? new Presence.Running(view.main().pid())
                    : new Presence.Changing();
        }

        @Override
        public void start(StartGuest order) {
            launch.start(order).ifPresent(process -> run.started(order, process.pid()));
        }

        @Override
        public void adopt(StartGuest order, long pid) {
            LOG.info("Taking over running guest {} (epoch {})", guest, order.epoch());
            run.started(order, pid);
        }

        @Override
        public void stop(StopGuest order, StartGuest present) {
            run.stop(order);
        }

        @Override
        public void file(GuestReport report) {
            try {
                if (report instanceof GuestReport.StartFailed failed) {
                    minimumInGuard.raise(failed.epoch());
                }
                reports.accept(report);
            } catch (IOException notPersisted) {
                LOG.warn("The start of guest {} is left to the next process: {}", guest, notPersisted.getMessage());
            }
        }

        @Override
        public void fileEnd(GuestReport end) {
            run.ended(end);
        }

        @Override
        public void warn(String message) {
            LOG.warn("{}", message);
        }

        @Override
        public void later(Runnable task) {
            afterPause.execute(() -> unlessClosed(task));
        }
    }
}
