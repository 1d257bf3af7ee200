package dev.holdfast.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.mirror.MirrorFacts.Handover;
import dev.holdfast.core.mirror.MirrorFacts.LinkStatus;
import dev.holdfast.core.mirror.MirrorFacts.Machine;
import dev.holdfast.core.mirror.MirrorFacts.Role;
import dev.holdfast.core.mirror.MirrorFacts.Volume;
import dev.holdfast.core.node.Runner;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A node that runs the machine "db" in a cluster of the real decision maker. Tests set its facts, and let it look. */
public final class MirrorOwner {
    public static final LinkStatus FRESH = new LinkStatus(null, false, null, 0, Delivery.NOT_ASKED);

    public final Cluster cluster;
    public MirrorDuty duty;
    public Duration now = Duration.ofSeconds(100);
    public Set<String> replicated = Set.of("b", "c");
    public MirrorFacts.Here here = MirrorFacts.Here.AT_WORK;
    public Machine machine = new Machine(true, false, false, false);
    public Volume volume = Volume.SOUND;
    public LinkStatus link = FRESH;
    public LinkStatus next = FRESH;
    public List<MirrorState.Link> held = List.of();
    public Handover handover = new Handover(Role.NONE, false, false, false);
    /** Whether its reports get to the log. */
    public boolean isHeard = true;

    public MirrorOwner(Cluster cluster, Runner run, Runner source) {
        this.cluster = cluster;
        this.duty = MirrorDuty.of(run, source);
    }

    /** The machine has just started on a. Both other nodes have a replica. */
    public static MirrorOwner started() {
        Cluster cluster = Cluster.ofThree();
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(
                        GuestSpec::replication,
                        ReplicationPolicy.DEFAULT.with(ReplicationPolicy::mode, ReplicationPolicy.Mode.SYNCHRONOUS))
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 1L << 30)
                                .set(MachineSpec::uuid, "5a1c5a40-7d5c-4c57-9d0c-6e0b2f1d4a11")
                                .set(
                                        MachineSpec::disks,
                                        List.of(MachineDisk.builder()
                                                .set(MachineDisk::file, "system.raw")
                                                .build()))
                                .build())
                .build());
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b", "c");
        return new MirrorOwner(cluster, cluster.db().runners().getFirst(), null);
    }

    public static MirrorOwner inSync() {
        MirrorOwner owner = started();
        owner.look(3);
        owner.link = new LinkStatus(null, false, owner.cluster.db().replicas().get(owner.node()), 0, Delivery.ARRIVED);
        owner.look();
        assertThat(owner.cluster.db().completeMirror()).isPresent();
        return owner;
    }

    /** Of its mirror. */
    public String node() {
        return duty.lastReport().node();
    }

    public List<MirrorAction> look() {
        MirrorFacts facts = new MirrorFacts(
                cluster.db(),
                new MirrorFacts.Others(
                        cluster.state().nodes().values(),
                        cluster.state().guests().values(),
                        replicated,
                        Set.of()),
                here,
                machine,
                Volume.UNCHECKED,
                link,
                next,
                held,
                handover);
        Mirroring.Step step = Mirroring.decide(duty, facts, now);
        return take(step.needsCheck() ? Mirroring.decide(duty, facts.with(volume), now) : step);
    }

    public List<MirrorAction> look(int times) {
        return Stream.generate(this::look).limit(times).flatMap(List::stream).toList();
    }

    public List<MirrorAction> take(Mirroring.Step step) {
        duty = step.duty();
        for (MirrorAction action : step.actions()) {
            if (isHeard && action instanceof MirrorAction.Report(Mirror mirror)) {
                cluster.report(new ReplicaReport.MirrorReport(
                        "db", duty.run().node(), duty.run().incarnation(), mirror));
            }
        }
        return step.actions();
    }

    public void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    /** The log begins a live migration to the mirror's node. Returns its target. */
    public Runner migrate() {
        cluster.ask(new OperatorCommand.Switchover("db", node()));
        return cluster.db().migration().target();
    }

    /** The log orders the start of that target. Returns its node. */
    public MirrorOwner prepare(Runner target) {
        cluster.report(new ReplicaReport.MigrationReport(
                "db", "a", duty.run().incarnation(), target.epoch(), Outcome.PREPARED, null));
        MirrorOwner other = new MirrorOwner(cluster, target, duty.run());
        other.handover = new Handover(Role.ARRIVING, false, false, false);
        return other;
    }
}
