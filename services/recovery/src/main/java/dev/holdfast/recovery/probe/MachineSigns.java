package dev.holdfast.recovery.probe;

import java.util.OptionalLong;

/** The signs of life that a virtual machine gives besides its probe. */
public interface MachineSigns {

    /** How often it was reset in this run. Does not ask QEMU. */
    int resets();

    /** Asks QEMU how many bytes the machine has read and written in this run; empty if QEMU does not say. */
    OptionalLong diskBytes() throws InterruptedException;
}
