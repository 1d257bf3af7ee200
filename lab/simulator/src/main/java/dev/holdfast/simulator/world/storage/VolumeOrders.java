package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.ReplicaFloor.Purpose;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.List;

/** Orders by which a volume changes hands, as one life carries them out (rule R11). */
final class VolumeOrders {

    private static final long AGAIN = 15 * Chance.SECOND;

    private final Life life;
    private final Machine machine;
    private final World world;
    private final Replication replication;

    VolumeOrders(Life life, Replication replication) {
        this.life = life;
        this.machine = life.machine;
        this.world = life.world;
        this.replication = replication;
    }

    void promote(GuestEvent.PromoteReplica order) {
        String guest = order.guest();
        String refusal = replication.gate(guest, new ReplicaFloor(order.epoch(), Purpose.PROMOTE, order.incarnation()));
        Volume volume = machine.disk.volume(guest);
        Volume.Stored newest = volume.newest();
        boolean again = volume.origin != null && volume.origin.epoch() == order.epoch()
                && volume.origin.incarnation().equals(order.incarnation());
        if (refusal == null && again) {
            Volume.Stored made = volume.find(volume.origin.snapshot());
            if (made == null) {
                failed(order, "it was promoted before, from a snapshot that is gone since");
            } else {
                promoted(order, made.snapshot());
            }
            return;
        }
        if (refusal == null && volume.promotedUnder == order.epoch() && !world.parts.slips(Parts.Slip.PROMOTED_AGAIN)) {
            refusal = "it was promoted before, and that volume was replaced since";
        } else if (refusal == null && newest == null) {
            refusal = "no snapshot is here";
        } else if (refusal == null && VolumeRule.tooOld(newest.snapshot(), order.minimum())) {
            refusal = "the newest is too old";
        } else if (refusal == null && replication.inUse(guest)) {
            refusal = "in use";
        } else if (refusal == null && (!machine.disk.isWritable() || volume.isRotten(newest))) {
            refusal = "the disk fails";
        } else if (refusal == null && replays(order, newest)
                && (logOf(order, volume) == null || logOf(order, volume).isRotten())) {
            refusal = Mirror.UNUSABLE + "it is missing or damaged";
        }
        MirrorLog log = refusal == null && replays(order, newest) ? logOf(order, volume) : null;
        if (refusal != null) {
            failed(order, refusal);
            return;
        }
        boolean cut = machine.promotionCut;
        machine.promotionCut = false;
        life.in(world.chance.millis(1, 40), () -> {
            if (cut && world.chance.oneIn(2)) {
                cutShort(order);
                return;
            }
            volume.makeBranch();
            // A guard that has died since the check above had no such guest.
            boolean isUsed = machine.guard != null && replication.inUse(guest);
            world.invariants.volume(new VolumeChange.Promoted(
                    guest, machine.name, order.epoch(), newest.snapshot(), order.minimum(), isUsed));
            life.in(world.chance.millis(1, 10), () -> {
                if (cut) {
                    cutShort(order);
                    return;
                }
                volume.live = log == null || world.parts.slips(Parts.Slip.STARTED_BEFORE_REPLAY)
                        ? newest.content()
                        : log.replayOnto(newest, order.mirror().epoch());
                volume.hasReplayedLog = log != null;
                volume.promotedUnder = order.epoch();
                volume.origin = new Volume.Origin(order.epoch(), order.incarnation(), newest.snapshot().id());
                promoted(order, newest.snapshot());
            });
        });
    }

    /** A snapshot of a later run holds all that the log does. */
    private static boolean replays(GuestEvent.PromoteReplica order, Volume.Stored newest) {
        return order.mirror() != null && newest.snapshot().epoch() <= order.mirror().epoch();
    }

