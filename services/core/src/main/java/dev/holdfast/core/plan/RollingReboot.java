package dev.holdfast.core.plan;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.reason.Reason;
import java.time.Duration;
import java.util.List;

/**
 * The hosts are rebooted one after the other.
 *
 * @param run what each runs first; null for nothing
 * @param left the nodes that are not done; the first is at work
 * @param order number of the decision with which the stage began
 * @param boot the boot counter of the first node then
 * @param trouble why it has halted; null if it has not
 */
public record RollingReboot(
        String who,
        String run,
        boolean comeBack,
        List<String> left,
        Stage stage,
        long order,
        Duration since,
        long boot,
        String trouble)
        implements Buildable<RollingReboot> {

    /** Where the first node stands. */
    public enum Stage {
        WAITING,
        DRAINING,
        UPDATING,
        UPDATED,
        REBOOTING,
        HALTED
    }

    public RollingReboot {
        left = List.copyOf(left);
    }

    /** The node at work; empty text after the last one. */
    public String node() {
        return left.isEmpty() ? "" : left.getFirst();
    }

    /** Alerts may store it. */
    @Override
    public String toString() {
        return progress().originalText();
    }

    public Reason progress() {
        return switch (stage) {
            case WAITING ->
                Reason.of(
                        "reboot-waiting",
                        "waiting until all is well%s",
                        left.isEmpty() ? "" : Reason.of("reboot-next", "; then %s", String.join(", ", left)));
            case DRAINING -> Reason.of("reboot-draining", "guests leave %s", node());
            case UPDATING -> Reason.of("reboot-updating", "%s runs: %s", node(), run);
            case UPDATED -> Reason.of("reboot-updated", "%s is ready to reboot", node());
            case REBOOTING -> Reason.of("reboot-rebooting", "%s reboots", node());
            case HALTED -> Reason.of("reboot-trouble", "halted: %s", trouble);
        };
    }
}
