package dev.holdfast.core.migration;

/** What {@link ArrivalSteps} has the target do, in the order given. */
public enum ArrivalAction {
    /** Make the live volume, which gets each write of the source from then on. It fails if another one is there. */
    PREPARE_VOLUME,
    SAY_PREPARED,
    /** By {@link dev.holdfast.core.mirror.Mirroring#awaitArrival}. */
    MIRROR_TO_SOURCE,
    /** Say READY. Done when QEMU has taken the memory, and is paused. */
    LOAD_MEMORY,
    /** Say LOADED. Done when the source says RUN. */
    AWAIT_WORD,
    /** Note the arrival, resume the machine, and report by {@link dev.holdfast.core.mirror.Mirroring#arrive}. */
    RUN_MACHINE,
    /** Tell the source the reason that the state has. */
    REFUSE
}
