package dev.holdfast.simulator.world;

import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.Watch;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServicesWatch;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.LeaseStep;
import java.time.Duration;
import java.util.Optional;

/**
 * A machine's guard: the product's watchdog over a table of processes that really run. One of this release also holds the lease, and
 * outlives the services that armed it.
 */
public final class GuardProcess {

    /** A device does not know the lease: it is fed as if that never ended. */
    private static final Duration UNKNOWN = Duration.ofHours(1);

    private static final long RETURN_WITHIN = 5 * Chance.SECOND;
    private static final Duration LEAST_RENEWAL = Duration.ofMillis(50);

    /** What the guard keeps of an incarnation: where its orders begin, on the topics of guests and of replicas. */
    record Present(Incarnation incarnation, long guestOrders, long replicaOrders) {}

    /** Null in a guard of release 0.3, which is only a watchdog. */
    final GuardPromises promises;

    private final Machine machine;
    private final World world;
    private final GuestProcesses guests;
    private Watch watch;
    private Life armedBy;
    private boolean dead;
    private boolean alarmSet;
    private Present present;
    private ServicesWatch services;
    private boolean asks;
    private boolean wasOnPromises;
    private Duration renewedTo = Duration.ZERO;

    GuardProcess(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
        this.watch = new Watch.Unarmed(machine.disk.armed);
        this.guests = new GuestProcesses(machine, this);
        this.promises = machine.hasOldGuard ? null : new GuardPromises(machine, this);
    }

    Duration now() {
        return Duration.ofNanos(machine.leaseNow());
    }

