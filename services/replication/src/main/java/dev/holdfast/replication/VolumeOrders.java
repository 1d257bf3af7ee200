package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.DeleteVolume;
import dev.holdfast.core.event.GuestEvent.DropAside;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.SetAside;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.qemu.command.Tpm;
import dev.holdfast.qemu.command.UefiFiles;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.promotion.BranchDeletion;
import dev.holdfast.storage.promotion.Discard;
import dev.holdfast.storage.promotion.Erasure;
import dev.holdfast.storage.promotion.MirrorPromotion;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.ReceiveKill;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.promotion.Supersession;
import dev.holdfast.storage.promotion.VolumeGate;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Carries out what is ordered about a volume; whatever happens is the report (rule R11). */
final class VolumeOrders {

    private final String node;
    private final Incarnation incarnation;
    private final Supplier<Answer<List<GuestView>>> guests;
    private final VolumeDriver driver;
    private final ReplicaFloors floors;
    private final LongFunction<ReceiveKill> writers;
    private final Function<String, Optional<GuestState>> known;

    /**
     * @param guests asks the guard which guests run
     * @param writers ends the transfers to a volume, and its mirrors of runs before that epoch
     */
    VolumeOrders(
            String node,
            Incarnation incarnation,
            Supplier<Answer<List<GuestView>>> guests,
            VolumeDriver driver,
            ReplicaFloors floors,
            LongFunction<ReceiveKill> writers,
            Function<String, Optional<GuestState>> known) {
        this.known = known;
        this.node = node;
        this.incarnation = incarnation;
        this.guests = guests;
        this.driver = driver;
        this.floors = floors;
        this.writers = writers;
    }

    /** ReplicaPromoted or PromoteFailed. */
    ReplicaReport promote(PromoteReplica order) {
        VolumeGate gate = gate(order, Long.MAX_VALUE);
        Promotion.Command command =
                new Promotion.Command(order.storageName(), order.epoch(), order.incarnation(), Optional.ofNullable(order.minimum()));
        Promotion.Outcome outcome = order.mirror() == null
                ? new Promotion(driver, gate, earlier -> hasNeverRun(order.guest(), earlier.epoch())).run(command)
                : new MirrorPromotion(new MirrorStore(driver, order.storageName()), gate)
                        .run(command, order.mirror(), Duration.ZERO.equals(order.dataLoss()));
        return switch (outcome) {
            case Promotion.Outcome.Promoted promoted -> new ReplicaReport.ReplicaPromoted(
                    order.guest(), node, incarnation, order.epoch(), promoted.snapshot().snapshot());
            case Promotion.Outcome.Refused refused -> new ReplicaReport.PromoteFailed(
                    order.guest(), node, incarnation, order.epoch(), refused.refusal().detail());
        };
    }

    /** Whether the log has ended the start of that epoch here, and does not take it to have written. A state that lags says no. */
    private boolean hasNeverRun(String guest, long epoch) {
        return known.apply(guest)
                .filter(state -> state.lastWriter() != null && state.lastWriter().epoch() < epoch)
                .filter(state -> state.discharged().stream().anyMatch(ended -> ended.runner().epoch() == epoch))
                .isPresent();
    }

