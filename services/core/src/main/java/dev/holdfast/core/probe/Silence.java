package dev.holdfast.core.probe;

import java.time.Duration;

/**
 * A time in which a guest neither answers nor refuses its probe.
 *
 * @param begunAt when it began
 * @param failures the weights of its failed probes, added up
 * @param workedAt when the machine's disks last worked, moved on by the time it was paused since
 * @param bytes what the machine has read and written since {@code workedAt}
 * @param resets how often the machine was reset
 */
public record Silence(Duration begunAt, double failures, Duration workedAt, long bytes, int resets) {

    static Silence since(Duration now) {
        return new Silence(now, 0, now, 0, 0);
    }

    Silence failed(double weight) {
        return new Silence(begunAt, failures + weight, workedAt, bytes, resets);
    }

    Silence paused(Duration time) {
        return new Silence(begunAt, failures, workedAt.plus(time), bytes, resets);
    }

    Silence reset(Duration now) {
        return new Silence(begunAt, failures, now, 0, resets + 1);
    }

    /** The disks have worked each time that {@code enough} bytes have come together. */
    Silence moved(long more, long enough, Duration now) {
        return bytes + more >= enough
                ? new Silence(begunAt, failures, now, 0, resets)
                : new Silence(begunAt, failures, workedAt, bytes + more, resets);
    }
}
