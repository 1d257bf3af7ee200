package dev.holdfast.core.promise;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a guard knows of the services of its incarnation. Times are on its lease clock.
 *
 * @param spokeAt when the heartbeat service last gave a sign of life, whether or not it may send
 * @param announced its last heartbeat that may have been sent
 * @param backWith the services count as running once this heartbeat is acknowledged
 * @param checkedInAt when the recovery service last checked in
 * @param recoveryRestartedAt null if the guard has not restarted it
 */
@NullMarked
public record ServicesWatch(
        Duration spokeAt,
        Announced announced,
        long backWith,
        Duration checkedInAt,
        @Nullable Duration recoveryRestartedAt) {

    private static final Duration AWAY = Duration.ofSeconds(3);
    private static final Duration HUNG = Duration.ofSeconds(20);
    private static final Duration RECOVERY_SILENT = Duration.ofSeconds(15);
    private static final int RECOVERY_SILENT_WDS = 3;
    private static final Duration BETWEEN_RESTARTS = Duration.ofMinutes(10);

    /**
     * A heartbeat that was announced.
     *
     * @param span of its promises; the interval between two heartbeats is at most a third of it
     * @param ackedSeq the newest heartbeat that the log has acknowledged
     */
    public record Announced(Duration at, Duration span, long seq, long ackedSeq) {}

    public static ServicesWatch since(Duration now) {
        return new ServicesWatch(now, new Announced(now, Duration.ZERO, 0, 0), 0, now, null);
    }

    public ServicesWatch spoke(Duration now) {
        return new ServicesWatch(now, announced, backWith, checkedInAt, recoveryRestartedAt);
    }

    public ServicesWatch announced(HeartbeatNotice notice, Duration now) {
        Announced next = new Announced(
                now, notice.times().span(), notice.seq(), Math.max(announced.ackedSeq(), notice.ackedSeq()));
        return new ServicesWatch(spokeAt, next, backWith, checkedInAt, recoveryRestartedAt);
    }

    public ServicesWatch checkedIn(Duration now) {
        return new ServicesWatch(spokeAt, announced, backWith, now, recoveryRestartedAt);
    }

    /** The process of the heartbeat service has ended. */
    public ServicesWatch ended() {
        return new ServicesWatch(spokeAt, announced, announced.seq() + 1, checkedInAt, recoveryRestartedAt);
    }

    public ServicesWatch recoveryRestarted(Duration now) {
        return new ServicesWatch(spokeAt, announced, backWith, checkedInAt, now);
    }

    /** Services that have announced nothing for a while count as ended. */
    public ServicesWatch at(Duration now) {
        return isLonger(now.minus(announced.at()), AWAY, announced.span().dividedBy(3)) ? ended() : this;
    }

    public ServicesState state() {
        return announced.ackedSeq() >= backWith ? ServicesState.RUNNING : ServicesState.RESTARTING;
    }

    /** Whether the heartbeat service stands still. Its process must then be killed, so that another one can resume. */
    public boolean heartbeatHangs(Duration now) {
        return isLonger(now.minus(spokeAt), HUNG, announced.span());
    }

    /** Whether recovery cannot carry out orders. The node then sends no heartbeats, and its guests run on promises. */
    public boolean isRecoverySilent(Duration wd, Duration now) {
        return isLonger(now.minus(checkedInAt), RECOVERY_SILENT, wd.multipliedBy(RECOVERY_SILENT_WDS));
    }

    /**
     * Whether to kill the process of a silent recovery now. If that has not helped, the node stays silent and is fenced: each restart
     * would let it send heartbeats for a moment, and so keep its promises for ever.
     */
    public boolean mayRestartRecovery(Duration wd, Duration now) {
        return isRecoverySilent(wd, now)
                && isLonger(now.minus(checkedInAt), HUNG, announced.span())
                && (recoveryRestartedAt == null
                        || now.minus(recoveryRestartedAt).compareTo(BETWEEN_RESTARTS) >= 0);
    }

    private static boolean isLonger(Duration time, Duration one, Duration other) {
        return time.compareTo(one) > 0 && time.compareTo(other) > 0;
    }
}
