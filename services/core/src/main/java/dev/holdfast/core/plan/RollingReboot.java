package dev.holdfast.core.plan;

import dev.holdfast.core.builder.Buildable;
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

    @Override
    public String toString() {
        return switch (stage) {
            case WAITING -> "waiting until all is well" + (left.isEmpty() ? "" : "; then " + String.join(", ", left));
            case DRAINING -> "guests leave " + node();
            case UPDATING -> node() + " runs: " + run;
            case UPDATED -> node() + " is ready to reboot";
            case REBOOTING -> node() + " reboots";
            case HALTED -> "halted: " + trouble;
        };
    }
}
