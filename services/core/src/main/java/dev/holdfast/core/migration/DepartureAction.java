package dev.holdfast.core.migration;

/** What {@link DepartureSteps} has the source do, in the order given. */
public enum DepartureAction {
    /** Impossible if the devices have changed since the start, or QEMU cannot mirror. */
    CHECK_MACHINE,
    /** Done if no other machine is leaving this node. */
    TAKE_TURN,
    /** No other snapshot follows. Done when it is taken. */
    TAKE_LAST_SNAPSHOT,
    /** Open the channel. Done when the target says PREPARED. */
    PREPARE_TARGET,
    REPORT_PREPARED,
    /** Done when the target says READY. Impossible if its QEMU is older, or its machine differs. */
    COMPARE_TARGET,
    /** Done when all is sent. The machine is paused by then. */
    SEND_MEMORY,
    /** Ask how much is sent, and tell people. */
    MEASURE,
    /** Done when the target says LOADED, and its volume durably has each write. */
    SETTLE,
    /** By {@link dev.holdfast.core.mirror.Mirroring#handOver}. */
    HAND_OVER,
    /** From now on the volume here gets the target's writes (rule L4). */
    FOLLOW_TARGET,
    /** Done when QEMU has taken the order to quit. */
    END_MACHINE,
    SAY_RUN,
    /** Close the channel, and give up the turn. */
    HANG_UP,
    /** With the reason of {@link DepartureState.Refusing}. */
    REPORT_IMPOSSIBLE,
    /** As the state says. */
    REPORT_FAILURE,
    /** Try until it runs, or the run is over. */
    RESUME_MACHINE,
    RESUME_SNAPSHOTS
}
