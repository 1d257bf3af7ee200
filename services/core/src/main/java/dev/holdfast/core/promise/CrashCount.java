package dev.holdfast.core.promise;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** When a node's process counts as crashing again and again (rule V8). */
@NullMarked
public final class CrashCount {

    /** A process that crashes sooner could not move a guest either. Its silences add up to an alert instead. */
    public static final Duration COUNTS_AFTER = Duration.ofSeconds(5);

    public static final Duration WINDOW = Duration.ofMinutes(10);

    /** So many crashes within the window are a loop. */
    public static final int LOOP = 4;

    /**
     * So many crashes of another node point to a common cause. Nodes that crash together can differ by two: one node reports the
     * newest crash first, and the first crash does not count on a node whose process was older than the window.
     */
    public static final int COMMON_CAUSE = LOOP - 2;

    private CrashCount() {}

    /** @param starts when each process began that did not end in order */
    public static int of(List<Duration> starts, Duration now) {
        return (int) starts.stream().filter(start -> isRecent(start, now)).count();
    }

    public static boolean isRecent(Duration start, Duration now) {
        return now.minus(start).compareTo(WINDOW) < 0;
    }
}
