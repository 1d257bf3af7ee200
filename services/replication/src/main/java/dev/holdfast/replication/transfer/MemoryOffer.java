package dev.holdfast.replication.transfer;

/**
 * An owner has the memory of a virtual machine for its target, to go on with instead of a boot. A release that does not know this
 * refuses it as garbage.
 *
 * @param hello with the snapshot of the disks that the memory belongs to, and no bases; if it names no snapshot, this asks only
 *     whether the target would take it
 * @param host what both nodes must have in common, as one word
 * @param bytes of the machine's memory
 */
public record MemoryOffer(Hello hello, String host, long bytes) implements Opening {

    boolean isQuestion() {
        return hello.snapshot().isEmpty();
    }
}
