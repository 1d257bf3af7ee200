package dev.holdfast.core.roles;

import java.time.Duration;

/**
 * What the log knows about the leading roles of a voter.
 *
 * @param held as its last heartbeat said
 * @param controllerSince log time since which it is the controller, or is not
 * @param settled whether it has been the controller for {@link #CALM}
 * @param calmSince log time since which it is live and open to guests, with the same roles and number of guests
 * @param move of a role away from it; null if none is open
 * @param rest the pause after the cluster's last move
 * @param gaps how long the log stood still when it lost this node
 */
public record RoleState(
        NodeRoles held,
        Duration controllerSince,
        boolean settled,
        Duration calmSince,
        RoleMove move,
        RoleRest rest,
        GapState gaps) {

    /** How long a layout stands before anything follows from it, and the least time between two moves. */
    public static final Duration CALM = Duration.ofMinutes(10);

    /** Of a node that names its roles for the first time. */
    public static RoleState first(Duration now) {
        return new RoleState(NodeRoles.NONE, now, false, now, null, RoleRest.NONE, GapState.NONE);
    }

    /**
     * After a heartbeat.
     *
     * @param disturbed whether something else than its roles ends the calm
     */
    public RoleState heard(NodeRoles named, boolean disturbed, Duration now) {
        Duration since = named.controller() == held.controller() ? controllerSince : now;
        boolean same = named.controller() == held.controller()
                && named.leadsLog() == held.leadsLog()
                && named.decides() == held.decides();
        boolean stands = named.controller() && now.minus(since).compareTo(CALM) >= 0;
        return new RoleState(named, since, stands, same && !disturbed ? calmSince : now, move, rest, gaps);
    }

    public RoleState withMove(RoleMove next) {
        return new RoleState(held, controllerSince, settled, calmSince, next, rest, gaps);
    }

    public RoleState withRest(RoleRest next) {
        return new RoleState(held, controllerSince, settled, calmSince, move, next, gaps);
    }

    public RoleState withGaps(GapState next) {
        return new RoleState(held, controllerSince, settled, calmSince, move, rest, next);
    }
}
