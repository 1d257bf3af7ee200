package dev.holdfast.setup.join;

/** What the leading machine asks of a member. The comments name the fields of the request. */
public enum Step {
    /** Show {@code text} to the person there. */
    SAY,
    /** Answer with the wall clock's {@code time}. */
    TELL_TIME,
    /**
     * Check that a new node can run at {@code address}, with its volumes in {@code dataset} if that is not empty. Answer with the
     * machine's further {@code networks}, and on the guards' port in all of them. Release 0.3 does neither. With {@code guests} false,
     * it gets no advice on volumes. A host that keeps its volumes compares the cluster's {@code epochs} with its own.
     */
    CHECK,
    /** Answer with the machine's speed: {@code cores}, and {@code fsync} as a duration. Only for a voter without guests. */
    MEASURE,
    /** Listen on {@code ports} of {@code address} until the node starts. */
    LISTEN,
    /** Check that {@code ports} of {@code address} can be reached. */
    PROBE,
    /** Answer whether the guards' port of {@code address} {@code answers}. Only for a machine that has named its networks. */
    PROBE_GUARD,
    /** Write the files of the new {@code node}. They are removed again unless START follows. */
    INSTALL,
    /** Write these files as the secrets of the open node that is there. */
    EQUIP,
    /** Stop the node that is there. Its guests do not move. */
    STOP,
    /** Turn access control on in the files of the node that is there. */
    SECURE,
    /** Have systemd start {@code node}. */
    START,
    /** End with success, and show {@code text}. Names {@code cluster} and {@code node}. Not answered. */
    DONE,
    /** End with the failure {@code text}. Not answered. */
    ABORT;

    static final String FIELD = "step";
    /** The field of an answer that says why the step failed. */
    static final String ERROR = "error";
}
