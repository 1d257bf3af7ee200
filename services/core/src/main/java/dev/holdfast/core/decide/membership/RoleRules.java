package dev.holdfast.core.decide.membership;

import static dev.holdfast.core.decide.membership.RoleLayout.guests;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.roles.LeadingRole;
import dev.holdfast.core.roles.RoleMove;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;

/**
 * Keeps the leading roles away from the busiest node. A move has two steps, one after the other: the controller resigns and the log
 * leaders follow its successor, then the decision maker follows. No guest moves for it.
 */
public final class RoleRules {

    /** The log leaders follow a new controller after 20 s, and try again as often. */
    private static final Duration STEP_WITHIN = Duration.ofMinutes(2);

    private RoleRules() {}

    public static void run(Turn turn) {
        GapRules.run(turn);
        RoleLayout layout = turn.input().heartbeatLog() ? RoleLayout.of(turn.state()) : null;
        if (layout == null) {
            return;
        }
        NodeState moving = layout.voters().stream()
                .filter(voter -> voter.roles().move() != null)
                .findFirst()
                .orElse(null);
        if (moving != null) {
            follow(turn, layout, moving);
        } else if (layout.leader() != null && layout.decider() != null) {
            begin(turn, layout, layout.leader(), layout.decider());
        }
    }

    /** Whether guests go to other nodes first. Not before the role has settled: a new controller is often not the last. */
    public static boolean leads(NodeState node) {
        return node.roles() != null && node.roles().settled();
    }

    private static void begin(Turn turn, RoleLayout layout, NodeState leader, NodeState decider) {
        if (leader.roles().gaps().announcedUntil() != null) {
            if (!leader.roles().held().decides() && layout.isWell()) {
                move(
                        turn,
                        decider,
                        LeadingRole.DECISION_MAKER,
                        leader,
                        "the loss of " + leader.name() + " is rehearsed");
            }
        } else if (layout.hasRested()) {
            NodeState quieter = layout.quieterThan(leader);
            if (quieter == null) {
                gather(turn, layout);
            } else if (layout.isWell()) {
                move(turn, leader, LeadingRole.CONTROLLER, quieter, loads(leader, quieter));
            }
        }
    }

    /** The decision maker follows the controller, unless that only brings it closer to more guests, or spares none. */
    private static void gather(Turn turn, RoleLayout layout) {
        NodeState leader = layout.leader();
        NodeState decider = layout.decider();
        boolean gains =
                decider != null && !leader.roles().held().decides() && guests(decider) >= Math.max(1, guests(leader));
        if (gains && layout.isWell()) {
            move(
                    turn,
                    decider,
                    LeadingRole.DECISION_MAKER,
                    leader,
                    "it follows the controller; " + loads(decider, leader));
        }
    }

    private static void follow(Turn turn, RoleLayout layout, NodeState from) {
        RoleMove move = from.roles().move();
        NodeState holder = move.role() == LeadingRole.CONTROLLER ? layout.leader() : layout.decider();
        NodeState lost = layout.voters().stream()
                .filter(voter -> !voter.isLive())
                .findFirst()
                .orElse(null);
        boolean left = holder != null && !holder.name().equals(from.name());
        boolean late = turn.state().clock().now().minus(move.begun()).compareTo(STEP_WITHIN) > 0;
        if (lost != null) {
            end(turn, from, false, lost.name() + " is not live");
        } else if (left && move.role() == LeadingRole.DECISION_MAKER) {
            end(turn, from, holder.name().equals(move.to()), "the decision maker is on " + holder.name());
        } else if (left && (late || layout.isWell())) {
            boolean gained = guests(holder) < guests(from);
            end(turn, from, gained, "the controller and the log leaders are on " + holder.name());
            if (gained) {
                gather(turn, RoleLayout.of(turn.state()));
            }
        } else if (late) {
            end(
                    turn,
                    from,
                    false,
                    "the " + move.role().words() + " did not move within " + STEP_WITHIN.toSeconds() + " s");
        }
    }

    private static String loads(NodeState from, NodeState to) {
        return "guests: " + guests(from) + " on " + from.name() + ", " + guests(to) + " on " + to.name();
    }

    private static void move(Turn turn, NodeState from, LeadingRole role, NodeState to, String reason) {
        turn.decide(Rule.ROLES, new RoleEvent.MoveRoles(from.name(), from.incarnation(), role, to.name(), reason));
    }

    private static void end(Turn turn, NodeState from, boolean moved, String result) {
        turn.decide(Rule.ROLES, new RoleEvent.RolesMoveEnded(from.name(), moved, result));
    }
}
