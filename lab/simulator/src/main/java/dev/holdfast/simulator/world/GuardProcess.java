package dev.holdfast.simulator.world;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guard.GuardAction;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardPhase;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.LeaseStep;
import dev.holdfast.simulator.mutation.Parts;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A host's guard. It runs the product's {@link GuardLifecycle} over a table of simulated processes. */
@NullMarked
public final class GuardProcess {

    /** Where the orders of an incarnation begin, on the topics of guests and of replicas. */
    record OrderOffsets(long guests, long replicas) {}

    final GuardLinks links;

    private final Machine machine;
    private final World world;
    private final GuestProcesses guests;
    private final Parts.GuardRules rules;
    private GuardState state;
    private OrderOffsets orders = new OrderOffsets(0, 0);

    /** The services that have armed or resumed last. */
    private @Nullable Life services;

    private boolean isDead;
    private boolean isAlarmSet;
    private boolean isAsking;
    private boolean wasOnPromises;

    GuardProcess(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
        this.rules = world.parts.guard();
        this.state = GuardState.atStart(
                machine.hasDevice, machine.disk.armed, machine.disk.heard.read(), machine.clock.witness());
        this.guests = new GuestProcesses(machine, this);
        this.links = new GuardLinks(machine, this);
    }

    Duration now() {
        return Duration.ofNanos(machine.leaseNow());
    }

    /** The state after all that is due. */
    public GuardState state() {
        take(new GuardInput.Tick());
        return state;
    }

    /** Everything the guard does by itself stands still with its host. */
    private void at(long time, Runnable event) {
        world.scheduler.at(time, () -> {
            if (isDead) {
                return;
            }
            if (machine.suspendedUntil > world.now()) {
                at(machine.suspendedUntil, event);
            } else {
                event.run();
            }
        });
    }

    void in(long nanos, Runnable event) {
        at(world.now() + nanos, event);
    }

    /** Returns whether it was not refused. */
    boolean accepts(GuardInput input) {
        return take(input).denial() == null;
    }

    GuardLifecycle.Step take(GuardInput input) {
        if (state.phase() instanceof GuardPhase.Killing && guests.areProvenDead()) {
            decide(new GuardInput.GuestsDead());
        }
        return decide(input);
    }

    private GuardLifecycle.Step decide(GuardInput input) {
        GuardState before = state;
        GuardLifecycle.Step step = rules.decide(state, input, new GuardLifecycle.Now(now(), machine.clock.witness()));
        state = step.state();
        for (GuardAction action : step.actions()) {
            carryOut(action, before);
        }
        return step;
    }

    private void carryOut(GuardAction action, GuardState before) {
        switch (action) {
            case GuardAction.PersistArmed persist -> machine.disk.armed = persist.incarnation();
            case GuardAction.FeedDevice feed ->
                decide(new GuardInput.DeviceFed(feed.renewal(), feed.renewal().deadline()));
            case GuardAction.KeepUntil keep -> keepUntil(keep, before);
            case GuardAction.KillGuests kill -> killGuests(Objects.requireNonNull(kill.expiry()));
            case GuardAction.KillServices _, GuardAction.KillRecovery _ -> killServices();
            case GuardAction.SendAsk send -> links.send(send.ask());
            case GuardAction.SendServing send ->
                links.send(new GuardInput.ServingTold(machine.name, send.ask(), send.serving()));
            case GuardAction.StopDevice _, GuardAction.AnswerAsk _ -> {}
        }
    }

    private void keepUntil(GuardAction.KeepUntil keep, GuardState before) {
        world.invariants.lease(new LeaseStep.Renewed(
                machine.name, state.newest(), keep.deadline().toNanos(), keep.wd()));
        if (before.nextTimer()
                .filter(earlier -> keep.deadline().compareTo(earlier) < 0)
                .isPresent()) {
            at(worldAt(keep.deadline()), this::state);
        }
    }

