package dev.holdfast.storage.promotion;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.storage.promotion.VolumeRefusal.Reason;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;

/**
 * Sets aside the live volume of a node that lost its guest to a higher epoch, when it returns. What never left the node
 * is kept and announced; a live volume that a snapshot here holds byte for byte is dropped, since nothing is lost with
 * it. Can be run again after a cut at any step.
 */
public final class Supersession {

    private final VolumeDriver driver;
    private final VolumeGate gate;

    public Supersession(VolumeDriver driver, VolumeGate gate) {
        this.driver = driver;
        this.gate = gate;
    }

    /**
     * @param epoch the epoch that superseded the copy here
     * @param incarnation the life of this node the command is for
     * @param promoted id of the snapshot the other node went on from
     */
    public record Command(String guest, long epoch, Incarnation incarnation, String promoted) {}

    public sealed interface Outcome {

        /** @param aside what diverged; empty if there was no live or nothing in it of its own */
        record Done(Optional<Aside> aside) implements Outcome {}

        record Refused(VolumeRefusal refusal) implements Outcome {}
    }

    public Outcome run(Command command) {
        try {
            ReplicaFloor asked =
                    new ReplicaFloor(command.epoch(), ReplicaFloor.Purpose.SET_ASIDE, command.incarnation());
            Optional<VolumeRefusal> refusal = gate.pass(command.guest(), asked);
            if (refusal.isEmpty()) {
                refusal = gate.displaceable(driver, command.guest(), command.epoch());
            }
            return refusal.isPresent() ? new Outcome.Refused(refusal.get()) : new Outcome.Done(setAside(command));
        } catch (IOException e) {
            return new Outcome.Refused(new VolumeRefusal(Reason.IO, Failure.describe(e)));
        }
    }

    private Optional<Aside> setAside(Command command) throws IOException {
        return driver.supersede(command.guest(), command.epoch() + "-superseded", command.promoted());
    }
}
