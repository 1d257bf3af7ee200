package dev.holdfast.core.mirror;

/** How far a snapshot has got that a mirror or a live migration asked for. */
public enum Delivery {
    NOT_ASKED,
    TAKING,
    SENDING,
    ARRIVED,
    /** It was dropped, or its transfer keeps failing. */
    FAILED
}
