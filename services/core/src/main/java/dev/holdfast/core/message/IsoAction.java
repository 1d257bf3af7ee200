package dev.holdfast.core.message;

/** What a node does with an ISO image, for the one who connects. */
public enum IsoAction {
    STORE,
    SEND,
    DELETE
}
