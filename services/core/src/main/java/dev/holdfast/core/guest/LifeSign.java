package dev.holdfast.core.guest;

/** How a guest shows that it lives, although it does not answer its probe. */
public enum LifeSign {
    /** It answers the probe with a refusal, as of a login. */
    REFUSES,
    /** The machine works its disks, as during an update. */
    WORKS,
    /** The machine was reset from inside. */
    REBOOTS
}
