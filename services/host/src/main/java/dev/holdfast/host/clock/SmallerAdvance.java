package dev.holdfast.host.clock;

import java.time.Duration;

/** Counts the smaller of the two clocks' advances, from the raw clock's value at its origin. */
final class SmallerAdvance implements WitnessClock {

    private final MachineClock machine;
    private final ClockReading origin;

    SmallerAdvance(ClockReading origin, MachineClock machine) {
        this.machine = machine;
        this.origin = origin;
    }

    @Override
    public Duration now() {
        return Duration.ofNanos(origin.rawNanos() + machine.read().smallerAdvanceSince(origin));
    }
}
