package dev.holdfast.core.fence;

/** How far the test of a level has come. */
public enum FenceTestStage {
    /** The guests leave the node. */
    MOVING,
    /** Another node cuts the power. */
    CUTTING,
    /** The power was read as off, and the node must fall silent. */
    WATCHING,
    /** The power is switched on again. */
    SWITCHING_ON,
    /** The power is on, and the node must join from a new boot. */
    REJOINING
}
