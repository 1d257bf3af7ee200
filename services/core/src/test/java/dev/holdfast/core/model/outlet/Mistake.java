package dev.holdfast.core.model.outlet;

/** The clause of the rules F4 to F10 that is left out. */
enum Mistake {
    NONE,
    /** F4: any report that names the present incarnation fences it. */
    REPORT_UNASKED,
    /** F4: while an order is open, any report that names its incarnation answers it. */
    ORDER_NOT_COMPARED,
    /** F5: a heartbeat does not close the order. */
    BEAT_LEAVES_ORDER_OPEN,
    /** F6: the agent's success counts, and it comes before the power is off. */
    SUCCESS_BEFORE_OFF,
    /** F6: an "off" that was read for an earlier order counts. */
    CACHED_STATUS,
    /** F7: only the first outlet is switched and read. */
    ONE_OUTLET,
    /** F7: an outlet is read before the next one is switched. */
    READ_AS_YOU_GO,
    /** F8: "off" counts though "on" was never read. */
    ALREADY_OFF_COUNTS,
    /** F10: a level is used without a test. */
    UNTESTED_LEVEL,
    /** F10: a level stays tested when other cables are announced. */
    TRUST_KEPT
}
