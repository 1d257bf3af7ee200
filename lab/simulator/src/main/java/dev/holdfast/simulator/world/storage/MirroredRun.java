package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.mirror.MirrorAction;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.mirror.MirrorFacts;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts.Slip;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.World;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One run of a machine that writes all the time: the product's {@link Mirroring} on a simulated node. */
final class MirroredRun {
    private static final long SNAPSHOT_PATIENCE = 10 * Chance.SECOND;
    /** The product looks again at once when its state has changed. */
    private static final int LOOKS_AT_ONCE = 4;

    /** Of the ends of the services; an older supervisor kills the mirror process with them. */
    private static final int PROCESS_DIES_ONCE_IN = 4;

    /** A snapshot that was asked for: one of that sequence or a later one, on that node. */
    record Order(String node, long sequence, long at) {}

    final Life life;
    final StartGuest start;
    final Handover handover;
    private final World world;
    private final Map<String, Snapshot> arrived = new HashMap<>();
    private MirrorDuty duty;
    private Order snapshot;
    private long lastSequence;
    private boolean takesSnapshots;
    /** Whether an earlier process of the services has put a relay under the disks. */
    private final boolean isTakenOver;

    private boolean isRecovered;
    private GuestState known;
    private long readsAt;

    MirroredRun(Life life, StartGuest start) {
        this.life = life;
        this.world = life.world;
        this.start = start;
        this.handover = new Handover(this);
        this.duty = MirrorDuty.of(new Runner(start.node(), start.incarnation(), start.epoch()), start.incoming());
        this.takesSnapshots = start.incoming() == null;
        this.isTakenOver = volume().relayedUnder == start.epoch();
        if (isThere()) {
            volume().links.removeIf(link -> link.epoch() != start.epoch());
        }
    }

    Volume volume() {
        return life.machine.disk.volume(start.guest());
    }

    boolean isThere() {
        return life.machine.guard != null && life.machine.guard.guests().runs(start.guest(), start.epoch());
    }

    MirrorDuty duty() {
        return duty;
    }

    /** Null while the writes go no further. */
    MirrorConnection connection() {
        return find(duty.state().presentLink());
    }

    private MirrorConnection find(Optional<MirrorState.Link> link) {
        return links().stream()
                .filter(each -> link.filter(each.link::equals).isPresent())
                .findFirst()
                .orElse(null);
    }

    private List<MirrorConnection> links() {
        return volume().links.stream()
                .filter(link -> link.epoch() == start.epoch())
                .toList();
    }

    /** The guest as this node has read it, a little late; null for not at all. */
    GuestState known() {
        if (life.machine.hearsLog() && world.now() >= readsAt) {
            known = world.committed().guests().get(start.guest());
            readsAt = world.now() + world.chance.millis(1, 600);
        }
        return known;
    }

    boolean holdsSnapshots() {
        return !takesSnapshots || handover.holdsSnapshots();
    }

    void tick() {
        if (!isThere()) {
            repeatWordWhileAwaited();
            return;
        }
        handover.departIfDue();
        int looks = 1;
        while (look() && looks < LOOKS_AT_ONCE) {
            looks++;
        }
        requireReleased();
        if (!volume().isPaused) {
            world.wrote(start.guest(), life.machine);
        }
        life.in(world.chance.millis(50, 450), this::tick);
    }

    /** A run that has handed over goes on looking after its end. */
    private void repeatWordWhileAwaited() {
        GuestState guest = world.committed().guests().get(start.guest());
        if (volume().handedOverUnder == start.epoch()
                && guest != null
                && guest.openMigration()
                        .filter(open -> open.source().equals(duty.run()))
                        .isPresent()) {
            take(Mirroring.decide(duty, facts(), now()));
            life.in(Chance.SECOND, this::repeatWordWhileAwaited);
        }
    }

    private void repeatWord(Runner to) {
        Life target = reach(to.node(), to.incarnation());
        if (target != null) {
            target.in(
                    world.chance.millis(1, 4),
                    () -> Optional.ofNullable(target.replication.machine(start.guest(), to.epoch()))
                            .ifPresent(run -> run.hearWord(duty.run())));
        }
    }

    private void hearWord(Runner source) {
        if (Mirroring.awaitsWordOf(duty, source) && isThere()) {
            volume().twinOf = 0;
            volume().arrivedUnder = start.epoch();
        }
    }

