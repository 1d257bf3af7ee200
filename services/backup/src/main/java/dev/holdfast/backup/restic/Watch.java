package dev.holdfast.backup.restic;

import dev.holdfast.backup.remote.RunOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says when a run of restic has to be ended. Times count from the start of the run.
 *
 * <p>restic 0.14 prints nothing while it restores, checks or prunes, so the bytes that it reads and writes count as progress too. But a
 * request that is repeated moves bytes as well, and newer versions repeat one for 15 minutes: that has a limit of its own.
 */
final class Watch {

    /** How a run stands. */
    enum Verdict {
        WORKING,
        SILENT,
        RETRYING
    }

    private record Failures(Duration first, Duration last) {}

    /** More than a waiting restic moves to refresh its lock and to keep its connections open. */
    static final long LEAST_BYTES = 64 * 1024;

    private static final Pattern RETRY =
            Pattern.compile("\\b(\\w++\\(.*?\\)) (returned error, retrying|operation successful)");
    /** restic waits at most 90 s between two tries. A later failure is that of a new request. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);

    private static final int MOST_REQUESTS = 1000;

    private final RunOptions options;
    /** By the hash of the request, whose text may be long. */
    private final Map<Integer, Failures> failing = new HashMap<>();

    private Duration progressAt = Duration.ZERO;
    private long bytesAtProgress;
    private long countAtProgress;
    private boolean retriedTooLong;

    Watch(RunOptions options) {
        this.options = options;
    }

    /** Takes a line of stderr. */
    synchronized void heard(String line, Duration now) {
        Matcher retry = RETRY.matcher(line);
        if (!retry.find()) {
            return;
        }
        failing.values().removeIf(failures -> now.minus(failures.last()).compareTo(LONGEST_PAUSE) > 0);
        Failures before = failing.remove(retry.group(1).hashCode());
        if (retry.group(2).startsWith("returned") && failing.size() < MOST_REQUESTS) {
            Duration first = before == null ? now : before.first();
            failing.put(retry.group(1).hashCode(), new Failures(first, now));
            retriedTooLong |= now.minus(first).compareTo(options.retries()) >= 0;
        }
    }

    /**
     * Takes one look.
     *
     * @param bytes what restic has read and written, without its messages
     * @param count any number that changes only with progress
     */
    synchronized Verdict at(Duration now, long bytes, long count) {
        if (count != countAtProgress || bytes - bytesAtProgress >= LEAST_BYTES) {
            progressAt = now;
            bytesAtProgress = bytes;
            countAtProgress = count;
        }
        if (retriedTooLong) {
            return Verdict.RETRYING;
        }
        return now.minus(progressAt).compareTo(options.silence()) >= 0 ? Verdict.SILENT : Verdict.WORKING;
    }
}
