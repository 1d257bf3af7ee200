package dev.holdfast.storage.promotion;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.promotion.VolumeRefusal.Reason;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;

/**
 * Makes the newest replica of a guest its live volume (rule R11). A fixed sequence of durable steps: cut off after any
 * of them, the same command run again comes to the same end.
 *
 * <ol>
 *   <li>file the replica floor; from here no older owner can write
 *   <li>kill what is being received and see it dead
 *   <li>choose the newest complete snapshot
 *   <li>keep a live that an earlier promotion made of it and on which nothing has run, as after a refused start; or else:
 *   <li>set an existing live aside
 *   <li>make live from the snapshot, which stays as the base for the way back
 *   <li>note that it is done: a rollback or restore may replace that volume, and the command may be read again after it
 * </ol>
 */
public final class Promotion {

    private final VolumeDriver driver;
    private final VolumeGate gate;
    private final Reuse reuse;

    /** Says whether a live volume that holds more than its snapshot is still what this promotion is to make. */
    public interface Reuse {

        boolean allows(LiveOrigin earlier) throws IOException;
    }

    public Promotion(VolumeDriver driver, VolumeGate gate) {
        this(driver, gate, _ -> false);
    }

    public Promotion(VolumeDriver driver, VolumeGate gate, Reuse reuse) {
        this.driver = driver;
        this.gate = gate;
        this.reuse = reuse;
    }

    /**
     * @param epoch the epoch the guest will run under
     * @param incarnation the life of this node the command is for
     * @param minimum the snapshot to promote must be at least as new as this; empty for any
     */
    public record Command(String guest, long epoch, Incarnation incarnation, Optional<Snapshot> minimum) {

        ReplicaFloor floor() {
            return new ReplicaFloor(epoch, ReplicaFloor.Purpose.PROMOTE, incarnation);
        }
    }

    public sealed interface Outcome {

        /**
         * Live is the snapshot's content, complete and durable.
         *
         * @param snapshot what live was made from; its takenAt and owner incarnation say how old that is
         * @param aside what was live before; empty if nothing was, or if an earlier, cut-off run set it aside
         */
        record Promoted(long epoch, StoredSnapshot snapshot, Optional<Aside> aside) implements Outcome {}

        record Refused(VolumeRefusal refusal) implements Outcome {}
    }

    public Outcome run(Command command) {
        try {
            return steps(command);
        } catch (IOException e) {
            boolean full = e instanceof Failure.NoSpace
                    || String.valueOf(e.getMessage()).contains("No space left");
            return refused(full ? Reason.NO_SPACE : Reason.IO, Failure.describe(e));
        }
    }

    private Outcome steps(Command command) throws IOException {
        Optional<VolumeRefusal> refusal = gate.pass(command.guest(), command.floor());
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        Optional<LiveOrigin> done = driver.origin(command.guest())
                .filter(made -> made.epoch() == command.epoch())
                .filter(made -> made.incarnation().equals(command.incarnation()));
        if (done.isPresent()) {
            noteDone(command);
            return again(command, done.get());
        }
        if (wasDone(command)) {
            return refused(
                    Reason.EPOCH_NOT_HIGHER,
                    "epoch " + command.epoch() + " was promoted here before, and that volume was replaced since");
        }
        Optional<StoredSnapshot> newest = driver.newest(command.guest());
        if (newest.isEmpty()) {
            return refused(Reason.NO_REPLICA, "no complete snapshot of '" + command.guest() + "' is here");
        }
        if (VolumeRule.tooOld(newest.get().snapshot(), command.minimum().orElse(null))) {
            return refused(
                    Reason.TOO_OLD,
                    "the newest snapshot here is " + newest.get().snapshot() + ", needed is " + command.minimum().get());
        }
        gate.steps.reached(Steps.Step.REPLICA_CHOSEN);
        return replaceLive(command, newest.get());
    }

    /** The live volume is what this command made, or newer: a guest that ran on it since has written to it. */
    private Outcome again(Command command, LiveOrigin done) throws IOException {
        Optional<StoredSnapshot> promoted = driver.find(command.guest(), done.snapshot());
        return promoted.isPresent()
                ? new Outcome.Promoted(command.epoch(), promoted.get(), Optional.empty())
                : refused(
                        Reason.EPOCH_NOT_HIGHER,
                        "epoch " + command.epoch() + " was promoted here before, from a snapshot that no longer exists");
    }

    private Outcome replaceLive(Command command, StoredSnapshot snapshot) throws IOException {
        Optional<VolumeRefusal> used = gate.displaceable(driver, command.guest(), command.epoch());
        if (used.isPresent()) {
            return new Outcome.Refused(used.get());
        }
        LiveOrigin origin = new LiveOrigin(command.epoch(), command.incarnation(), snapshot.id());
        if (isMadeAlready(command.guest(), origin)) {
            driver.renewOrigin(command.guest(), origin);
            noteDone(command);
            return new Outcome.Promoted(command.epoch(), snapshot, Optional.empty());
        }
        dropIfUnchanged(command);
        // Before live is touched: if there is no room for the clone, nothing has changed.
        driver.prepare(command.guest(), snapshot.id());
        Optional<Aside> aside = setAside(command, snapshot);
        driver.promote(command.guest(), origin);
        noteDone(command);
        return new Outcome.Promoted(command.epoch(), snapshot, aside);
    }

    /** A start that is refused brings one promotion after the other. Each would leave a whole copy as a branch. */
    private boolean isMadeAlready(String guest, LiveOrigin wanted) throws IOException {
        Optional<LiveOrigin> earlier = driver.origin(guest)
                .filter(made -> made.epoch() < wanted.epoch() && made.snapshot().equals(wanted.snapshot()));
        return earlier.isPresent()
                && new ExpectedContent(driver, guest).hasFilesOf(wanted.snapshot())
                && (reuse.allows(earlier.get()) || driver.divergence(guest, wanted.snapshot()).same());
    }

    /** A move whose start is refused brings a newer snapshot for each try. The volume of the try before holds nothing of its own. */
    private void dropIfUnchanged(Command command) throws IOException {
        Optional<String> madeFrom = driver.origin(command.guest()).map(LiveOrigin::snapshot);
        if (madeFrom.isPresent()
                && driver.find(command.guest(), madeFrom.get()).isPresent()
                && driver.divergence(command.guest(), madeFrom.get()).same()) {
            driver.supersede(command.guest(), FoundBranch.replacedBy(command.epoch()), madeFrom.get());
        }
    }

    /** Before the report, so before any guest can write to the volume. */
    private void noteDone(Command command) throws IOException {
        gate.floors.ofPromotions().replace(command.guest(), command.floor());
    }

    /** Whether this command has made a live volume, whatever became of that. */
    boolean wasDone(Command command) throws IOException {
        return gate.floors.ofPromotions().floor(command.guest()).equals(Optional.of(command.floor()));
    }

    private Optional<Aside> setAside(Command command, StoredSnapshot snapshot) throws IOException {
        if (!driver.hasLive(command.guest())) {
            return Optional.empty();
        }
        Divergence divergence = driver.divergence(command.guest(), snapshot.id());
        return Optional.of(driver.setAside(command.guest(), FoundBranch.replacedBy(command.epoch()), divergence));
    }

    private static Outcome refused(Reason reason, String detail) {
        return new Outcome.Refused(new VolumeRefusal(reason, detail));
    }
}