    /** Returns whether the duty has changed. */
    private boolean look() {
        MirrorConnection connection = connection();
        if (connection != null && connection.hasFailed() && slips(Slip.MIRROR_RECONNECTS)) {
            connection.clear();
        }
        MirrorDuty before = duty;
        MirrorFacts facts = facts();
        Mirroring.Step step = Mirroring.decide(duty, facts, now());
        if (step.needsCheck()) {
            boolean isSound = volume().damage == null || slips(Slip.READ_ERROR_ENDS_MIRROR);
            step = Mirroring.decide(
                    duty, facts.with(isSound ? MirrorFacts.Volume.SOUND : MirrorFacts.Volume.UNSOUND), now());
        }
        boolean isStuck = slips(Slip.RELEASE_ASKS_QEMU)
                && duty.state().awaitsLog()
                && links().stream().anyMatch(MirrorConnection::hasFailed)
                && step.actions().contains(new MirrorAction.Release());
        if (!isStuck) {
            take(step);
        }
        if (duty.state().awaitsLog() && slips(Slip.ALONE_BEFORE_RECORD)) {
            volume().relay = null;
        }
        return !duty.equals(before);
    }

    private void requireReleased() {
        Mirror said = duty.lastReport();
        boolean isRecorded = said != null
                && known != null
                && known.runners().contains(duty.run())
                && known.lastWriter().epoch() == start.epoch()
                && !said.isAfter(known.mirror());
        if (isRecorded
                && !said.takesWrites()
                && volume().relay != null
                && !(duty.state() instanceof MirrorState.Connecting)) {
            world.invariants.volume(new VolumeChange.WritesHeld(start.guest(), start.node()));
        }
    }

    private MirrorFacts facts() {
        return new MirrorFacts(
                known(),
                new MirrorFacts.Others(
                        world.committed().nodes().values(),
                        world.committed().guests().values(),
                        arrived.keySet(),
                        Set.of()),
                new MirrorFacts.Here(!life.machine.hearsLog() || !world.log.available(), false),
                new MirrorFacts.Machine(true, !links().isEmpty() || isTakenOver && !isRecovered, false, isRecovered),
                MirrorFacts.Volume.UNCHECKED,
                statusOf(connection()),
                statusOf(find(duty.state().nextLink())),
                links().stream().map(each -> each.link).toList(),
                new MirrorFacts.Handover(
                        handover.role(),
                        volume().handedOverUnder == start.epoch(),
                        volume().arrivedUnder == start.epoch(),
                        volume().loadedUnder == start.epoch()));
    }

    private MirrorFacts.LinkStatus statusOf(MirrorConnection connection) {
        if (connection == null) {
            return MirrorFacts.LinkStatus.failed("unreachable");
        }
        Snapshot base = arrived.get(connection.target.name);
        boolean completes = base != null && (connection.completes(base) || slips(Slip.SYNC_BEFORE_SNAPSHOT));
        String misread = slips(Slip.READ_ERROR_ENDS_MIRROR) ? volume().damage : null;
        return new MirrorFacts.LinkStatus(
                connection.hasFailed() ? "no answer" : misread, false, completes ? base : null, 0, follow(snapshot));
    }

    void take(Mirroring.Step step) {
        if (!duty.state().awaitsLog() && step.duty().state().awaitsLog()) {
            world.rule("M2_MIRROR_ENDED");
            if (volume().damage != null) {
                world.invariants.volume(new VolumeChange.MirrorGivenUp(start.guest(), start.node()));
            }
        }
        duty = step.duty();
        step.actions().forEach(this::carryOut);
    }

    private void carryOut(MirrorAction action) {
        switch (action) {
            case MirrorAction.Connect connect -> connect(connect.link());
            case MirrorAction.Report(Mirror mirror) ->
                life.replicaReports.file(
                        new ReplicaReport.MirrorReport(start.guest(), start.node(), start.incarnation(), mirror));
            case MirrorAction.TakeSnapshot(String node) -> snapshot = order(node);
            case MirrorAction.StartSnapshots _ -> takesSnapshots = true;
            case MirrorAction.ConnectNext(MirrorState.Link link) -> connect(link);
            case MirrorAction.Disconnect(MirrorState.Link link) -> {
                disconnect(link);
                snapshot = null;
                world.rule(
                        duty.state().openLink().orElseThrow().generation() > link.generation()
                                ? "M11_MOVED"
                                : "M11_STAYED");
            }
            case MirrorAction.Release _ -> {
                volume().relay = null;
                volume().links.removeAll(links());
            }
            case MirrorAction.GiveUpMigration(String node, String reason) -> handover.giveUp(node, reason);
            case MirrorAction.ReportOrphan _ -> report(start.epoch(), Outcome.FAILED, "its source is gone");
            case MirrorAction.EndMachine _ -> end();
            case MirrorAction.Recover _ -> {
                volume().isPaused &= !isThere() || life.machine.guard.guests().waits(start.guest());
                if (volume().arrivedUnder == start.epoch()
                        && isThere()
                        && life.machine.guard.guests().resume(start.guest())) {
                    world.rule("L2_WORD_REPEATED");
                }
                isRecovered = true;
                world.rule(duty.state() instanceof MirrorState.Adopting ? "M10_ADOPTED" : "M2_TAKEN_OVER");
            }
            case MirrorAction.RepeatWord(Runner target) -> repeatWord(target);
            case MirrorAction.CheckVolume _, MirrorAction.Detach _ -> {}
        }
    }

