package dev.holdfast.recovery;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestRunner;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.recovery.machine.MachineRun;
import dev.holdfast.recovery.machine.StartedProgram;
import dev.holdfast.recovery.probe.NodeSigns;
import dev.holdfast.recovery.probe.PresentProbe;
import dev.holdfast.recovery.probe.ProbeLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the runs of one guest on this node, each from the start of its process to its end.
 *
 * <pre>
 * state           input                                next     actions
 * Idle            a process was started or adopted     Waiting
 * Waiting         the program runs                     Watched  report the start, watch the volume
 * Watched         at once, or 1 s after a migration    Probing  begin to probe
 * Probing         the probe is answered or refused     Alive    report an answer, and then the refusal
 * Alive           the probe is answered or refused     Alive    report the answer, or only the refusal
 * Probing, Alive  the guest works, reboots or is down  Probing  report that
 * Probing, Alive  a stop or an exit                    Watched  end the probe, and go on with the next rows
 * not Idle        the guard proves the run's end       Idle     end the watch, report the end
 * not Idle        the guard cannot prove a stop        the same report the failure; an ended probe stays ended
 * from Watched on the volume is damaged, or sound      the same report that
 * Idle            a sound volume is back               Idle     report that, at a limited rate
 * </pre>
 *
 * <p>A program runs at once, except on the target of a live migration. Any other input, and any input of an earlier run, changes
 * nothing. Only the guest's thread calls this, except for {@link #close}.
 */
