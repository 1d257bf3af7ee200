package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.DeleteVolume;
import dev.holdfast.core.event.GuestEvent.DropAside;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.SetAside;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.storage.promotion.Erasure;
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
import java.util.List;
import java.util.Optional;

/** Carries out what is ordered about a volume; whatever happens is the report (rule R11). */
final class VolumeOrders {

    private final String node;
    private final Incarnation incarnation;
    private final GuardClient guard;
    private final VolumeDriver driver;
    private final ReplicaFloors floors;
    private final ReceiveKill receives;

    VolumeOrders(
            String node,
            Incarnation incarnation,
            GuardClient guard,
            VolumeDriver driver,
            ReplicaFloors floors,
            ReceiveKill receives) {
        this.node = node;
        this.incarnation = incarnation;
        this.guard = guard;
        this.driver = driver;
        this.floors = floors;
        this.receives = receives;
    }

    /** ReplicaPromoted or PromoteFailed. */
    ReplicaReport promote(PromoteReplica order) {
        Promotion promotion = new Promotion(driver, gate(order.guest(), Long.MAX_VALUE));
        Promotion.Outcome outcome = promotion.run(new Promotion.Command(
                order.storageName(), order.epoch(), order.incarnation(), Optional.ofNullable(order.minimum())));
        return switch (outcome) {
            case Promotion.Outcome.Promoted promoted -> new ReplicaReport.ReplicaPromoted(
                    order.guest(), node, incarnation, order.epoch(), promoted.snapshot().snapshot());
            case Promotion.Outcome.Refused refused -> new ReplicaReport.PromoteFailed(
                    order.guest(), node, incarnation, order.epoch(), refused.refusal().detail());
        };
    }

    /** SetAsideDone or SetAsideFailed. */
    ReplicaReport setAside(SetAside order) {
        Supersession supersession = new Supersession(driver, gate(order.guest(), Long.MAX_VALUE));
        Supersession.Outcome outcome = supersession.run(new Supersession.Command(
                order.storageName(), order.epoch(), order.incarnation(),
                order.promoted() == null ? "" : order.promoted()));
        return switch (outcome) {
            case Supersession.Outcome.Done done -> new ReplicaReport.SetAsideDone(
                    order.guest(), node, incarnation, order.epoch(), done.aside().map(Aside::name).orElse(""),
                    done.aside().map(Aside::divergentBytes).orElse(0L), order.promoted());
            case Supersession.Outcome.Refused refused -> new ReplicaReport.SetAsideFailed(
                    order.guest(), node, incarnation, order.epoch(), refused.refusal().detail());
        };
    }

    /** DropAsideDone or DropAsideFailed. */
    ReplicaReport dropAside(DropAside order) {
        try {
            driver.deleteAside(order.storageName(), order.aside());
            return new ReplicaReport.DropAsideDone(order.guest(), node, incarnation, order.aside());
        } catch (IOException | IllegalArgumentException failed) {
            return new ReplicaReport.DropAsideFailed(
                    order.guest(), node, incarnation, order.aside(), String.valueOf(failed.getMessage()));
        }
    }

    /** A guest of that name that was started after the order is a later one, with a volume of its own. */
    ReplicaReport.DeletionReport delete(DeleteVolume order) {
        Erasure erasure = new Erasure(driver, gate(order.guest(), order.epoch()));
        try {
            boolean found = erasure.run(order.storageName(), order.epoch(), order.incarnation());
            return new ReplicaReport.DeletionReport(order.guest(), node, incarnation, order.epoch(), found, null);
        } catch (IOException | RuntimeException failed) {
            String reason = Failure.describe(failed);
            return new ReplicaReport.DeletionReport(
                    order.guest(), node, incarnation, order.epoch(), true, reason.substring(0, Math.min(reason.length(), 1000)));
        }
    }

    private VolumeGate gate(String guest, long beforeEpoch) {
        return new VolumeGate(incarnation, floors, receives, _ -> userOf(guest, beforeEpoch), Steps.NONE);
    }

    /** The guard knows every process of a guest; if it does not say, somebody may be using the volume. */
    private Optional<String> userOf(String guest, long beforeEpoch) {
        return switch (guard.list()) {
            case Answer.Given<List<GuestView>> given -> given.value().stream()
                    .filter(view -> view.guest().equals(guest) && view.epoch() < beforeEpoch)
                    .findFirst()
                    .map(view -> "process " + view.main() + " of epoch " + view.epoch());
            case Answer.Refused<List<GuestView>> refused -> Optional.of("unknown: " + refused.detail());
        };
    }
}