    /** SetAsideDone or SetAsideFailed. */
    ReplicaReport setAside(SetAside order) {
        MirrorStore store = new MirrorStore(driver, order.storageName());
        VolumeGate gate = gate(order, Long.MAX_VALUE);
        try {
            if (VolumeRule.isBeforeMigration(order, store.lastMigration())) {
                throw new IOException("the volume here is of a later live migration");
            }
            // With a snapshot of that run, the machine has run here: the volume is more than a migration's leftover.
            if (order.surplus() > 0 && order.surplus() == store.lastMigration()
                    && known.apply(order.guest()).map(CopyRule::isStillSurplus).orElse(false)
                    && driver.snapshots(order.storageName()).stream().noneMatch(own -> own.snapshot().epoch() == order.surplus())) {
                new Discard(store, gate).run(new ReplicaFloor(order.epoch(), ReplicaFloor.Purpose.SET_ASIDE, order.incarnation()));
            }
        } catch (IOException failed) {
            return new ReplicaReport.SetAsideFailed(order.guest(), node, incarnation, order.epoch(), Failure.describe(failed));
        }
        Supersession supersession = new Supersession(driver, gate);
        Supersession.Outcome outcome = supersession.run(new Supersession.Command(
                order.storageName(), order.epoch(), order.incarnation(),
                order.promoted() == null ? "" : order.promoted()), mirroredRun(order));
        return switch (outcome) {
            case Supersession.Outcome.Done done -> new ReplicaReport.SetAsideDone(
                    order.guest(), node, incarnation, order.epoch(), done.aside().map(Aside::name).orElse(""),
                    done.aside().map(Aside::divergentBytes).orElse(0L), order.promoted());
            case Supersession.Outcome.Refused refused -> new ReplicaReport.SetAsideFailed(
                    order.guest(), node, incarnation, order.epoch(), refused.refusal().detail());
        };
    }

    /** Null unless the order says that a mirror holds what a run wrote here. */
    private Supersession.MirroredRun mirroredRun(SetAside order) {
        return known.apply(order.guest())
                .filter(guest -> order.surplus() > 0 && guest.spec().storageName().equals(order.storageName()))
                .filter(CopyRule::isStillSurplus)
                .map(guest -> guest.spec().machine())
                .map(machine -> new Supersession.MirroredRun(order.surplus(), mirroredFiles(machine)))
                .orElse(null);
    }

    private static Set<String> mirroredFiles(MachineSpec machine) {
        Stream<String> disks = machine.disks().stream().filter(disk -> disk.kind() == MachineDisk.Kind.DISK).map(MachineDisk::file);
        return Stream.concat(disks, Stream.of(Tpm.FOLDER, UefiFiles.variablesOf(machine))).collect(Collectors.toSet());
    }

    /** DropAsideDone or DropAsideFailed, for the order at that offset. */
    ReplicaReport dropAside(DropAside order, long offset) {
        try {
            new BranchDeletion(driver, floors).run(order.storageName(), order.aside(), offset, incarnation);
            return new ReplicaReport.DropAsideDone(order.guest(), node, incarnation, order.aside());
        } catch (IOException | IllegalArgumentException failed) {
            return new ReplicaReport.DropAsideFailed(
                    order.guest(), node, incarnation, order.aside(), String.valueOf(failed.getMessage()));
        }
    }

    /** A guest of that name that was started after the order is a later one, with a volume of its own. */
    ReplicaReport.DeletionReport delete(DeleteVolume order) {
        Erasure erasure = new Erasure(driver, gate(order, order.epoch()));
        try {
            boolean found = erasure.run(order.storageName(), order.epoch(), order.incarnation());
            new MirrorStore(driver, order.storageName()).deleteBelow(order.epoch());
            return new ReplicaReport.DeletionReport(order.guest(), node, incarnation, order.epoch(), found, null);
        } catch (IOException | RuntimeException failed) {
            String reason = Failure.describe(failed);
            return new ReplicaReport.DeletionReport(
                    order.guest(), node, incarnation, order.epoch(), true, reason.substring(0, Math.min(reason.length(), 1000)));
        }
    }

    private VolumeGate gate(GuestEvent.VolumeOrder order, long beforeEpoch) {
        return new VolumeGate(incarnation, floors, writers.apply(order.epoch()), _ -> userOf(order.guest(), beforeEpoch), Steps.NONE);
    }

    /** The guard knows every process of a guest; if it does not say, somebody may be using the volume. */
    private Optional<String> userOf(String guest, long beforeEpoch) {
        return switch (guests.get()) {
            case Answer.Given<List<GuestView>> given -> given.value().stream()
                    .filter(view -> view.guest().equals(guest) && view.epoch() < beforeEpoch)
                    .findFirst()
                    .map(view -> "process " + view.main() + " of epoch " + view.epoch());
            case Answer.Refused<List<GuestView>> refused -> Optional.of("unknown: " + refused.detail());
        };
    }
}
