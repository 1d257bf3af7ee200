package dev.holdfast.core.node;

import java.time.Duration;

/**
 * Whether an interface has a link.
 *
 * <pre>
 *            guests start there   guests leave   guests come from a node that is DOWN
 * UP         yes                  no             yes
 * DROPPED    no                   no             no
 * DOWN       no                   yes            no
 * RETURNED   yes                  no             no
 * </pre>
 *
 * <p>The two states in between keep guests in place while a switch restarts: its ports go and return at slightly different times.
 */
public enum Carrier {
    UP,
    DROPPED,
    DOWN,
    RETURNED;

    /** Time between two looks at interfaces that change. A node sends a heartbeat at once when it finds a carrier lost. */
    public static final Duration LOOK = Duration.ofMillis(100);

    /** Enough for the other nodes to look at their own interfaces and to send a heartbeat. */
    public static final Duration DOWN_AFTER = LOOK.multipliedBy(2);

    /** Longer, because a virtual machine that moves without need may have to boot. */
    public static final Duration BRIDGE_DOWN_AFTER = Duration.ofMillis(1_200);

    private static final Duration UP_AFTER = Duration.ofSeconds(10);

    public boolean isPresent() {
        return this == UP || this == RETURNED;
    }

    /**
     * The state after a look at the interface.
     *
     * @param lasted how long this state has lasted
     * @param downAfter how long this interface may be without a carrier before guests leave it
     */
    public Carrier next(boolean present, Duration lasted, Duration downAfter) {
        return switch (this) {
            case UP -> present ? UP : DROPPED;
            case DROPPED -> present ? RETURNED : lasted.compareTo(downAfter) >= 0 ? DOWN : DROPPED;
            case DOWN -> present ? RETURNED : DOWN;
            case RETURNED -> !present ? DROPPED : lasted.compareTo(UP_AFTER) >= 0 ? UP : RETURNED;
        };
    }
}