    private MirrorLog logOf(GuestEvent.PromoteReplica order, Volume volume) {
        return world.parts.slips(Parts.Slip.GENERATION_NOT_COMPARED)
                ? volume.logs.values().stream().findFirst().orElse(null)
                : volume.logs.get(order.mirror().base().epoch() + "-" + order.mirror().generation());
    }

    /** Ends half-way: the services die, or the storage fails. */
    private void cutShort(GuestEvent.PromoteReplica order) {
        world.struck(Fault.PROMOTION_CUT);
        if (world.chance.oneIn(2)) {
            machine.crashServices();
        } else {
            failed(order, "the storage failed");
        }
    }

    private void promoted(GuestEvent.PromoteReplica order, Snapshot snapshot) {
        life.replicaReports.file(new ReplicaReport.ReplicaPromoted(
                order.guest(), machine.name, life.incarnation(), order.epoch(), snapshot));
        replication.done(order.guest());
    }

    private void failed(GuestEvent.PromoteReplica order, String reason) {
        life.replicaReports.file(new ReplicaReport.PromoteFailed(
                order.guest(), machine.name, life.incarnation(), order.epoch(), reason));
        replication.done(order.guest());
    }

    private void repeatIfAwaited(GuestEvent.SetAside order) {
        GuestState known = world.committed().guests().get(order.guest());
        if (known != null && (order.incarnation() + "/" + order.epoch()).equals(known.asideAsked().get(machine.name))) {
            replication.carryOut(order);
        }
    }

    /** Deletes the write logs that the product's rule lets go. */
    void tidy(GuestState guest) {
        Volume volume = machine.disk.volume(guest.name());
        for (String name : List.copyOf(volume.logs.keySet())) {
            String[] numbers = name.split("-");
            MirrorLog log = volume.logs.get(name);
            CopyRule.WriteLog closed = new CopyRule.WriteLog(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), log.lastCut());
            if (machine.disk.isReadable() && world.parts.mayDelete(closed, machine.name, guest)) {
                volume.logs.remove(name);
                world.rule("R12_LOG_DELETED");
                world.copies.deleted(guest.name(), machine, "write log " + name, log.content());
            }
        }
    }

    void setAside(GuestEvent.SetAside order) {
        String guest = order.guest();
        String refusal = VolumeRule.isBeforeMigration(order, machine.disk.volume(guest).migration)
                ? "the volume is of a later live migration"
                : replication.gate(guest, new ReplicaFloor(order.epoch(), Purpose.SET_ASIDE, order.incarnation()));
        if (refusal == null && replication.inUse(guest)) {
            refusal = "in use";
        }
        if (refusal == null && !machine.disk.isReadable()) {
            refusal = "the disk fails";
            life.in(AGAIN, () -> repeatIfAwaited(order));
        }
        if (refusal != null) {
            life.replicaReports.file(new ReplicaReport.SetAsideFailed(
                    guest, machine.name, life.incarnation(), order.epoch(), refusal));
        } else {
            Volume volume = machine.disk.volume(guest);
            world.invariants.volume(new VolumeChange.SetAside(guest, machine.name, order.epoch(), replication.inUse(guest)));
            Volume.Stored promoted = order.promoted() == null ? null : volume.find(order.promoted());
            GuestState known = world.committed().guests().get(guest);
            boolean isSurplus = order.surplus() > 0 && known != null && CopyRule.isStillSurplus(known);
            boolean diverged = volume.live != null && !isSurplus && (promoted == null || !promoted.content().holds(volume.live));
            Content live = volume.live;
            if (diverged) {
                volume.makeBranch();
            } else {
                volume.dropLive();
            }
            if (live != null && !diverged) {
                world.copies.deleted(guest, machine, "its superseded volume", live);
            }
            life.replicaReports.file(new ReplicaReport.SetAsideDone(
                    guest, machine.name, life.incarnation(), order.epoch(), diverged ? "aside" : "", diverged ? 1 : 0,
                    order.promoted()));
        }
        replication.done(guest);
    }
}
