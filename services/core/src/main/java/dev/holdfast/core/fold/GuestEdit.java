package dev.holdfast.core.fold;

import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LastWriter;
import dev.holdfast.core.state.Move;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.state.Supervision;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A guest's next state in the making; lives only while one event is applied. */
public final class GuestEdit {

    String name;
    GuestSpec spec;
    RequestedState requested;
    boolean removing;
    public GuestPhase phase;
    List<Runner> runners;
    List<Discharged> discharged;
    LastWriter lastWriter;
    public Map<String, Snapshot> replicas;
    Collection<String> liveCopies;
    String promotedFrom;
    Map<String, String> asideAsked;
    Move move;
    Snapshot finalSnapshot;
    int handFailures;
    public Attempts attempts;
    public Outage outage;
    GuestState.Waiting waiting;
    boolean lossAccepted;
    public Replication replication;
    public Backups backups;
    Supervision supervision;
    Map<String, Long> disks;
    VolumeReplacement replacement;
    String generationId;
    List<NamedSnapshot> snapshots;
    Mirror mirror;
    Migration migration;
    Map<String, Long> surplus;
    GuestPlan plan;
    public VolumeStatus volumes;
    List<String> guestless;

    public GuestEdit(GuestState from) {
        name = from.name();
        spec = from.spec();
        requested = from.requested();
        removing = from.removing();
        phase = from.phase();
        runners = new ArrayList<>(from.runners());
        discharged = new ArrayList<>(from.discharged());
        lastWriter = from.lastWriter();
        replicas = from.replicas();
        liveCopies = new ArrayList<>(from.liveCopies());
        promotedFrom = from.promotedFrom();
        asideAsked = from.asideAsked();
        move = from.move();
        finalSnapshot = from.finalSnapshot();
        handFailures = from.handFailures();
        attempts = from.attempts();
        outage = from.outage();
        waiting = from.waiting();
        lossAccepted = from.lossAccepted();
        replication = from.replication();
        backups = from.backups();
        supervision = from.supervised();
        disks = from.disks();
        replacement = from.replacement();
        generationId = from.generationId();
        snapshots = from.snapshots();
        mirror = from.mirror();
        migration = from.migration();
        surplus = from.surplus();
        plan = from.plan();
        volumes = from.volumes();
        guestless = from.guestless();
    }

    public GuestState done() {
        return new GuestState(
                name, spec, requested, removing, phase, runners, discharged, lastWriter, replicas, liveCopies,
                promotedFrom, asideAsked, move, finalSnapshot, handFailures, attempts, outage, waiting, lossAccepted,
                replication, backups, supervision.equals(Supervision.NONE) ? null : supervision, disks, replacement,
                generationId, snapshots, mirror, migration, surplus, plan, volumes, guestless);
    }
}
