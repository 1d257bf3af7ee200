package dev.holdfast.core.decide.membership;

import static dev.holdfast.core.decide.membership.RoleLayout.guests;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.roles.LeadingRole;
import dev.holdfast.core.roles.RoleMove;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;

/**
 * Keeps the leading roles away from the busiest node, and from a slow voter. A move has two steps, one after the other: the controller
 * resigns and the log leaders follow its successor, then the decision maker follows. No guest moves for it.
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

    private static void begin(Turn turn, RoleLayout layout, NodeState leader, NodeState decider) {
        if (leader.roles().gaps().announcedUntil() != null) {
            if (!leader.roles().held().decides() && layout.isWell()) {
                move(
                        turn,
                        decider,
                        LeadingRole.DECISION_MAKER,
                        leader,
                        Reason.of("loss-rehearsed", "the loss of %s is rehearsed", leader.name()));
            }
        } else if (layout.isSlow(leader)) {
            if (layout.hasRestedBriefly() && layout.isWell()) {
                move(turn, leader, LeadingRole.CONTROLLER, layout.quietestBeside(leader), tooSlow(leader));
            }
        } else if (layout.isSlow(decider)) {
            if (layout.hasRestedBriefly()) {
                gather(turn, layout);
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
        if (decider != null && layout.isSlow(decider) && layout.isWell()) {
            move(turn, decider, LeadingRole.DECISION_MAKER, leader, tooSlow(decider));
        } else if (gains && layout.isWell()) {
            move(
                    turn,
                    decider,
                    LeadingRole.DECISION_MAKER,
                    leader,
                    Reason.of("follows-controller", "it follows the controller; %s", loads(decider, leader)));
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
            end(turn, from, false, Reason.of("node-not-live", "%s is not live", lost.name()));
        } else if (left && move.role() == LeadingRole.DECISION_MAKER) {
            end(
                    turn,
                    from,
                    holder.name().equals(move.to()) || layout.isSlow(from) && !layout.isSlow(holder),
                    Reason.of("decision-maker-moved", "the decision maker is on %s", holder.name()));
        } else if (left && (late || layout.isWell())) {
            boolean gained = !layout.isSlow(holder) && (layout.isSlow(from) || guests(holder) < guests(from));
            end(
                    turn,
                    from,
                    gained,
                    Reason.of("controller-moved", "the controller and the log leaders are on %s", holder.name()));
            if (gained) {
                gather(turn, RoleLayout.of(turn.state()));
            }
        } else if (late) {
            end(
                    turn,
                    from,
                    false,
                    Reason.of(
                            "role-move-timeout",
                            "the %s did not move within %s s",
                            move.role().words(),
                            STEP_WITHIN.toSeconds()));
        }
    }

    private static Reason tooSlow(NodeState voter) {
        return Reason.of("too-slow-to-lead", "%s was not measured to be fast enough to lead", voter.name());
    }

    private static Reason loads(NodeState from, NodeState to) {
        return Reason.of(
                "guest-counts", "guests: %s on %s, %s on %s", guests(from), from.name(), guests(to), to.name());
    }

    private static void move(Turn turn, NodeState from, LeadingRole role, NodeState to, Reason reason) {
        turn.decide(
                Rule.ROLES,
                reason,
                text -> new RoleEvent.MoveRoles(from.name(), from.incarnation(), role, to.name(), text));
    }

    private static void end(Turn turn, NodeState from, boolean moved, Reason result) {
        turn.decide(Rule.ROLES, result, text -> new RoleEvent.RolesMoveEnded(from.name(), moved, text));
    }
}
