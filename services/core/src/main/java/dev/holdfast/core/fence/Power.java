package dev.holdfast.core.fence;

/** What a fence device says of the power of a machine. */
public enum Power {
    /** It has power. */
    ON,
    /** It has none. */
    OFF,
    /** The device did not say. */
    UNKNOWN
}
