package dev.holdfast.recovery.machine;

/**
 * A request to a machine's drive that has failed.
 *
 * @param device QEMU's name of the drive
 * @param reason the text of the error
 */
public record DiskFault(Kind kind, String device, String reason) {

    /** What has failed. */
    public enum Kind {
        READ,
        WRITE,
        /** Writes, for lack of room, and for so long that the machine should go elsewhere. */
        FULL
    }
}
