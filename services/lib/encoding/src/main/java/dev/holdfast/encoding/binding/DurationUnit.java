package dev.holdfast.encoding.binding;

import java.time.Duration;

/** Units of durations, told by the last two letters of a field's name. */
enum DurationUnit {
    /** Milliseconds: settings. A finer duration is refused, so that what is written is what is meant. */
    Ms,
    /** Nanoseconds: clock readings, and what is computed from them. */
    Ns;

    /** @throws ArithmeticException if it does not fit into 64 bits */
    long count(Duration duration) {
        if (this == Ms && duration.getNano() % 1_000_000 != 0) {
            throw BindingException.of(duration, "must be a whole number of milliseconds");
        }
        return this == Ms ? duration.toMillis() : duration.toNanos();
    }

    Duration duration(long count) {
        return this == Ms ? Duration.ofMillis(count) : Duration.ofNanos(count);
    }
}
