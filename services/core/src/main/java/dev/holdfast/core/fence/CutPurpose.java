package dev.holdfast.core.fence;

/** Why the power of a node is cut. */
public enum CutPurpose {
    /** The node is silent. */
    FAILURE,
    /** A level is tested. */
    TEST,
    /** A person asked for it. */
    BY_HAND
}
