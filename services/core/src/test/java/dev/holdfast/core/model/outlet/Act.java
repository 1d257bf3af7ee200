package dev.holdfast.core.model.outlet;

import java.util.List;

/**
 * One step of the node that carries out an order.
 *
 * @param outlet its bit among the outlets; 0 for a report
 */
record Act(Kind kind, int outlet) {

    /** What is done. */
    enum Kind {
        READ_ON,
        SWITCH_OFF,
        READ_OFF,
        REPORT
    }

    private static final Act ON_1 = new Act(Kind.READ_ON, 1);
    private static final Act ON_2 = new Act(Kind.READ_ON, 2);
    private static final Act SWITCH_1 = new Act(Kind.SWITCH_OFF, 1);
    private static final Act SWITCH_2 = new Act(Kind.SWITCH_OFF, 2);
    private static final Act OFF_1 = new Act(Kind.READ_OFF, 1);
    private static final Act OFF_2 = new Act(Kind.READ_OFF, 2);
    private static final Act REPORT = new Act(Kind.REPORT, 0);

    /** The steps of one cut, in their order (F6 to F8). */
    static List<Act> ofCut(Mistake mistake) {
        return switch (mistake) {
            case SUCCESS_BEFORE_OFF -> List.of(ON_1, ON_2, REPORT, SWITCH_1, SWITCH_2);
            case ONE_OUTLET -> List.of(ON_1, SWITCH_1, OFF_1, REPORT);
            case READ_AS_YOU_GO -> List.of(ON_1, ON_2, SWITCH_1, OFF_1, SWITCH_2, OFF_2, REPORT);
            case ALREADY_OFF_COUNTS -> List.of(SWITCH_1, SWITCH_2, OFF_1, OFF_2, REPORT);
            default -> List.of(ON_1, ON_2, SWITCH_1, SWITCH_2, OFF_1, OFF_2, REPORT);
        };
    }
}
