package dev.holdfast.core.promise;

/** What a guard knows of the services of its node. Datagrams carry the ordinal: append only. */
public enum ServicesState {
    RUNNING,
    /** They ended or stood still, and no heartbeat has been acknowledged since. */
    RESTARTING,
    /** They are away, and a disk of the guests completes nothing. */
    DISK_HANGS
}