@NullMarked
final class RunLifecycle implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunLifecycle.class);

    /** The clients that have waited for a live migration come before the first probe. */
    private static final Executor AFTER_MIGRATION = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    /** One start of the guest. */
    private record Run(StartGuest order, StartedProgram program, long mainPid) {}

    private sealed interface State {}

    /** The guard holds a process of the guest. */
    private sealed interface Started extends State {
        Run run();
    }

    /** The volume is watched, and the guest is probed. */
    private sealed interface Probed extends Started {
        RunWatch watch();

        ProbeLoop probe();
    }

    private record Idle() implements State {}

    private record Waiting(Run run) implements Started {}

    /** @param answeredAtNanos the last answer to a probe that has ended, by {@link System#nanoTime}; empty if there was none */
    private record Watched(Run run, RunWatch watch, Optional<Long> answeredAtNanos) implements Started {}

    private record Probing(Run run, RunWatch watch, ProbeLoop probe) implements Probed {}

    private record Alive(Run run, RunWatch watch, ProbeLoop probe) implements Probed {}

    private final NodeFacts node;
    private final ProcessTable guard;
    private final GuestDuty duty;
    private final GuestRunner runner;
    private final Consumer<GuestReport> reports;
    private final Supplier<Duration> clock;
    private final Executor thread;
    private final ReturnPace returns = new ReturnPace();
    private volatile State state = new Idle();

    /** @param thread the guest's thread, which takes the events of the probe, the watch and the program */
    RunLifecycle(
            NodeFacts node,
            ProcessTable guard,
            GuestDuty duty,
            GuestRunner runner,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock,
            Executor thread) {
        this.node = node;
        this.guard = guard;
        this.duty = duty;
        this.runner = runner;
        this.reports = reports;
        this.clock = clock;
        this.thread = thread;
    }

    /** The guard has started a process for that order, or still holds one. */
    void started(StartGuest order, long pid) {
        started(order, StartedProgram.of(order, node), pid);
    }

    void started(StartGuest order, StartedProgram program, long pid) {
        Run run = new Run(order, program, pid);
        state = new Waiting(run);
        GuestReport report = duty.started(order, pid);
        if (program.runs().isDone()) {
            runs(run, report);
        } else {
            program.runs().thenRunAsync(() -> runs(run, report), thread);
        }
    }

    private void runs(Run run, GuestReport started) {
        if (!isCurrent(run)) {
            return;
        }
        reports.accept(started);
        RunWatch watch = new RunWatch(
                run.order(),
                node,
                run.program(),
                returns,
                clock,
                damage -> thread.execute(() -> {
                    if (isCurrent(run)) {
                        reports.accept(duty.volumeChecked(damage));
                    }
                }));
        state = new Watched(run, watch, Optional.empty());
        watch.begin(cards -> thread.execute(() -> {
            if (isCurrent(run)) {
                LOG.warn("Guest {}: {}", run.order().guest(), cards.detail());
                reports.accept(duty.cardsChecked(cards.connected(), cards.detail()));
            }
        }));
        if (run.order().incoming() == null) {
            beginProbe(run, watch);
        } else {
            AFTER_MIGRATION.execute(() -> thread.execute(() -> beginProbe(run, watch)));
        }
    }

    private boolean isCurrent(Run run) {
        return state instanceof Started started && started.run() == run;
    }

    private void beginProbe(Run run, RunWatch watch) {
        if (!isCurrent(run)) {
            return;
        }
        StartGuest order = run.order();
        String guest = order.guest();
        PresentProbe probe = new PresentProbe(
                order.spec(),
                node.placeholders().apply(order),
                MachineSockets.of(node.run(), guest),
                () -> node.known().apply(guest));
        MachineRun vm = run.program() instanceof MachineRun machine ? machine : null;
        NodeSigns signs = vm == null
                ? NodeSigns.ofProgram(guard::isOnPromises, run.mainPid())
                : NodeSigns.ofMachine(guard::isOnPromises);
        PauseLog pauses = new PauseLog(node.run(), guest, order.epoch());
        state = new Probing(
                run,
                watch,
                new ProbeLoop(
                        guest,
                        probe,
                        probe::answeredBefore,
                        pauses,
                        signs,
                        vm,
                        event -> thread.execute(() -> probed(order, event))));
        if (order.newVolume()) {
            persistFirstStart(order);
        }
    }

    private void persistFirstStart(StartGuest order) {
        try {
            node.volumes().started(order.spec().storageName());
        } catch (IOException failed) {
            LOG.warn(
                    "Cannot record the first start of guest {} beside its volume: {}",
                    order.guest(),
                    failed.getMessage());
        }
    }

    /** Takes an event of the probe of the run with that order. */
    void probed(StartGuest order, ProbeNews event) {
        if (!(state instanceof Probed probed) || probed.run().order() != order) {
            return;
        }
        Run run = probed.run();
        StartedProgram program = run.program();
        switch (event) {
            case ProbeNews.Answers answers ->
                reportAnswer(program, "answered " + answers.sinceStart().toMillis() + " ms after its start");
            case ProbeNews.Refuses(String reason) -> {
                if (probed instanceof Probing) {
                    reportAnswer(program, "the probe is refused: " + reason);
                }
                reports.accept(duty.alive(LifeSign.REFUSES, reason));
            }
            case ProbeNews.Works(String detail) ->
                reports.accept(duty.alive(LifeSign.WORKS, program.standsStill().orElse(detail)));
            case ProbeNews.Reboots(String detail) -> reports.accept(duty.alive(LifeSign.REBOOTS, detail));
            case ProbeNews.Down(String reason) ->
                reports.accept(duty.health(
                        false,
                        program.standsStill().orElse(reason),
                        probed.probe().silentFor().orElse(null)));
        }
        state = event instanceof ProbeNews.Answers || event instanceof ProbeNews.Refuses
                ? new Alive(run, probed.watch(), probed.probe())
                : new Probing(run, probed.watch(), probed.probe());
    }

    private void reportAnswer(StartedProgram program, String detail) {
        program.answers();
        reports.accept(duty.health(true, detail, null));
    }

    /** Stops the current run, and returns when the guard has answered. */
    void stop(StopGuest order) {
        if (!(state instanceof Started started)) {
            return;
        }
        StartedProgram program = started.run().program();
        endProbe();
        if (state instanceof Watched watched) {
            watched.watch().leaveCardsAlone();
        }
        Answer<Exit> ended = program.end(
                started.run().order().spec().stopGrace(), grace -> guard.stop(order.guest(), order.epoch(), grace));
        Refusal refusal = ended.refusal().orElse(null);
        if (ended instanceof Answer.Refused<Exit> refused && !GuestRunner.provesDeath(refusal)) {
            runner.stopAnswered(order, refusal, refused.detail());
            return;
        }
        Exit exit = ended instanceof Answer.Given<Exit> given ? given.value() : null;
        endWatch(!order.failing());
        runner.stopAnswered(order, refusal, order.reason() + ", " + program.ending(exit));
        program.close();
    }

    /** The guard proved the end of a run that it was not asked to stop. */
    void exited(long epoch, Exit exit) {
        if (!(state instanceof Started started) || started.run().order().epoch() != epoch) {
            return;
        }
        StartedProgram program = started.run().program();
        endProbe();
        String ending = program.ending(exit);
        endWatch(program.hasShutDown(exit));
        duty.ended(epoch, ending)
                .map(end -> end instanceof GuestReport.GuestStopped stopped && program.hasShutDown(exit)
                        ? stopped.afterShutdown()
                        : end)
                .ifPresent(this::ended);
        program.close();
    }

    /** Reports the end of a run, with the time since the guest's last answer. */
    void ended(GuestReport end) {
        Duration silent = state instanceof Watched watched
                ? watched.answeredAtNanos()
                        .map(at -> Duration.ofNanos(System.nanoTime() - at))
                        .orElse(null)
                : null;
        state = new Idle();
        reports.accept(end instanceof GuestReport.GuestStopped stopped ? stopped.afterSilence(silent) : end);
    }

    /** A sound volume is here, and the log does not know it. */
    void volumeReturned() {
        if (state instanceof Idle && returns.tryReport(clock.get())) {
            reports.accept(duty.volumeChecked(null));
        }
    }

    private void endProbe() {
        if (state instanceof Probed probed) {
            Optional<Long> answeredAtNanos =
                    probed.probe().silentFor().map(silent -> System.nanoTime() - silent.toNanos());
            probed.probe().close();
            state = new Watched(probed.run(), probed.watch(), answeredAtNanos);
        }
    }

    private void endWatch(boolean endedInOrder) {
        if (state instanceof Watched watched) {
            watched.watch().close();
            if (endedInOrder) {
                watched.watch().endedInOrder();
            } else {
                // The report of the end must not wait for a disk that hangs.
                Thread.ofPlatform().name("volume-last-look").daemon().start(watched.watch()::failed);
            }
        }
    }

    /** Ends the probe and the watch. The guest runs on. */
    @Override
    public void close() {
        State last = state;
        switch (last) {
            case Idle _, Waiting _ -> {}
            case Watched watched -> watched.watch().close();
            case Probed probed -> {
                probed.watch().close();
                probed.probe().close();
            }
        }
        if (last instanceof Started started) {
            started.run().program().close();
        }
    }
}
