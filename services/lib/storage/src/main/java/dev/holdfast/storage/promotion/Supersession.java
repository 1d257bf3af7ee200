package dev.holdfast.storage.promotion;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.storage.promotion.VolumeRefusal.Reason;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

    /**
     * A run on this node whose mirror was promoted. The mirror holds every acknowledged write to these files and folders.
     */
    public record MirroredRun(long epoch, Set<String> files) {}

    public sealed interface Outcome {

        /** @param aside what diverged; empty if there was no live or nothing in it of its own */
        record Done(Optional<Aside> aside) implements Outcome {}

        record Refused(VolumeRefusal refusal) implements Outcome {}
    }

    public Outcome run(Command command) {
        return run(command, null);
    }

    /** @param mirrored null if no mirror holds what live does */
    public Outcome run(Command command, MirroredRun mirrored) {
        try {
            ReplicaFloor asked =
                    new ReplicaFloor(command.epoch(), ReplicaFloor.Purpose.SET_ASIDE, command.incarnation());
            Optional<VolumeRefusal> refusal = gate.pass(command.guest(), asked);
            if (refusal.isEmpty()) {
                refusal = gate.displaceable(driver, command.guest(), command.epoch());
            }
            return refusal.isPresent() ? new Outcome.Refused(refusal.get()) : new Outcome.Done(setAside(command, mirrored));
        } catch (IOException e) {
            return new Outcome.Refused(new VolumeRefusal(Reason.IO, Failure.describe(e)));
        }
    }

    /** Whether no later run or promotion has touched live, and the other node went on from a snapshot of that run. */
    private boolean isLeftBy(MirroredRun run, Command command) throws IOException {
        List<StoredSnapshot> own = driver.snapshots(command.guest());
        return driver.hasLive(command.guest())
                && own.stream().anyMatch(each -> each.id().equals(command.promoted()) && each.snapshot().epoch() == run.epoch())
                && own.getLast().snapshot().epoch() == run.epoch()
                && driver.origin(command.guest()).filter(made -> made.epoch() > run.epoch()).isEmpty();
    }

    private Optional<Aside> setAside(Command command, MirroredRun mirrored) throws IOException {
        Path live = driver.livePath(command.guest());
        // To the driver, a folder on a failed disk looks absent, and the log would say that it held nothing.
        if (!Files.notExists(live)) {
            new FolderCheck(live).requireReadable();
        }
        if (mirrored != null
                && isLeftBy(mirrored, command)
                && driver.dropLiveMirrored(command.guest(), command.promoted(), mirrored.files())) {
            return Optional.empty();
        }
        return driver.supersede(command.guest(), command.epoch() + "-superseded", command.promoted());
    }
}
