package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.mirror.MirrorChoice;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts.Slip;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One run of a machine that writes all the time: the product's {@link MirrorDuty} and {@link MirrorChoice} on a simulated node. */
final class MirroredRun {
    final Life life;
    final StartGuest start;
    final Handover handover = new Handover(this);
    private final World world;
    private final MirrorDuty duty;
    private final Map<String, Snapshot> arrived = new HashMap<>();
    private MirrorConnection connection;
    private GuestState known;

    MirroredRun(Life life, StartGuest start) {
        this.life = life;
        this.world = life.world;
        this.start = start;
        this.duty = new MirrorDuty(start.epoch(), start.incoming() != null);
    }

    Volume volume() {
        return life.machine.disk.volume(start.guest());
    }

    boolean isThere() {
        return life.machine.guard != null && life.machine.guard.guests().runs(start.guest(), start.epoch());
    }

    /** Whether the log, as this node has read it, knows that it runs here. */
    boolean isRecorded() {
        return known != null
                && known.lastWriter() != null
                && known.lastWriter().epoch() == start.epoch()
                && !(known.phase() instanceof GuestPhase.Starting);
    }

    void tick() {
        if (!isThere()) {
            return;
        }
        if (life.machine.hearsLog()) {
            known = world.committed().guests().get(start.guest());
        }
        if (isRecorded()) {
            keep();
            if (open() == null && volume().relay != null && !duty.said().isAfter(known.mirror())) {
                world.invariants.volume(new VolumeChange.WritesHeld(start.guest(), start.node()));
            }
        }
        if (!volume().isPaused) {
            world.wrote(start.guest(), life.machine);
        }
        handover.step(known);
        life.in(world.chance.millis(50, 450), this::tick);
    }

    private void keep() {
        List<NodeState> possible = MirrorChoice.ranked(
                known,
                life.machine.name,
                world.committed().nodes().values(),
                world.committed().guests().values());
        boolean isWanted = known.spec().replication().isSynchronous()
                || known.openMigration().isPresent();
        if (open() != null) {
            tend(possible, isWanted);
        } else if (duty.mayWriteAlone(known.mirror()) || world.parts.slips(Slip.ALONE_BEFORE_RECORD)) {
            if (world.parts.slips(Slip.RELEASE_ASKS_QEMU) && connection != null && connection.hasFailed()) {
                return;
            }
            volume().relay = null;
            possible.stream()
                    .filter(node -> node.isLive()
                            && (arrived.containsKey(node.name())
                                    || known.openMigration().isPresent()))
                    .filter(node -> connect(node.name(), node.incarnation()))
                    .findFirst()
                    .ifPresent(_ -> sayFirst());
            if (duty.said() == null) {
                say(duty.ended(isWanted ? "no replica yet" : null, life.machine.clock.witness()));
            }
        }
    }

    private void tend(List<NodeState> possible, boolean isWanted) {
        Mirror said = duty.said();
        Snapshot base = arrived.get(said.node());
        if (connection.hasFailed() && world.parts.slips(Slip.MIRROR_RECONNECTS)) {
            connection.clear();
        } else if (connection.hasFailed()
                || known.mirror() != null && known.mirror().isAfter(said)
                || possible.stream().noneMatch(node -> node.name().equals(said.node()))) {
            world.rule("M2_MIRROR_ENDED");
            say(duty.ended(isWanted ? "no answer" : null, life.machine.clock.witness()));
        } else if (said.stage() == Mirror.Stage.SYNCING) {
            if (base != null && (connection.completes(base) || world.parts.slips(Slip.SYNC_BEFORE_SNAPSHOT))) {
                say(duty.inSync(base));
            } else if (world.chance.oneIn(4)) {
                life.replication.copy(start);
            }
        }
    }

    boolean connect(String node, Incarnation incarnation) {
        Life target = world.machine(node).life;
        if (target == null
                || !target.isAtWork()
                || !target.incarnation().equals(incarnation)
                || life.machine.cutPeers.contains(target.machine)) {
            return false;
        }
        MirrorConnection fresh = new MirrorConnection(
                life,
                target,
                start,
                duty.syncing(node, duty.nextGeneration(life.machine.clock.witness()))
                        .generation());
        connection = fresh;
        volume().relay = write -> {
            fresh.write(write, () -> acknowledge(write));
            if (world.parts.slips(Slip.WRITE_NOT_AWAITED)) {
                acknowledge(write);
            }
        };
        return true;
    }

    private void acknowledge(Content write) {
        if (isThere()) {
            world.acknowledged(start.guest(), write);
        }
    }

    /** Null once its end is reported. */
    MirrorConnection open() {
        return duty.said() != null && duty.said().takesWrites() ? connection : null;
    }

    void beforeSnapshot(long sequence) {
        if (connection != null && volume().relay != null) {
            connection.cut(sequence, volume().live);
        }
    }

    void arrived(String node, Snapshot snapshot) {
        arrived.put(node, snapshot);
    }

    /** That a new generation takes writes. */
    void sayFirst() {
        say(duty.said());
    }

    private void say(Mirror mirror) {
        life.replicaReports.file(
                new ReplicaReport.MirrorReport(start.guest(), life.machine.name, life.incarnation(), mirror));
    }
}
