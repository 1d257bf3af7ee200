package dev.holdfast.core.promise;

import dev.holdfast.core.guard.Watch;
import java.time.Duration;

/** What a guard that holds the lease knows of the services of its incarnation. Times are on its lease clock. */
public final class ServicesWatch {
    private static final Duration AWAY = Duration.ofSeconds(3);
    private static final Duration HUNG = Duration.ofSeconds(20);
    private static final Duration RECOVERY_SILENT = Duration.ofSeconds(15);
    private static final Duration BETWEEN_RESTARTS = Duration.ofMinutes(10);

    private Duration recoveryRestartedAt;
    private Duration spokeAt;
    private Duration announcedAt;
    /** A beat is at most a third of it. */
    private Duration span = Duration.ZERO;

    private long lastSeq;
    private long ackedSeq;
    /** The services are back when this heartbeat is acknowledged. */
    private long backWith;

    public ServicesWatch(Duration now) {
        this.spokeAt = now;
        this.announcedAt = now;
    }

    /** The heartbeat service is alive, whether or not it may send. */
    public void spoke(Duration now) {
        spokeAt = now;
    }

    public void announced(HeartbeatNotice notice, Duration now) {
        announcedAt = now;
        span = notice.times().span();
        lastSeq = notice.seq();
        ackedSeq = Math.max(ackedSeq, notice.ackedSeq());
    }

    /** The process of the heartbeat service has ended. */
    public void ended() {
        backWith = lastSeq + 1;
    }

    /** The number of the last heartbeat that may have been sent. */
    public long lastSeq() {
        return lastSeq;
    }

    public ServicesState look(Duration now) {
        if (isLonger(now.minus(announcedAt), AWAY, span.dividedBy(3))) {
            ended();
        }
        return ackedSeq >= backWith ? ServicesState.RUNNING : ServicesState.RESTARTING;
    }

    /** Whether the heartbeat service stands still. Its process must then be killed, so that another one can resume. */
    public boolean heartbeatHangs(Duration now) {
        return isLonger(now.minus(spokeAt), HUNG, span);
    }

    /** Whether recovery cannot carry out orders. The node then sends no heartbeats, and its guests run on promises. */
    public static boolean isRecoverySilent(Watch.Armed armed, Duration now) {
        return isLonger(
                now.minus(armed.checkedIn()), RECOVERY_SILENT, armed.wd().multipliedBy(Watch.CHECK_IN_WITHIN_WD));
    }

    /**
     * Whether to kill the process of a silent recovery now. If that has not helped, the node stays silent and is fenced: each restart
     * would let it send heartbeats for a moment, and so keep its promises for ever.
     */
    public boolean restartsRecovery(Watch.Armed armed, Duration now) {
        boolean hangs = isRecoverySilent(armed, now) && isLonger(now.minus(armed.checkedIn()), HUNG, span);
        if (!hangs
                || recoveryRestartedAt != null && now.minus(recoveryRestartedAt).compareTo(BETWEEN_RESTARTS) < 0) {
            return false;
        }
        recoveryRestartedAt = now;
        return true;
    }

    private static boolean isLonger(Duration time, Duration one, Duration other) {
        return time.compareTo(one) > 0 && time.compareTo(other) > 0;
    }
}
