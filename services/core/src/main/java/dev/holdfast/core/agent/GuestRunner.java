package dev.holdfast.core.agent;

import dev.holdfast.core.agent.GuestDuty.Stopping;
import dev.holdfast.core.agent.GuestHost.FloorFailure;
import dev.holdfast.core.agent.GuestHost.Presence;
import dev.holdfast.core.agent.StartRule.Verdict;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Carries out the orders for one guest (rule R9): the order of the steps, and what each answer of the guard proves.
 * The node and the simulator both run it. The caller hands it one order at a time.
 */
public final class GuestRunner {

    /** Refusals of the guard after which it is certain that nothing was started, and that say nothing of the guest. */
    private static final Set<Refusal> NOT_EVEN_TRIED = Set.of(
            Refusal.NOT_ARMED,
            Refusal.EXPIRED,
            Refusal.OTHER_INCARNATION,
            Refusal.ALREADY_RUNNING,
            Refusal.GUARD_ENDING);

    /** Refusals after which the guest may be running. Nothing is reported until the guard says whether it is. */
    private static final Set<Refusal> UNKNOWN = Set.of(Refusal.NO_ANSWER, Refusal.CONNECTION_LOST);

    private final GuestDuty duty;
    private final BiFunction<StartGuest, StartRule.Facts, Verdict> rule;
    private final GuestHost host;
    /** A run that the guard may hold, and that is reported neither as started nor as ended; null for none. */
    private StartGuest unconfirmed;
    /** The first stop of that run; null for none. */
    private StopGuest waitingStop;

    /** @param rule {@link StartRule#judge}, except in a simulation of a known mistake */
    public GuestRunner(GuestDuty duty, BiFunction<StartGuest, StartRule.Facts, Verdict> rule, GuestHost host) {
        this.duty = duty;
        this.rule = rule;
        this.host = host;
    }

    public void start(StartGuest order) {
        long floor;
        try {
            floor = host.floor();
        } catch (FloorFailure unreadable) {
            if (duty.mayRun(order.epoch())) {
                takeOver(order);
            } else {
                duty.floorUnknown(order, unreadable.getMessage()).ifPresent(host::file);
            }
            return;
        }
        GuestHost.Permit permit = host.permit();
        switch (rule.apply(order, duty.facts(floor, permit.leaseHeld(), permit.guardArmed()))) {
            case Verdict.Start _ -> host.after(GuestHost.Step.ACCEPTED, () -> announce(order));
            // A later order was refused and raised the floor. To refuse this one would discharge a live run.
            case Verdict.Refuse _ when duty.mayRun(order.epoch()) -> takeOver(order);
            case Verdict.Refuse refuse -> refuse(order, floor, refuse.reason());
            case Verdict.NotMine _ -> {}
            case Verdict.Repeated _ -> takeOver(order);
        }
    }

    private void announce(StartGuest order) {
        // The start rule allows no start while an older run is named, so that one is over.
        endLooking();
        duty.launching(order);
        host.after(GuestHost.Step.ANNOUNCED, () -> launch(order));
    }

    /** The floor is durable before anything can run. */
    private void launch(StartGuest order) {
        try {
            host.raiseFloor(order.epoch());
        } catch (FloorFailure notFiled) {
            unprepared(order, notFiled.getMessage());
            return;
        }
        host.start(order);
    }

    private void refuse(StartGuest order, long floor, String reason) {
        try {
            if (order.epoch() > floor) {
                host.raiseFloor(order.epoch());
            }
        } catch (FloorFailure notFiled) {
            host.warn("Cannot raise the epoch floor of guest " + order.guest() + " to " + order.epoch() + ": "
                    + notFiled.getMessage());
        }
        host.file(duty.refused(order, reason));
    }

    /**
     * The order was read before. If that was another process of this service, which ended, this one goes on with the
     * guest, or says that nothing of it is left.
     */
    private void takeOver(StartGuest order) {
        if (duty.present() == null && unconfirmed == null) {
            unconfirmed = order;
            lookFor(order);
        }
    }

