package dev.holdfast.recovery;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestDuty.Stopping;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.agent.StartRule;
import dev.holdfast.core.agent.StartRule.Verdict;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.ProbeNews;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.process.ProcessIdentity;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.qemu.MachineSockets;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.recovery.machine.Likeness;
import dev.holdfast.recovery.machine.MachineRun;
import dev.holdfast.recovery.probe.PresentProbe;
import dev.holdfast.recovery.probe.ProbeLoop;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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

    /** Refusals of the guard after which it is certain that nothing was started, and that say nothing of the guest. */
    private static final Set<Refusal> NOT_EVEN_TRIED = Set.of(
            Refusal.NOT_ARMED, Refusal.EXPIRED, Refusal.OTHER_INCARNATION, Refusal.ALREADY_RUNNING,
            Refusal.GUARD_ENDING);

    /** Refusals after which it may run or not: the guard's death or expiry will tell, by ending this incarnation. */
    private static final Set<Refusal> UNKNOWN = Set.of(Refusal.NO_ANSWER, Refusal.CONNECTION_LOST);

    /** It is read all the time; only right after the node's start is it behind. */
    private static final Duration LOG_READ_WITHIN = Duration.ofSeconds(10);

    private final String guest;
    private final NodeFacts node;
    private final ProcessTable guard;
    private final FloorFile floors;
    private final Consumer<GuestReport> reports;
    private final Supplier<Duration> clock;
    private final ExecutorService thread;
    private final GuestDuty duty;
    private final VolumeAge age;

    private ProbeLoop probing;
    private StartedProgram program;
    /** When the run that was probed last had answered last, by System.nanoTime; null if it never did. */
    private Long answered;
    /** Of the virtual machine that runs; null if another process of this service started it. */
    private Likeness likeness;

    GuestWorker(
            String guest,
            NodeFacts node,
            GuardClient guard,
            FloorFile floors,
            RunningGuests running,
            ReportWriter<GuestReport> reports,
            Supplier<Duration> clock) {
        this(guest, node, new ProcessTable.OfGuard(guard), floors, running, reports::file, clock,
                Executors.newSingleThreadExecutor(Thread.ofPlatform().name("guest-" + guest).daemon().factory()));
    }

    /** @param thread runs one task after the other; closed with this */
    GuestWorker(
            String guest,
            NodeFacts node,
            ProcessTable guard,
            FloorFile floors,
            RunningGuests running,
            Consumer<GuestReport> reports,
            Supplier<Duration> clock,
            ExecutorService thread) {
        this.guest = guest;
        this.node = node;
        this.guard = guard;
        this.floors = floors;
        this.reports = reports;
        this.clock = clock;
        this.duty = new GuestDuty(guest, node.node(), node.incarnation(), running, clock);
        this.age = new VolumeAge(node, LOG_READ_WITHIN);
        this.thread = thread;
    }

    void onStart(StartGuest order) {
        thread.execute(() -> start(order));
    }

    void onStop(StopGuest order) {
        thread.execute(() -> stop(order));
    }

    /** The node is stopped in an orderly way: stop what runs of the guest. */
    void onNodeStopping(String why) {
        thread.execute(() -> {
            if (duty.present() != null) {
                stop(new StopGuest(guest, duty.present().epoch(), node.node(), node.incarnation(), false, why));
            }
        });
    }

    /** The guard proved that nothing of the guest is left, without having been asked to stop it. */
    void onExit(long epoch, Exit exit) {
        thread.execute(() -> ended(epoch, exit));
    }

    void onThawed() {
        thread.execute(() -> {
            if (probing != null) {
                // The guard tells when it is over; what failed until now may have failed because of it.
                probing.frozen();
                probing.thawed();
            }
        });
    }

    private void start(StartGuest order) {
        long floor;
        try {
            floor = floors.of(guest);
        } catch (IOException unreadable) {
            duty.floorUnknown(order, unreadable.getMessage()).ifPresent(reports);
            return;
        }
        // The guard's deadline is never after the end of the lease: armed means that both hold.
        boolean armed = node.armed().getAsBoolean();
        StartRule.Facts facts = duty.facts(floor, armed, armed);
        switch (StartRule.judge(order, facts)) {
            case Verdict.Start start -> launch(order);
            case Verdict.Refuse refuse -> refuse(order, floor, refuse.reason());
            case Verdict.NotMine notMine -> { }
            case Verdict.Repeated repeated -> takeOver(order);
        }
    }

    /**
     * The order was read before. If that was another process of this service, which ended, this one goes on with the
     * guest, or says that nothing of it is left.
     */
    private void takeOver(StartGuest order) {
        if (duty.present() != null) {
            return;
        }
        switch (guard.list()) {
            case Answer.Given<List<GuestView>> given -> given.value().stream()
                    .filter(view -> view.guest().equals(guest) && view.epoch() == order.epoch())
                    .findFirst()
                    .ifPresentOrElse(
                            view -> takeOver(order, view),
                            () -> ended(duty.stopped(order.epoch(), false, "nothing of it runs here any more")));
            case Answer.Refused<List<GuestView>> refused ->
                LOG.warn("whether {} runs is not known: {}", guest, refused.detail());
        }
    }

    private void takeOver(StartGuest order, GuestView view) {
        if (view.phase() == GuestView.Phase.RUNNING) {
            LOG.info("going on with {} under epoch {}", guest, order.epoch());
            started(order, view.main(), null, null);
        } else {
            // On its way to one side or the other: look again.
            thread.execute(() -> takeOver(order));
        }
    }

    private void refuse(StartGuest order, long floor, String reason) {
        try {
            if (order.epoch() > floor) {
                floors.raise(guest, order.epoch());
            }
        } catch (IOException notFiled) {
            LOG.warn("the floor of {} is not raised to {}: {}", guest, order.epoch(), notFiled.getMessage());
        }
        reports.accept(duty.refused(order, reason));
    }

    private void launch(StartGuest order) {
        // From here on every beat names it; the floor is durable before anything can run (R9).
        duty.launching(order);
        try {
            floors.raise(guest, order.epoch());
            launchAboveFloor(order);
        } catch (IOException unprepared) {
            notStarted(order, true, "nothing was started: " + unprepared.getMessage());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void launchAboveFloor(StartGuest order) throws IOException, InterruptedException {
        if (!order.spec().volume().isMetBy(node.volumes().kept())) {
            notStarted(order, false, "its volume is to be " + order.spec().volume() + ", and this node keeps volumes as "
                    + node.volumes().kept());
            return;
        }
        Optional<GuestVolumes.Problem> problem =
                order.newVolume() ? node.volumes().create(guest) : node.volumes().missing(guest);
        if (problem.isPresent()) {
            reports.accept(problem.get().nothingThere()
                    ? duty.noVolume(order, problem.get().reason())
                    : duty.notStarted(order, true, problem.get().reason()));
            return;
        }
        Optional<String> older = age.refusal(order);
        if (older.isPresent()) {
            notStarted(order, true, older.get());
            return;
        }
        Optional<String> taken = AddressCheck.refusal(order.spec(), node);
        if (taken.isPresent()) {
            notStarted(order, false, taken.get());
            return;
        }
        GuestProgram start;
        try {
            start = GuestProgram.of(order, node);
        } catch (InvalidGuestSpec invalid) {
            notStarted(order, false, invalid.getMessage());
            return;
        }
        switch (guard.start(start.order())) {
            case Answer.Given<ProcessIdentity> given ->
                started(order, given.value(), start.likeness(), start.memory());
            case Answer.Refused<ProcessIdentity> refused -> {
                start.close();
                refused(order, refused);
            }
        }
    }

    private void started(StartGuest order, ProcessIdentity process, Likeness like, InputStream memory) {
        program = StartedProgram.of(order, node, memory);
        likeness = like;
        reports.accept(duty.started(order, process.pid()));
        PresentProbe probe = new PresentProbe(
                order.spec(), node.placeholders().apply(order), MachineSockets.of(node.run(), guest),
                () -> node.known().apply(guest));
        probing = new ProbeLoop(guest, probe, news -> health(order, news));
        if (order.newVolume()) {
            noteFirstStart();
        }
    }

    private void noteFirstStart() {
        try {
            node.volumes().started(guest);
        } catch (IOException notFiled) {
            LOG.warn("the first start of {} is not noted beside its volume: {}", guest, notFiled.getMessage());
        }
    }

    private void refused(StartGuest order, Answer.Refused<ProcessIdentity> refused) {
        if (UNKNOWN.contains(refused.reason())) {
            LOG.warn("start of {} under epoch {}: {}", guest, order.epoch(), refused.detail());
            return;
        }
        notStarted(order, NOT_EVEN_TRIED.contains(refused.reason()), refused.detail());
    }

    private void notStarted(StartGuest order, boolean refused, String reason) {
        reports.accept(duty.notStarted(order, refused, reason));
    }

    private void health(StartGuest order, ProbeNews news) {
        thread.execute(() -> {
            if (duty.present() != order) {
                return;
            }
            boolean answering = news instanceof ProbeNews.Answers;
            if (answering) {
                program.answers();
            }
            Duration silent = answering ? null : probing.silentFor().orElse(null);
            reports.accept(new GuestReport.GuestHealth(
                    guest, order.epoch(), node.node(), node.incarnation(), clock.get(), answering, describe(news), silent));
        });
    }

    private String describe(ProbeNews news) {
        return switch (news) {
            case ProbeNews.Answers answers -> "answered " + answers.sinceStart().toMillis() + " ms after its start";
            case ProbeNews.Down down -> program.standsStill().orElse(down.reason());
        };
    }

    private void stop(StopGuest order) {
        switch (duty.stopping(order)) {
            case Stopping.StopIt(StartGuest present) -> stopIt(order, present);
            case Stopping.LookFor() -> stopUnknown(order);
            case Stopping.NotMine() -> { }
        }
    }

    private void stopIt(StopGuest order, StartGuest present) {
        endProbing();
        boolean takesMemory = program instanceof MachineRun machine
                && node.moves().save(order, present, likeness, machine, node.known());
        Answer<Exit> ended = program.end(present.spec().stopGrace(), grace -> guard.stop(guest, order.epoch(), grace));
        boolean dead = ended.isGiven() || ended.refusal().filter(Refusal.NO_SUCH_GUEST::equals).isPresent();
        if (takesMemory && dead) {
            // Before anybody hears that it is: then it is looked for.
            node.moves().saved(guest);
        }
        switch (ended) {
            case Answer.Given<Exit> given -> {
                ended(duty.stopped(order.epoch(), true, order.reason() + ", " + program.ending(given.value())));
                program.close();
            }
            case Answer.Refused<Exit> refused -> {
                if (refused.reason() == Refusal.NO_SUCH_GUEST) {
                    ended(duty.stopped(order.epoch(), true, order.reason() + ", " + program.ending(null)));
                    program.close();
                } else {
                    LOG.warn("stop of {} under epoch {}: {}", guest, order.epoch(), refused.detail());
                    notStopped(order, refused);
                }
            }
        }
    }

    /** It may still be running. Without the guard the end of this incarnation will tell, and this says nothing. */
    private void notStopped(StopGuest order, Answer.Refused<Exit> refused) {
        if (refused.reason() != Refusal.CONNECTION_LOST) {
            reports.accept(duty.notStopped(order.epoch(), refused.detail()));
        }
    }

    private void stopUnknown(StopGuest order) {
        try {
            boolean notHere = guard.list() instanceof Answer.Given<List<GuestView>> given
                    && given.value().stream().noneMatch(view -> view.guest().equals(guest)
                            && view.epoch() == order.epoch());
            duty.nothingRuns(order, floors.of(guest), notHere).ifPresent(reports);
        } catch (IOException unreadable) {
            LOG.warn("stop of {} under epoch {}: {}", guest, order.epoch(), unreadable.getMessage());
        }
    }

    private void ended(long epoch, Exit exit) {
        if (duty.present() != null && duty.present().epoch() == epoch) {
            endProbing();
            duty.ended(epoch, program.ending(exit)).ifPresent(this::ended);
            program.close();
        }
    }

    /** Files the end of a run, with how long nobody was served before. */
    private void ended(GuestReport end) {
        Duration silent = answered == null ? null : Duration.ofNanos(System.nanoTime() - answered);
        reports.accept(end instanceof GuestReport.GuestStopped stopped ? stopped.afterSilence(silent) : end);
        answered = null;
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
        endProbing();
        if (program != null) {
            program.close();
        }
    }
}
