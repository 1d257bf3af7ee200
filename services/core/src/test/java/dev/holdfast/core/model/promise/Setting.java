package dev.holdfast.core.model.promise;

import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The bounds of one exploration. Time and the number of heartbeats have none, because a state holds all times as seen from now.
 *
 * @param timings those that x names, in that order; it may stay at each
 * @param witnesses what may happen to each of the other voters
 * @param faults what may happen at x
 */
record Setting(List<Timing> timings, List<Set<Fault>> witnesses, Set<Fault> faults) {
    static final Duration TICK = Duration.ofMillis(100);

    /** A lease outlasts one tick, and T is two. */
    static final Timing TINY = timing(25, 130, 20, 50, 0);
    /** The watchdog time outlasts a tick too, and T is three. */
    static final Timing SHORT = timing(5, 125, 110, 10, 0);

    static final Timing SHORT_WITH_RHO = timing(5, 125, 110, 10, 0.05);
    static final Timing LONG = SHORT.withLease(Duration.ofMillis(225));
    static final Timing LONG_WATCHDOG = timing(5, 225, 210, 10, 0);
    static final Timing DISARMED = SHORT.withLease(Disarming.LEASE);
    /** A promise lasts two ticks and a millisecond, so one that is any shorter ends a tick sooner. */
    static final Timing TIGHT = timing(5, 125, 31, 50, 0.05);

    static final Timing TIGHT_WITHOUT_RHO = timing(5, 125, 31, 50, 0);

    /** Datagrams may be lost, and any node may fall silent, in every setting. */
    enum Fault {
        /** Of a witness: an ask and its answer may come late, out of order, and again. */
        SLOW_DATAGRAMS,
        /** Of any node: a heartbeat may be stuck or lost, and its acknowledgement late. Otherwise x beats only if its timing changes. */
        SLOW_LOG,
        /** Of a witness: two of its heartbeats may be under way. */
        QUEUE,
        /** Of any node: a new process resumes the incarnation, while a heartbeat of the old one is under way. */
        RESUMES,
        /** Of a witness: it begins one more incarnation, with its guard or a new one. */
        RESTARTS,
        /** Of a witness: the decision maker refuses its second incarnation. */
        REFUSED,
        /** Of a witness: it begins with release 0.3. */
        OLD_RELEASE,
        /** Of a witness: its second incarnation runs the other release. */
        CHANGES_RELEASE,
        /** Of x: a feeding may be held up, and so may a heartbeat that was announced. */
        HELD_UP,
        /** Of x: it has a watchdog device, and its guard may stand still just before it feeds that. */
        DEVICE,
        /** Of x: its guard is not armed at first. */
        UNARMED,
        /** Of x: it does not vote. */
        NON_VOTER,
        /** Of x: its clock is 5 % slow, and those of the witnesses are 5 % fast. */
        DRIFT,
        /** Of x: its guests die a tick later than is assumed. */
        LATE_KILL
    }

    static Setting of(Timing... timings) {
        return new Setting(List.of(timings), List.of(), Set.of());
    }

    Setting with(Fault... atX) {
        return new Setting(timings, witnesses, Set.of(atX));
    }

    Setting witness(Fault... atWitness) {
        return new Setting(
                timings,
                Stream.concat(witnesses.stream(), Stream.of(Set.of(atWitness))).toList(),
                faults);
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    boolean has(Witness witness, Fault fault) {
        return witnesses.get(witness.kind()).contains(fault);
    }

    Duration tickOfX() {
        return has(Fault.DRIFT) ? TICK.minusMillis(5) : TICK;
    }

    Duration tickOfWitness() {
        return has(Fault.DRIFT) ? TICK.plusMillis(5) : TICK;
    }

    /** How long guests may outlive the timer of the device, or else the guard's deadline. The supervisor may take the watchdog time too. */
    Duration late() {
        Duration margin = timings.getFirst().margin().plus(has(Fault.LATE_KILL) ? TICK : Duration.ZERO);
        return has(Fault.DEVICE)
                ? margin
                : margin.plus(Collections.min(timings.stream().map(Timing::wd).toList()));
    }

    /** A longer silence proves no more. */
    Duration longestSilence() {
        return Collections.max(timings.stream()
                .filter(timing -> !Disarming.isEndless(timing.lease()))
                .map(TimingRule::witnessed)
                .toList());
    }

    /** What is left of that time after a tick. The year of a disarmed node never ends. */
    static Duration after(Duration tick, Duration left) {
        if (left == null || Disarming.isEndless(left)) {
            return left;
        }
        return left.compareTo(tick) > 0 ? left.minus(tick) : Duration.ZERO;
    }

    private static Timing timing(int beat, int lease, int wd, int margin, double rho) {
        return new Timing(
                "model",
                Duration.ofMillis(beat),
                Duration.ofMillis(lease),
                Duration.ofMillis(wd),
                Duration.ofMillis(1),
                Duration.ofMillis(margin),
                rho);
    }
}
