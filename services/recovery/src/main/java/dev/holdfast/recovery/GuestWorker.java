package dev.holdfast.recovery;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestHost;
import dev.holdfast.core.agent.GuestRunner;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.agent.StartRule;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.GuestVolumes.Problem;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.recovery.machine.MachineRun;
import dev.holdfast.recovery.machine.StartedProgram;
import dev.holdfast.recovery.probe.NodeSigns;
import dev.holdfast.recovery.probe.PresentProbe;
import dev.holdfast.recovery.probe.ProbeLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything this node does for one guest, one thing after the other, in a thread of its own: start, stop, and what
 * follows when it ends by itself. Every order addressed to this incarnation is answered by exactly one report.
 */
final class GuestWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GuestWorker.class);

    /** It is read all the time; only right after the node's start is it behind. */
    private static final Duration LOG_READ_WITHIN = Duration.ofSeconds(10);

    /** The guard reads the whole process table for each look. */
    private static final long LOOK_AGAIN_MILLIS = 200;

    private final String guest;
    private final NodeFacts node;
    private final ProcessTable guard;
    private final FloorFile floors;
    private final KeptFloor keptFloor;
    private final Consumer<GuestReport> reports;
    private final Supplier<Duration> clock;
    private final ExecutorService thread;
    private final Executor afterPause;
    private final GuestDuty duty;
    private final GuestRunner runner;
    private final VolumeAge age;

    private ProbeLoop probing;
    private StartedProgram program;
    private long mainPid;
    private volatile RunWatch watch;
    private final ReturnPace returns = new ReturnPace();
    /** When the run that was probed last had answered last, by System.nanoTime; null if it never did. */
    private Long answered;
    /** Whether the last news of the probe was an answer or a refusal. */
    private boolean alive;

    GuestWorker(
            String guest,
            NodeFacts node,
            GuardClient guard,
            FloorFile floors,
            RunningGuests running,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock) {
        this(guest, node, new ProcessTable.OfGuard(guard), floors, running, reports, clock,
                Executors.newSingleThreadExecutor(Thread.ofPlatform().name("guest-" + guest).daemon().factory()),
                CompletableFuture.delayedExecutor(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * @param thread runs one task after the other; closed with this
     * @param afterPause runs a task after a short pause, in any thread
     */
    GuestWorker(
            String guest,
            NodeFacts node,
            ProcessTable guard,
            FloorFile floors,
            RunningGuests running,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock,
            ExecutorService thread,
            Executor afterPause) {
        this.guest = guest;
        this.node = node;
        this.guard = guard;
        this.floors = floors;
        this.keptFloor = new KeptFloor(guard, guest);
        this.reports = reports;
        this.clock = clock;
        this.duty = new GuestDuty(guest, node.node(), node.incarnation(), running, clock);
        this.runner = new GuestRunner(duty, StartRule::judge, new Host());
        this.age = new VolumeAge(node, LOG_READ_WITHIN);
        this.thread = thread;
        this.afterPause = afterPause;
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
        thread.execute(() -> ended(epoch, exit));
    }

    /** A volume is here and sound, and the log does not know it. */
    void onVolumeReturned() {
        unlessClosed(() -> {
            if (duty.present() == null && returns.tryReport(clock.get())) {
                reports.accept(duty.volumeChecked(null));
            }
        });
    }

    private void launchAboveFloor(StartGuest order) throws IOException, InterruptedException {
        if (!order.spec().volume().isMetBy(node.volumes().kept())) {
            unready(order, false, "its volume is to be " + order.spec().volume() + ", and this node keeps volumes as "
                    + node.volumes().kept());
            return;
        }
        String volume = order.spec().storageName();
        if (order.replacement() != null && order.replacement().snapshot() != null) {
            node.volumes().rollBack(order);
        } else if (!order.newVolume()) {
            node.volumes().replace(order.spec(), order.replacement());
        }
        boolean wasCopied = isCopied();
        Optional<Problem> problem = order.newVolume() ? node.volumes().create(volume) : check(order);
        if (problem.isPresent()) {
            refuse(order, problem.get());
            return;
        }
        if (order.newVolume()) {
            // Snapshots that are here are those of an earlier guest of that name.
            node.volumes().acceptIfEmpty(volume, order.epoch() - 1);
        }
        Optional<String> older = age.refusal(order);
        // That has waited for the guest's state, so a node that has just started may know of its replicas only now.
        Optional<Problem> late = !order.newVolume() && !wasCopied && isCopied() ? check(order) : Optional.empty();
        if (late.isPresent()) {
            refuse(order, late.get());
            return;
        }
        if (older.isPresent()) {
            notStarted(order, true, older.get());
            return;
        }
        Optional<String> taken = order.incoming() == null ? AddressCheck.refusal(order.spec(), node) : Optional.empty();
        if (taken.isPresent()) {
            notStarted(order, false, taken.get());
            return;
        }
        StartOrder start;
        try {
            start = GuestProgram.of(order, node);
        } catch (InvalidGuestSpec invalid) {
            unready(order, false, invalid.getMessage());
            return;
        } catch (Lack lack) {
            unready(order, true, "nothing was started: " + lack.getMessage());
            return;
        }
        if (order.spec().machine() != null) {
            node.volumes().machineStarts(volume);
        }
        switch (guard.start(start)) {
            case Answer.Given<ProcessIdentity> given -> started(order, given.value().pid());
            case Answer.Refused<ProcessIdentity> refused -> {
                if (refused.reason() == Refusal.INVALID) {
                    unready(order, false, refused.detail());
                } else {
                    runner.startRefused(order, refused.reason(), refused.detail());
                }
            }
        }
    }

    private Optional<Problem> check(StartGuest order) throws IOException {
        // A restore or a rollback is meant to differ from the replicas.
        return node.volumes().check(order.spec(), isCopied() && order.replacement() == null);
    }

    private boolean isCopied() {
        return node.known().apply(guest).filter(known -> !known.replicas().isEmpty()).isPresent();
    }

    private void refuse(StartGuest order, Problem problem) {
        reports.accept(switch (problem.kind()) {
            case REFUSED -> duty.notStarted(order, true, problem.reason());
            case DAMAGED -> duty.damaged(order, problem.reason());
            case NOTHING_THERE -> duty.noVolume(order, problem.reason());
        });
    }

    /** A disk that has failed makes any step of a start fail, also one before the check of the volume. */
    private void unprepared(StartGuest order, IOException failure) {
        Optional<Problem> damage = Optional.empty();
        try {
            damage = order.newVolume() ? damage : check(order).filter(problem -> problem.kind() == Problem.Kind.DAMAGED);
        } catch (IOException unknown) {
            LOG.warn("Cannot check the volume of guest {}: {}", guest, unknown.getMessage());
        }
        damage.ifPresentOrElse(found -> refuse(order, found), () -> runner.unprepared(order, failure.getMessage()));
    }

    private void started(StartGuest order, long pid) {
        program = StartedProgram.of(order, node);
        mainPid = pid;
        GuestReport report = duty.started(order, pid);
        if (program.runs().isDone()) {
            runs(order, report);
        } else {
            program.runs().thenRun(() -> unlessClosed(() -> runs(order, report)));
        }
    }

    private void runs(StartGuest order, GuestReport started) {
        if (duty.present() != order) {
            return;
        }
        reports.accept(started);
        watch = new RunWatch(order, node, program, returns, clock, damage -> unlessClosed(() -> {
            if (duty.present() == order) {
                reports.accept(duty.volumeChecked(damage));
            }
        }));
        watch.begin();
        if (order.incoming() == null) {
            probe(order);
        } else {
            // The clients that have waited for a live migration come first.
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> unlessClosed(() -> probe(order)));
        }
    }

    private void probe(StartGuest order) {
        if (duty.present() != order) {
            return;
        }
        PresentProbe probe = new PresentProbe(
                order.spec(), node.placeholders().apply(order), MachineSockets.of(node.run(), guest),
                () -> node.known().apply(guest));
        alive = false;
        probing = new ProbeLoop(
                guest, probe, new PauseLog(node.run(), guest, order.epoch()),
                program instanceof MachineRun ? NodeSigns.ofMachine(guard::isOnPromises) : NodeSigns.ofProgram(guard::isOnPromises, mainPid),
                program instanceof MachineRun machine ? machine : null, news -> health(order, news));
        if (order.newVolume()) {
            noteFirstStart(order.spec().storageName());
        }
    }

    private void noteFirstStart(String volume) {
        try {
            node.volumes().started(volume);
        } catch (IOException notFiled) {
            LOG.warn("Cannot record the first start of guest {} beside its volume: {}", guest, notFiled.getMessage());
        }
    }

    /** This node lacks something that another may have. */
    private void unready(StartGuest order, boolean refused, String reason) {
        reports.accept(((GuestReport.StartFailed) duty.notStarted(order, refused, reason)).asUnready());
    }

    private void notStarted(StartGuest order, boolean refused, String reason) {
        reports.accept(duty.notStarted(order, refused, reason));
    }

    private void unlessClosed(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException closed) {
            // The next worker reads the orders again, and probes anew.
        }
    }

    private void health(StartGuest order, ProbeNews news) {
        unlessClosed(() -> {
            if (duty.present() == order && probing != null) {
                report(news);
                alive = news instanceof ProbeNews.Answers || news instanceof ProbeNews.Refuses;
            }
        });
    }

    private void report(ProbeNews news) {
        switch (news) {
            case ProbeNews.Answers answers -> answers("answered " + answers.sinceStart().toMillis() + " ms after its start");
            case ProbeNews.Refuses(String reason) -> {
                if (!alive) {
                    answers("the probe is refused: " + reason);
                }
                reports.accept(duty.alive(LifeSign.REFUSES, reason));
            }
            case ProbeNews.Works(String detail) -> reports.accept(duty.alive(LifeSign.WORKS, program.standsStill().orElse(detail)));
            case ProbeNews.Reboots(String detail) -> reports.accept(duty.alive(LifeSign.REBOOTS, detail));
            case ProbeNews.Down(String reason) -> reports.accept(
                    duty.health(false, program.standsStill().orElse(reason), probing.silentFor().orElse(null)));
        }
    }

    private void answers(String detail) {
        program.answers();
        reports.accept(duty.health(true, detail, null));
    }

    private void stopIt(StopGuest order, StartGuest present) {
        endProbing();
        Answer<Exit> ended = program.end(present.spec().stopGrace(), grace -> guard.stop(guest, order.epoch(), grace));
        Refusal refusal = ended.refusal().orElse(null);
        if (ended instanceof Answer.Refused<Exit> refused && !GuestRunner.provesDeath(refusal)) {
            runner.stopAnswered(order, refusal, refused.detail());
            return;
        }
        Exit exit = ended instanceof Answer.Given<Exit> given ? given.value() : null;
        endWatching(!order.failing());
        runner.stopAnswered(order, refusal, order.reason() + ", " + program.ending(exit));
        program.close();
    }

    private void ended(long epoch, Exit exit) {
        if (duty.present() != null && duty.present().epoch() == epoch) {
            endProbing();
            String ending = program.ending(exit);
            endWatching(program.hasShutDown(exit));
            duty.ended(epoch, ending)
                    .map(end -> end instanceof GuestReport.GuestStopped stopped && program.hasShutDown(exit)
                            ? stopped.afterShutdown() : end)
                    .ifPresent(this::ended);
            program.close();
        }
    }

    /** Files the end of a run, with how long nobody was served before. */
    private void ended(GuestReport end) {
        Duration silent = answered == null ? null : Duration.ofNanos(System.nanoTime() - answered);
        reports.accept(end instanceof GuestReport.GuestStopped stopped ? stopped.afterSilence(silent) : end);
        answered = null;
    }

    private void endWatching(boolean endedInOrder) {
        RunWatch last = watch;
        watch = null;
        if (last != null) {
            last.close();
            if (endedInOrder) {
                last.endedInOrder();
            }
        }
    }

    private void endProbing() {
        if (probing != null) {
            answered = probing.silentFor().map(silent -> System.nanoTime() - silent.toNanos()).orElse(null);
            probing.close();
            probing = null;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        endWatching(false);
        endProbing();
        if (program != null) {
            program.close();
        }
    }

    /** This node's disk, guard and log, as the runner uses them. */
    private final class Host implements GuestHost {

        @Override
        public long floor() throws FloorFailure {
            try {
                return Math.max(floors.of(guest), keptFloor.read());
            } catch (IOException unreadable) {
                throw new FloorFailure(unreadable);
            }
        }

        @Override
        public void raiseFloor(long epoch) throws FloorFailure {
            try {
                floors.raise(guest, epoch);
            } catch (IOException notFiled) {
                throw new FloorFailure(notFiled);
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
                case Answer.Given<List<GuestView>> given -> given.value().stream()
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
            try {
                launchAboveFloor(order);
            } catch (IOException failed) {
                unprepared(order, failed);
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void adopt(StartGuest order, long pid) {
            LOG.info("Taking over running guest {} (epoch {})", guest, order.epoch());
            started(order, pid);
        }

        @Override
        public void stop(StopGuest order, StartGuest present) {
            stopIt(order, present);
        }

        @Override
        public void file(GuestReport report) {
            try {
                if (report instanceof GuestReport.StartFailed failed) {
                    keptFloor.raise(failed.epoch());
                }
                reports.accept(report);
            } catch (IOException notKept) {
                LOG.warn("The start of guest {} is left to the next process: {}", guest, notKept.getMessage());
            }
        }

        @Override
        public void fileEnd(GuestReport end) {
            ended(end);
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
