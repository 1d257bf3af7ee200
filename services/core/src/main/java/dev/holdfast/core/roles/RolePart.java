package dev.holdfast.core.roles;

/** What one voter does in a move of a role. */
public enum RolePart {
    /** It is to get the role, or cannot help. */
    NONE,
    /** It is the controller, and resigns. */
    RESIGN,
    /** It lets the chosen voter win the election. */
    STAND_BACK,
    /** It is the decision maker, and leaves the group for a moment. */
    GIVE_UP,
    /** It leaves the group for a moment, so that the chosen standby gets the task. */
    STEP_ASIDE;

    /** With more voters, late candidates would only split the votes. */
    private static final int MOST_TO_CHOOSE = 3;

    /** The part of that node in a move away from another one, or from itself. */
    public static RolePart of(String node, String from, RoleMove move, int voters) {
        if (node.equals(move.to())) {
            return NONE;
        }
        if (move.role() == LeadingRole.DECISION_MAKER) {
            return node.equals(from) ? GIVE_UP : STEP_ASIDE;
        }
        if (node.equals(from)) {
            return RESIGN;
        }
        return voters <= MOST_TO_CHOOSE ? STAND_BACK : NONE;
    }
}