    /** Looks until the run is there or gone. The guard takes requests in order, so a start that it lacks is over. */
    private void lookFor(StartGuest order) {
        if (unconfirmed != order) {
            return;
        }
        StopGuest stop = waitingStop;
        switch (host.find(order.epoch())) {
            case Presence.Running(long pid) -> {
                endLooking();
                host.adopt(order, pid);
                if (stop != null) {
                    stop(stop);
                }
            }
            case Presence.Absent() -> {
                endLooking();
                host.fileEnd(duty.stopped(order.epoch(), stop != null, "nothing of it runs here any more"));
            }
            case Presence.Changing() -> host.later(() -> lookFor(order));
            case Presence.Unknown(String why) -> {
                host.warn("Cannot find out whether guest " + order.guest() + " is running: " + why);
                host.later(() -> lookFor(order));
            }
        }
    }

    private void endLooking() {
        unconfirmed = null;
        waitingStop = null;
    }

    /** The node could not prepare the start. */
    public void unprepared(StartGuest order, String why) {
        host.file(duty.notStarted(order, true, "nothing was started: " + why));
    }

    /** The guard refused the start, or did not answer. */
    public void startRefused(StartGuest order, Refusal refusal, String detail) {
        if (UNKNOWN.contains(refusal)) {
            host.warn("The guard did not confirm the start of guest " + order.guest() + " (epoch " + order.epoch()
                    + "). It may be running: " + detail);
            unconfirmed = order;
            host.later(() -> lookFor(order));
            return;
        }
        host.file(duty.notStarted(order, NOT_EVEN_TRIED.contains(refusal), detail));
    }

    public void stop(StopGuest order) {
        switch (duty.stopping(order)) {
            case Stopping.StopIt(StartGuest present) -> host.stop(order, present);
            case Stopping.LookFor() -> stopUnknown(order);
            case Stopping.NotMine() -> {}
        }
    }

    /** The node stops in an orderly way: stops the guest if it runs or may run. */
    public void nodeStopping(String why) {
        StartGuest present = unconfirmed == null ? duty.present() : unconfirmed;
        if (present != null) {
            stop(new StopGuest(present.guest(), present.epoch(), present.node(), present.incarnation(), false, why));
        }
    }

    /**
     * Whether the guard's answer to a stop proves that every process of the guest is dead.
     *
     * @param refusal null if the guard stopped it
     */
    public static boolean provesDeath(Refusal refusal) {
        return refusal == null || refusal == Refusal.NO_SUCH_GUEST;
    }

    /**
     * Reports what came of a stop. Without a guard nothing is reported: the end of this incarnation settles it.
     *
     * @param refusal null if the guard stopped it
     * @param detail how the guest ended, or why it did not
     */
    public void stopAnswered(StopGuest order, Refusal refusal, String detail) {
        if (provesDeath(refusal)) {
            host.fileEnd(duty.stopped(order.epoch(), true, detail));
            return;
        }
        warnNotStopped(order, detail);
        if (refusal != Refusal.CONNECTION_LOST) {
            host.file(duty.notStopped(order.epoch(), detail));
        }
    }

    private void stopUnknown(StopGuest order) {
        if (unconfirmed != null && unconfirmed.epoch() == order.epoch()) {
            waitingStop = waitingStop == null ? order : waitingStop;
            return;
        }
        try {
            boolean notHere = host.find(order.epoch()) instanceof Presence.Absent;
            duty.nothingRuns(order, host.floor(), notHere).ifPresent(host::file);
        } catch (FloorFailure unreadable) {
            warnNotStopped(order, unreadable.getMessage());
        }
    }

    private void warnNotStopped(StopGuest order, String why) {
        host.warn("Cannot confirm that guest " + order.guest() + " (epoch " + order.epoch() + ") has stopped: " + why);
    }
}
