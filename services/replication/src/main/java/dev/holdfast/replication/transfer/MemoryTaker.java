package dev.holdfast.replication.transfer;

import dev.holdfast.qemu.monitor.MemoryFolder;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a target does with the memories of virtual machines.
 *
 * @param folder keeps them until their machines are started
 * @param host what an owner must have in common with this node; null if that is not known
 */
public record MemoryTaker(MemoryFolder folder, Supplier<String> host) {

    Optional<Refusal> refusal(MemoryOffer offer) {
        try {
            if (!offer.host().equals(host.get())) {
                return Optional.of(new Refusal(
                        Refusal.Reason.OTHER_HOST, "this node has another QEMU, kernel or processor"));
            }
            return folder.hasRoom(offer.bytes())
                    ? Optional.empty()
                    : Optional.of(new Refusal(Refusal.Reason.IO, "no room for the memory in " + folder.folder()));
        } catch (IOException failed) {
            return Optional.of(new Refusal(Refusal.Reason.IO, String.valueOf(failed.getMessage())));
        }
    }

    /** What came before other disks than these is of no use any more. */
    void disksArrive(Hello hello) {
        try {
            folder.disksArrive(hello.guest(), hello.snapshot());
        } catch (IOException left) {
            // It names its disks, and is never restored with others.
        }
    }
}
