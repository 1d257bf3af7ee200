package dev.holdfast.core.plan;

import dev.holdfast.core.reason.Reason;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A guest is to leave the live node it runs on, without loss; one that is stopped goes there when it is started.
 *
 * @param to the node asked for; null lets placement choose
 * @param cold whether a machine shuts down and boots instead of migrating live
 * @param bytesPerSecond limit for a machine's memory; 0 for that of its node
 * @param cause why the cluster switches it over by itself; null if it does not
 * @param onlyLive whether it stays if it cannot migrate live
 */
public record Move(Purpose purpose, String to, boolean cold, long bytesPerSecond, String cause, boolean onlyLive) {

    private static final String BECAUSE = " because ";

    public Move(Purpose purpose, String to) {
        this(purpose, to, false, 0, null, false);
    }

    /** The same move, by a shutdown and a boot. */
    public Move asCold() {
        return new Move(purpose, to, true, 0, cause, false);
    }

    /** Why. */
    public enum Purpose {
        SWITCHOVER,
        RELOCATION,
        DRAIN,
        FAILBACK,
        /** The pool of the node it is on is full or faulted, its interface there has no carrier, or that node cannot start it. */
        EVACUATION;

        /** Why a guest is stopped that leaves for that node. {@link Move#plannedTarget} reads the sentence. */
        public Reason to(String target) {
            return Reason.of("moving", "%s to %s", name().toLowerCase(Locale.ROOT), target);
        }
    }

    /** Why a guest is stopped that the cluster switches over by itself. {@link #cause(String)} reads the sentence. */
    public static Reason switchover(String target, Reason cause) {
        return Reason.of("moving-because", "switchover to %s because %s", target, cause);
    }

    /** The cause in a reason of {@link #switchover}; empty for any other reason. */
    public static Optional<String> cause(String reason) {
        return plannedTarget(reason).flatMap(_ -> Stream.of(reason.split(BECAUSE, 2)).skip(1).findFirst());
    }

    /** Where a guest goes in a switchover or drain, by the reason why it is stopped; empty if it is stopped for another reason. */
    public static Optional<String> plannedTarget(String reason) {
        return Stream.of(Purpose.SWITCHOVER, Purpose.DRAIN)
                .map(purpose -> purpose.to("").text())
                .filter(reason::startsWith)
                .map(beginning -> reason.substring(beginning.length()).split(BECAUSE)[0])
                .findFirst();
    }
}
