package dev.holdfast.core.state;

import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A guest's next state in the making; lives only while one event is applied. */
public final class GuestEdit {

    public String name;
    public GuestSpec spec;
    public RequestedState requested;
    public boolean removing;
    public GuestPhase phase;
    public List<Runner> runners;
    public List<Discharged> discharged;
    public LastWriter lastWriter;
    public Map<String, Snapshot> replicas;
    public Collection<String> liveCopies;
    public String promotedFrom;
    public Map<String, String> asideAsked;
    public Move move;
    public Snapshot finalSnapshot;
    public int handFailures;
    public Attempts attempts;
    public Outage outage;
    public GuestState.Waiting waiting;
    public boolean lossAccepted;
    public Replication replication;
    public Backups backups;
    public Supervision supervision;
    public Map<String, Long> disks;
    public VolumeReplacement replacement;
    public String generationId;
    public List<NamedSnapshot> snapshots;
    public Mirror mirror;
    public Migration migration;
    public Map<String, Long> surplus;
    public GuestPlan plan;
    public VolumeStatus volumes;
    public List<String> guestless;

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
