package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;

/**
 * What may follow a crash without a person: restarts in place, then relocations, then the error state.
 *
 * @param maxRestarts      restarts in place within {@code window} and since the last relocation, 0 to 100
 * @param window           restarts longer ago are forgotten, 1 s to 24 h
 * @param backOff          wait before the first restart in place, doubled for each one that follows, 0 s to 10 m
 * @param maxBackOff       the wait never grows beyond this, backOff to 1 h
 * @param maxRelocations   relocations within {@code relocationWindow}, 0 to 100
 * @param relocationWindow relocations longer ago are forgotten, window to 30 days
 * @param onShutdown       what follows an orderly shutdown from inside
 * @param retryError       wait before an error that came from crashes is tried again, doubled for each retry that follows, 1 s to
 *                         15 m; zero means never
 */
public record RestartPolicy(int maxRestarts, Duration window, Duration backOff, Duration maxBackOff,
                            int maxRelocations, Duration relocationWindow, OnShutdown onShutdown, Duration retryError)
        implements Buildable<RestartPolicy> {

    /** What follows an orderly shutdown from inside: another start, or the guest counts as stopped. */
    public enum OnShutdown { START, STAY }

    /** No retry of an error waits longer. */
    public static final Duration LONGEST_RETRY = Duration.ofMinutes(15);

    /** 3 restarts in 10 m after 1, 2 and 4 s, then at most 1 relocation in 1 h. */
    public static final RestartPolicy DEFAULT = builder().build();

    public RestartPolicy {
        new Checks()
                .between("maxRestarts", maxRestarts, 0, 100)
                .between("window", window, Duration.ofSeconds(1), Duration.ofHours(24))
                .between("backOff", backOff, Duration.ZERO, Duration.ofMinutes(10))
                .between("maxBackOff", maxBackOff, backOff == null ? Duration.ZERO : backOff, Duration.ofHours(1))
                .between("maxRelocations", maxRelocations, 0, 100)
                .between("relocationWindow", relocationWindow, window == null ? Duration.ZERO : window,
                        Duration.ofDays(30))
                .given("onShutdown", onShutdown)
                .between("retryError", retryError, Duration.ZERO.equals(retryError) ? Duration.ZERO : Duration.ofSeconds(1), LONGEST_RETRY)
                .refuseIfAny();
    }

    public static RecordBuilder<RestartPolicy> builder() {
        return RecordBuilder.of(RestartPolicy.class)
                .set(RestartPolicy::maxRestarts, 3)
                .set(RestartPolicy::window, Duration.ofMinutes(10))
                .set(RestartPolicy::backOff, Duration.ofSeconds(1))
                .set(RestartPolicy::maxBackOff, Duration.ofSeconds(30))
                .set(RestartPolicy::maxRelocations, 1)
                .set(RestartPolicy::relocationWindow, Duration.ofHours(1))
                .set(RestartPolicy::onShutdown, OnShutdown.START)
                .set(RestartPolicy::retryError, Duration.ofMinutes(1));
    }

    /** The wait before an error is tried again, after so many retries; zero for never. */
    public Duration retryAfter(int retries) {
        Duration doubled = retryError.multipliedBy(1L << Math.min(retries, 20));
        return doubled.compareTo(LONGEST_RETRY) > 0 ? LONGEST_RETRY : doubled;
    }
}
