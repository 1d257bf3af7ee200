package dev.holdfast.core.fence;

/** How it is known that a level cuts the power of its node (F10). */
public enum LevelProof {
    /** It is not known, and the level is not used. */
    NONE,
    /** The machine named this BMC as its own. */
    OWN_BMC,
    /** A test cut the power by this level, and the node fell silent. */
    TEST
}
