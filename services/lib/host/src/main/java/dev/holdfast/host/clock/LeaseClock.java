package dev.holdfast.host.clock;

import java.time.Duration;

/**
 * The clock of whoever holds a lease (rule R4): it may run fast, never slow, so that a lease is given up too early
 * rather than too late. It notices a suspended machine.
 */
public final class LeaseClock {

    private final MachineClock machine;
    private final ClockReading origin;

    private LeaseClock(MachineClock machine) {
        this.machine = machine;
        this.origin = machine.read();
    }

    /** A lease clock that starts at zero now. */
    public static LeaseClock startingNow(MachineClock machine) {
        return new LeaseClock(machine);
    }

    /** Time since this clock was created, by the clock that advanced more; never decreases. */
    public Duration now() {
        return at(machine.read());
    }

    /** What is left until {@code deadline} on this clock, in a form another process of this machine can read. */
    public TimeLeft until(Duration deadline) {
        ClockReading reading = machine.read();
        return new TimeLeft(reading, deadline.minus(at(reading)));
    }

    private Duration at(ClockReading reading) {
        return Duration.ofNanos(reading.largerAdvanceSince(origin));
    }
}