    /** Everything the guard does by itself stands still with its machine. */
    private void at(long time, Runnable event) {
        world.scheduler.at(time, () -> {
            if (dead) {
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

    // ---- the watchdog

    Watch.Step arm(Life life, Duration until, Duration wd) {
        expireIfDue();
        Watch.Step step = world.parts.arm(watch, life.incarnation(), left(until), wd, now());
        if (step instanceof Watch.Step.To && !guests.areProvenDead()) {
            return new Watch.Step.Denied(Refusal.GUESTS_ALIVE, "processes of guests are not yet proven dead");
        }
        if (step instanceof Watch.Step.To && promises != null && promises.isOutdated(left(until))) {
            promises.fed(left(until), wd, now());
            return new Watch.Step.Denied(Refusal.LEASE_TOO_SHORT, "the lease has changed since this feeding");
        }
        if (step instanceof Watch.Step.To(Watch next)) {
            machine.disk.armed = life.incarnation();
            armedBy = life;
            watch = next;
            if (holdsLease()) {
                promises.fed(left(until), wd, now());
                renew(true);
                beginAsking();
            }
            setAlarm();
        }
        return step;
    }

    Watch.Step feed(Life life, Duration until, Duration wd) {
        expireIfDue();
        if (holdsLease()) {
            return feedLease(life.incarnation(), left(until), wd);
        }
        Watch.Step step = world.parts.feed(watch, life.incarnation(), left(until), wd, now());
        if (step instanceof Watch.Step.To(Watch next)) {
            watch = next;
        }
        return step;
    }

    void checkIn(Incarnation incarnation) {
        expireIfDue();
        if (watch.checkIn(incarnation, now()) instanceof Watch.Step.To(Watch next)) {
            watch = next;
        }
    }

    /** Opens the watchdog once more, which winds it up. */
    void reopen() {
        if (watch instanceof Watch.Armed armed && !armed.isOver(now())) {
            watch = new Watch.Armed(armed.incarnation(), armed.wd(), now().plus(armed.wd()), now());
        }
    }

    private Duration left(Duration until) {
        return machine.bareWatchdog && promises == null ? UNKNOWN : until.minus(now());
    }

    private void setAlarm() {
        if (!alarmSet && watch instanceof Watch.Armed armed) {
            alarmSet = true;
            at(worldAt(armed.deadline()), this::alarm);
        }
    }

    private long worldAt(Duration time) {
        return machine.clock.worldAt(machine.clock.boot() + time.minus(now()).toNanos());
    }

    private void alarm() {
        alarmSet = false;
        expireIfDue();
        setAlarm();
    }

    /** After the machine stood still: what is due is done first. */
    void look() {
        expireIfDue();
    }

    private void expireIfDue() {
        if (watch instanceof Watch.Armed armed && armed.isOver(now())) {
            if (holdsLease()) {
                expire(armed, Lapse.LEASE_OVER, "the lease is over");
            } else {
                expire(armed, Lapse.NOT_FED, "not fed for WD");
            }
        }
    }

    /** @param isMeant whether the rules end the incarnation whatever its lease says */
    void giveUp(Incarnation incarnation, boolean isMeant) {
        if (isMeant && promises != null) {
            world.invariants.guard(new GuardStep.GivenUp(machine.name, incarnation));
        }
        if (watch instanceof Watch.Armed armed && armed.incarnation().equals(incarnation)) {
            expire(armed, Lapse.GIVEN_UP, "the services gave up");
        }
    }

    /** The process that armed is gone; a device would not notice. */
    void connectionClosed(Life life) {
        if (armedBy == life && holdsLease() && world.parts.outlivesServices()) {
            armedBy = null;
            services.ended();
            world.invariants.guard(new GuardStep.ServicesEnded(machine.name, life.incarnation(), world.now()));
        } else if (armedBy == life && watch instanceof Watch.Armed armed && !machine.bareWatchdog) {
            expire(armed, Lapse.CONNECTION_CLOSED, "the connection ended");
        }
    }

    boolean disarm(Incarnation incarnation) {
        boolean mine = watch.startDenied(incarnation, now()) == null;
        if (mine && guests.isEmpty()) {
            watch = new Watch.Unarmed(incarnation);
            armedBy = null;
        }
        return mine && guests.isEmpty();
    }

    private void expire(Watch.Armed armed, Lapse cause, String detail) {
        world.note(() -> machine + ": guard expires: " + detail);
        world.rule(machine.bareWatchdog ? "R5_WATCHDOG_FIRED" : "R5_GUARD_EXPIRED");
        if (holdsLease()) {
            world.invariants.guard(new GuardStep.Expired(
                    machine.name, armed.incarnation(), machine.clock.boot(), machine.bareWatchdog, detail));
        }
        present = null;
        watch = armed.expire(cause, detail, now());
        Life life = armedBy;
        armedBy = null;
        guests.killAll();
        if (life != null) {
            life.guardExpired(cause);
            killIfHanging(life);
        }
    }

    /** Services that do not come back after that are killed, so that others can be started. */
    private void killIfHanging(Life life) {
        if (life.isFrozen()) {
            in(RETURN_WITHIN, () -> {
                if (life.isFrozen() && machine.life == life) {
                    machine.crashServices();
                }
            });
        }
    }

    /** SIGKILL: its guests have it as their parent and die with it. */
    void die() {
        dead = true;
        guests.dieWithGuard();
    }

    /** Whether nothing of an earlier incarnation is alive, so that the next one may begin. */
    boolean isQuiet() {
        boolean atRest = watch instanceof Watch.Unarmed || watch instanceof Watch.Expired;
        return atRest && guests.areProvenDead();
    }

    // ---- the lease, in a guard of this release

    private boolean holdsLease() {
        return watch instanceof Watch.Armed && promises != null && promises.holdsLease();
    }

    boolean isHoldingLease() {
        expireIfDue();
        return holdsLease();
    }

    /** Until when it lets its guests run, by the world's clock; 0 unless it holds the lease. */
    long runsUntil() {
        return holdsLease() ? worldAt(((Watch.Armed) watch).deadline()) : 0;
    }

    void begin(Incarnation incarnation) {
        present = new Present(incarnation, world.log.guestCommands.end(), world.log.replicaCommands.end());
        promises.begin(incarnation);
        services = new ServicesWatch(now());
    }

    boolean awaitsServices() {
        return isHoldingLease() && armedBy == null;
    }

    Present resume(Life life) {
        armedBy = life;
        services.spoke(now());
        checkIn(present.incarnation());
        return present;
    }

    /** The number of the last heartbeat that may have been sent. */
    long lastSeq() {
        return services.lastSeq();
    }

    Optional<GuardReport> beforeHeartbeat(Life life, HeartbeatNotice notice) {
        if (!isSpokenToBy(life) || watch instanceof Watch.Armed armed && ServicesWatch.isRecoverySilent(armed, now())) {
            return Optional.empty();
        }
        services.announced(notice, now());
        GuardReport report = promises.beforeHeartbeat(notice, now());
        renew(false);
        return Optional.of(report);
    }

    void pauseAsks(Life life) {
        if (isSpokenToBy(life)) {
            promises.pauseAsks();
        }
    }

    private boolean isSpokenToBy(Life life) {
        expireIfDue();
        boolean isPresent = present != null && present.incarnation().equals(life.incarnation());
        if (isPresent) {
            services.spoke(now());
        }
        return isPresent;
    }

    private Watch.Step feedLease(Incarnation incarnation, Duration left, Duration wd) {
        Watch.Step.Denied denied = watch.startDenied(incarnation, now());
        denied = denied != null ? denied : Watch.outOfRange(left, wd);
        if (denied != null) {
            return denied;
        }
        promises.fed(left, wd, now());
        renew(true);
        return new Watch.Step.To(watch);
    }

    /** Feeds itself, as far as its lease allows. */
    void renew(boolean always) {
        Watch.Armed next = holdsLease() ? promises.renewed((Watch.Armed) watch, now()).orElse(null) : null;
        Duration gain = next == null ? Duration.ZERO : next.deadline().minus(renewedTo);
        if (next == null || !always && !gain.isNegative() && gain.compareTo(LEAST_RENEWAL) < 0) {
            return;
        }
        world.invariants.lease(new LeaseStep.Renewed(machine.name, next.incarnation(), next.deadline().toNanos(), next.wd()));
        renewedTo = next.deadline();
        watch = next;
        if (gain.isNegative()) {
            at(worldAt(renewedTo), this::expireIfDue);
        }
    }

    private void beginAsking() {
        if (!asks) {
            asks = true;
            in(0, this::ask);
        }
    }

    private void ask() {
        asks = isHoldingLease();
        if (!asks) {
            return;
        }
        renew(false);
        Duration now = now();
        if (promises.isOnPromises(now) != wasOnPromises) {
            wasOnPromises = !wasOnPromises;
            world.rule(wasOnPromises ? "V3_ON_PROMISES" : "V3_OFF_PROMISES");
            world.note(() -> machine + (wasOnPromises ? ": runs on promises" : ": no longer runs on promises"));
        }
        ServicesState state = services.look(now);
        promises.ask(state == ServicesState.RESTARTING && machine.diskHangs() > 0 ? ServicesState.DISK_HANGS : state, now);
        in(promises.interval().toNanos(), this::ask);
        if (armedBy != null && (services.heartbeatHangs(now) || services.restartsRecovery((Watch.Armed) watch, now))) {
            world.rule("HUNG_SERVICES_KILLED");
            machine.crashServices();
        }
    }

    // ---- guests

    public GuestProcesses guests() {
        return guests;
    }

    /** Why it starts nothing for that incarnation; null if it does. */
    Watch.Step.Denied startDenied(Incarnation by) {
        expireIfDue();
        return world.parts.startDenied(watch, by, now());
    }

    void start(StartGuest order, Incarnation by, GuestProcesses.Answer answer) {
        Watch.Step.Denied denied = startDenied(by);
        if (denied != null) {
            answer.given(denied.reason());
        } else {
            guests.start(order, by, answer);
        }
    }
}
