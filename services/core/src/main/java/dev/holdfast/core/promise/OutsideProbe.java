package dev.holdfast.core.promise;

import dev.holdfast.core.guest.ProbeTiming;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a voter knows of a guest on another node, from its own probes (rule V7). A firewall may lie in between, so a guest counts as
 * silent only if it has answered here before.
 *
 * @param isReachable whether it has answered, and has not failed since while its own node said that it answers
 * @param aloneSince the first probe since its node fell silent; null while that node sends heartbeats
 * @param failingSince the first of the probes since then that have failed in a row; null if there is none
 * @param probedAt null before the first probe
 */
@NullMarked
public record OutsideProbe(
        boolean isReachable,
        @Nullable Duration aloneSince,
        @Nullable Duration failingSince,
        @Nullable Duration probedAt) {

    public static final OutsideProbe NEVER = new OutsideProbe(false, null, null, null);

    /** While its node sends heartbeats, a probe only finds out whether the guest can be reached. */
    private static final Duration WHILE_LIVE = Duration.ofMinutes(10);

    private static final Duration WHILE_UNREACHABLE = Duration.ofMinutes(1);
    private static final Duration WHILE_SILENT = Duration.ofSeconds(2);

    /** Failures that begin later than this must last as long, because a failover then loses much. */
    private static final Duration LATE = Duration.ofMinutes(2);

    public boolean isDue(boolean isNodeLive, ProbeTiming timing, Duration now) {
        Duration whileLive = isReachable ? WHILE_LIVE : WHILE_UNREACHABLE;
        Duration interval = isNodeLive ? whileLive : Collections.max(List.of(WHILE_SILENT, timing.interval()));
        return probedAt == null || now.minus(probedAt).compareTo(interval) >= 0;
    }

    /** @param isNodeLive whether the guest's node sends heartbeats, and so probes the guest itself */
    public OutsideProbe after(boolean answers, boolean isNodeLive, Duration now) {
        if (isNodeLive) {
            return new OutsideProbe(answers, null, null, now);
        }
        Duration alone = Objects.requireNonNullElse(aloneSince, now);
        return answers
                ? new OutsideProbe(true, alone, null, now)
                : new OutsideProbe(isReachable, alone, Objects.requireNonNullElse(failingSince, now), now);
    }

    /** The guest's node has sent a heartbeat, so that failures are counted anew. */
    public OutsideProbe withLiveNode() {
        return new OutsideProbe(isReachable, null, null, probedAt);
    }

    /** A guest may reboot by itself, so it gets as long as after a start. */
    public boolean isSilent(ProbeTiming timing) {
        if (!isReachable || aloneSince == null || failingSince == null || probedAt == null) {
            return false;
        }
        Duration timeout = Collections.max(List.of(
                timing.startWithin(),
                timing.interval().multipliedBy(timing.failuresBeforeDown()),
                failingSince.minus(aloneSince).compareTo(LATE) > 0 ? LATE : Duration.ZERO));
        return probedAt.minus(failingSince).compareTo(timeout) >= 0;
    }
}
