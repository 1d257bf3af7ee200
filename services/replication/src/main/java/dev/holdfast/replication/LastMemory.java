package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.message.Snapshot;
import java.time.Duration;

/** The memory that a virtual machine left behind when it was stopped to go on elsewhere. */
@FunctionalInterface
public interface LastMemory {

    /**
     * Brings it to the target if there is one. Whatever becomes of it, it is gone from here then; the machine boots where it did not
     * arrive.
     *
     * @param last snapshot of the disks as the machine left them
     */
    void send(ReplicateFinal order, Snapshot last, Duration within);
}