    private void connect(MirrorState.Link link) {
        Life target = reach(link.node(), link.incarnation());
        snapshot = null;
        if (target != null) {
            volume().links.add(new MirrorConnection(life.machine, start, link));
            volume().relayedUnder = start.epoch();
            volume().relay = this::relay;
        }
    }

    private void disconnect(MirrorState.Link link) {
        volume().links.removeIf(each -> each.link.equals(link));
    }

    private void relay(Content write) {
        List<MirrorConnection> waiting = new ArrayList<>(links());
        for (MirrorConnection link : links()) {
            link.write(write, () -> {
                waiting.remove(link);
                if (waiting.isEmpty()) {
                    acknowledge(write);
                }
            });
        }
        if (slips(Slip.WRITE_NOT_AWAITED)) {
            acknowledge(write);
        }
    }

    /** The services have ended. The machine writes on through the mirror process, or waits if that has died too. */
    void outliveServices() {
        if (links().isEmpty() || !isThere()) {
            return;
        }
        if (world.chance.oneIn(PROCESS_DIES_ONCE_IN)) {
            links().forEach(MirrorConnection::end);
            volume().links.clear();
        }
        writeWithoutServices();
    }

    private void writeWithoutServices() {
        world.in(world.chance.millis(50, 450), () -> {
            Life present = life.machine.life;
            if (isThere() && (present == null || present.replication.machine(start.guest(), start.epoch()) == null)) {
                if (!volume().isPaused && life.machine.suspendedUntil <= world.now()) {
                    world.wrote(start.guest(), life.machine);
                }
                writeWithoutServices();
            }
        });
    }

    /** Null if no connection to it can be made. */
    private Life reach(String node, Incarnation incarnation) {
        Life target = world.machine(node).life;
        boolean answers =
                target != null && target.isAtWork() && target.incarnation().equals(incarnation);
        return answers && !life.machine.cutPeers.contains(target.machine) ? target : null;
    }

    private void acknowledge(Content write) {
        if (isThere()) {
            world.acknowledged(start.guest(), write);
        }
    }

    Order order(String node) {
        Order order = new Order(node, lastSequence + 1, world.now());
        life.replication.copy(start);
        return order;
    }

    /** The product sends a snapshot again that has failed. Here a newer one takes its place. */
    Delivery follow(Order order) {
        if (order == null) {
            return Delivery.NOT_ASKED;
        }
        if (arrived.containsKey(order.node()) && arrived.get(order.node()).sequence() >= order.sequence()) {
            return Delivery.ARRIVED;
        }
        if (world.now() - order.at() > SNAPSHOT_PATIENCE) {
            return Delivery.FAILED;
        }
        if (isThere() && world.chance.oneIn(8)) {
            life.replication.copy(start);
        }
        return Delivery.SENDING;
    }

    void beforeSnapshot(long sequence) {
        lastSequence = sequence;
        if (!isTakenOver || !slips(Slip.ADOPTED_LOG_NOT_CUT)) {
            links().forEach(link -> link.cut(sequence, volume().live));
        }
    }

    void arrived(String node, Snapshot snapshot) {
        arrived.put(node, snapshot);
    }

    /** False if it has ended already. */
    boolean end() {
        return isThere() && life.machine.guard.guests().crash(start.guest());
    }

    void report(long epoch, Outcome outcome, String reason) {
        life.replicaReports.file(new ReplicaReport.MigrationReport(
                start.guest(), start.node(), start.incarnation(), epoch, outcome, reason));
    }

    Duration now() {
        return life.machine.clock.witness();
    }

    boolean slips(Slip slip) {
        return world.parts.slips(slip);
    }
}