    private void killGuests(GuardPhase.Expiry expiry) {
        world.note(() -> machine + ": guard expires: " + expiry.detail());
        world.rule(machine.hasDevice ? "R5_WATCHDOG_FIRED" : "R5_GUARD_EXPIRED");
        world.invariants.guard(new GuardStep.Expired(
                machine.name, expiry.incarnation(), machine.clock.boot(), machine.hasDevice, expiry.detail()));
        guests.killAll();
        if (services != null && services.isAlive()) {
            services.guardExpired(expiry);
        }
        state.nextTimer().ifPresent(due -> at(worldAt(due), this::state));
    }

    private void killServices() {
        if (services == machine.life) {
            world.rule("HUNG_SERVICES_KILLED");
            machine.crashServices();
        }
    }

    private void setAlarm() {
        if (!isAlarmSet && state.phase() instanceof GuardPhase.Guarding guarding) {
            isAlarmSet = true;
            at(worldAt(guarding.deadline()), () -> {
                isAlarmSet = false;
                state();
                setAlarm();
            });
        }
    }

    private long worldAt(Duration time) {
        return machine.clock.worldAt(machine.clock.boot() + time.minus(now()).toNanos());
    }

    /** SIGKILL: its guests have it as their parent and die with it. */
    void die() {
        isDead = true;
        guests.dieWithGuard();
    }

    /** Until when it lets its guests run, by the world's clock; 0 unless it holds a lease. */
    long runsUntil() {
        return state.phase() instanceof GuardPhase.Guarding guarding ? worldAt(guarding.deadline()) : 0;
    }

    void begin(Life life) {
        orders = new OrderOffsets(world.log.guestCommands.end(), world.log.replicaCommands.end());
        take(new GuardInput.Begin(life.client, life.incarnation()));
    }

    OrderOffsets orders() {
        return orders;
    }

    boolean resumes(Life life) {
        boolean isResumed = accepts(new GuardInput.Resume(life.client));
        services = isResumed ? life : services;
        return isResumed;
    }

    boolean arms(Life life, Duration until, Duration wd) {
        boolean isArmed = accepts(new GuardInput.Arm(life.client, life.incarnation(), until, wd));
        if (isArmed) {
            services = life;
            if (!isAsking) {
                isAsking = true;
                in(0, this::askForPromises);
            }
            setAlarm();
        }
        return isArmed;
    }

    void disconnected(Life life) {
        boolean wasConnected = state.phase() instanceof GuardPhase.Armed;
        take(new GuardInput.Disconnected(life.client));
        if (wasConnected && state.phase() instanceof GuardPhase.AwaitingServices) {
            world.invariants.guard(new GuardStep.ServicesEnded(machine.name, life.incarnation(), world.now()));
        }
    }

    private void askForPromises() {
        isAsking = state().isGuarding();
        if (!isAsking) {
            return;
        }
        if (state.isOnPromises(now()) != wasOnPromises) {
            wasOnPromises = !wasOnPromises;
            world.rule(wasOnPromises ? "V3_ON_PROMISES" : "V3_OFF_PROMISES");
            world.note(() -> machine + (wasOnPromises ? ": runs on promises" : ": no longer runs on promises"));
        }
        long interval = state.guarded().announcedLease().times().interval().toNanos();
        List<Long> serving =
                machine.clients.hasCarrier() ? List.copyOf(guests.living().values()) : List.of();
        take(new GuardInput.AskDue(machine.clock.witness(), machine.diskHangs() > 0, true, serving));
        in(interval, this::askForPromises);
    }

    public GuestProcesses guests() {
        return guests;
    }

    /** Why it launches nothing for that incarnation; empty if it does. */
    Optional<Refusal> refusalOfStart(Incarnation by) {
        return world.parts.denialOfStart(state(), by, now()).map(GuardState.Denial::reason);
    }

    void start(StartGuest order, Incarnation by, GuestProcesses.Answer answer) {
        refusalOfStart(by).ifPresentOrElse(answer::given, () -> guests.start(order, by, answer));
    }
}
