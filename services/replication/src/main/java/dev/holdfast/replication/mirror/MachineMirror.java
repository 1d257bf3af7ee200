package dev.holdfast.replication.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.migration.DepartureSteps;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.mirror.MirrorAction;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.mirror.MirrorFacts;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.client.WritePause;
import dev.holdfast.replication.datapath.DataPath;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.datapath.RelayStatus;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link Mirroring} for one run of a machine, in a thread of its own: gathers its facts, and carries out its actions. */
final class MachineMirror {
    private static final Logger LOG = LoggerFactory.getLogger(MachineMirror.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    /** Used while writes may be waiting for the log to show a report. */
    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(10);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final String PROCESS_ENDED = "the mirror process of its own node has ended";

    private final MirrorNode node;
    private final Mirrors mirrors;
    private final LocalMachine machine;
    private final RunSnapshots snapshots;
    private final RelayedDisks disks;
    private final WritePause writePause;
    private final Thread thread;
    /** Changed only under this object's lock. Other threads read it without. */
    private volatile MirrorDuty duty;
    /** The newest live migration away from here; null before the first. */
    private volatile Departure departure;

    private volatile boolean closed;
    /** Whether the volume here is damaged, by this node's own check or by the log. */
    private volatile boolean isDamaged;
    /** Why the last link could not be made; null if it was. */
    private String connectFailure;
    /** The last snapshot that was asked for since the link was made; null for none. */
    private SnapshotOrder snapshotOrder;
    /** What the last check found wrong with the volume; null for nothing. */
    private String foundDamage;
    /** Whether it has finished what an earlier process of the service left open. */
    private boolean isRecovered;

    MachineMirror(MirrorNode node, Mirrors mirrors, LocalMachine machine, RunSnapshots snapshots) {
        this.node = node;
        this.mirrors = mirrors;
        this.machine = machine;
        this.snapshots = snapshots;
        this.disks = new RelayedDisks(machine, mirrors.process());
        this.writePause = new WritePause(new PauseLog(
                node.runFolder().get(), machine.start().guest(), machine.start().epoch()));
        this.duty = MirrorDuty.of(machine.runner(), machine.start().incoming());
        snapshots.listen(this::beforeSnapshot);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("mirror-" + machine.start().guest())
                .start(this::run);
    }

    LocalMachine machine() {
        return machine;
    }

    /** A snapshot behind a waiting write would stop the whole machine, because QEMU does nothing else while it drains. */
    private void beforeSnapshot(long sequence) throws IOException {
        while (!closed && writesWait()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        if (disks.cut(sequence)) {
            machine.drain();
        } else if (!closed && writesWait()) {
            // Without the cut, the snapshot may lack a write that the mirror has confirmed.
            throw new IOException(PROCESS_ENDED);
        }
    }

    /** A wait for a damaged volume does not count: only a restart from the mirror ends that. */
    private boolean writesWait() throws IOException {
        return !isDamaged && disks.holdWrites();
    }

    /**
     * Notes for the probe whether replication holds the machine up. The timer of {@link Mirrors} calls this, because the mirror's
     * own thread may be waiting for a QEMU that hangs.
     */
    void notePause() {
        if (closed) {
            return;
        }
        try {
            if (writesWait() || isHeldByMigration()) {
                writePause.begin();
            } else if (isRelaying() && !isDamaged) {
                writePause.putOff();
            } else {
                writePause.end();
            }
        } catch (IOException failed) {
            LOG.debug("the mirror process does not answer: {}", failed.toString());
        }
    }

    private boolean isHeldByMigration() {
        return departure != null && departure.holdsMachineBack();
    }

    private boolean isDeparting() {
        return departure != null && !departure.isOver();
    }

    /** Whether the machine's writes would wait if the mirror process ended. */
    boolean isRelaying() throws IOException {
        return disks.status().isPresent();
    }

    private void run() {
        while (!closed) {
            Duration pause = RETRY_INTERVAL;
            try {
                pause = advance();
            } catch (IOException | RuntimeException failed) {
                LOG.warn("the mirror of {}: {}", machine.start().guest(), MirrorNode.reason(failed));
            }
            LockSupport.parkNanos(pause.toNanos());
        }
        synchronized (this) {
            try {
                disks.close();
            } catch (IOException failed) {
                LOG.debug("its relay is closed: {}", failed.toString());
            }
        }
    }

    /** Takes one step of the state machine, and returns the time until the next. */
    private synchronized Duration advance() throws IOException {
        GuestState guest = node.known().apply(machine.start().guest()).orElse(null);
        if (guest != null && !isDeparting()) {
            beginDepartureIfDue(guest);
        }
        MirrorState before = duty.state();
        MirrorFacts facts = facts(guest);
        Mirroring.Step step = Mirroring.decide(duty, facts, node.clock().get());
        if (step.needsCheck()) {
            MirrorFacts checked = facts.with(checkVolume());
            apply(Mirroring.decide(duty, checked, node.clock().get()));
        } else {
            apply(step);
        }
        if (duty.state() instanceof MirrorState.Alone && disks.mayBeAttached() && !closed) {
            // The mirror process may have ended.
            disks.listen();
        }
        boolean isDamagedByLog = guest != null && guest.isDamagedOn(node.name());
        isDamaged = foundDamage != null || isDamagedByLog;
        if (duty.state() instanceof MirrorState.Over) {
            close();
        }
        if (!duty.state().equals(before)) {
            LOG.debug("the mirror of {}: {}", machine.start().guest(), duty.state());
            return Duration.ZERO;
        }
        return pauseAfter(step, facts);
    }

    private void beginDepartureIfDue(GuestState guest) {
        Runner lastTarget = departure == null ? null : departure.target();
        if (DepartureSteps.due(guest, duty, lastTarget).isPresent()) {
            departure = new Departure(node, mirrors, this, snapshots, guest);
        }
    }

    private Duration pauseAfter(Mirroring.Step step, MirrorFacts facts) {
        if (step.actions().stream().anyMatch(MirrorAction.RepeatWord.class::isInstance)) {
            return RETRY_INTERVAL;
        }
        boolean expectsDecisionSoon =
                duty.state().awaitsLog() && foundDamage == null && !facts.here().isLogSilent();
        return expectsDecisionSoon ? FAST_POLL_INTERVAL : POLL_INTERVAL;
    }

    /** Asks QEMU nothing, since writes may be waiting (rule M9). */
    private MirrorFacts facts(GuestState guest) throws IOException {
        boolean canMirror = duty.lastReport() != null || isReadyForFirstReport();
        Optional<RelayStatus> relay = disks.status();
        List<RelayStatus.Link> links = relay.map(RelayStatus::links).orElse(List.of());
        boolean isVolumeSuspect = foundDamage != null || links.stream().anyMatch(RelayStatus.Link::holdsFlushes);
        return new MirrorFacts(
                guest,
                others(),
                new MirrorFacts.Here(node.isLogSilent().getAsBoolean(), mirrors.isRestarting()),
                new MirrorFacts.Machine(
                        canMirror, disks.mayBeAttached(), guest != null && disksChange(guest, relay), isRecovered),
                isVolumeSuspect ? checkVolume() : MirrorFacts.Volume.UNCHECKED,
                statusOf(duty.state().presentLink(), relay),
                statusOf(duty.state().nextLink(), relay),
                links.stream().map(link -> link.target().link()).toList(),
                handoverFacts());
    }

    /** Whether QEMU listens for the mirror, and the registered schemas can carry its reports. */
    private boolean isReadyForFirstReport() {
        Mirror sample = new Mirror(0, 0, Mirror.Stage.OFF, null, null, null, 0);
        return Files.exists(machine.sockets().mirror()) && node.carries().test(report(sample));
    }

    private MirrorFacts.Handover handoverFacts() {
        return new MirrorFacts.Handover(
                role(),
                Files.exists(machine.sockets().handedOver()),
                Files.exists(machine.sockets().arrived()),
                machine.start().incoming() != null
                        && Files.exists(machine.sockets().loaded()));
    }

    private MirrorFacts.Others others() {
        Collection<NodeState> nodes = node.peers().nodes().get();
        List<String> names = nodes.stream().map(NodeState::name).toList();
        return new MirrorFacts.Others(
                nodes,
                node.peers().guests().get(),
                names.stream()
                        .filter(name -> snapshots.arrived(name).isPresent())
                        .collect(Collectors.toSet()),
                names.stream().filter(name -> snapshots.failures(name) > 0).collect(Collectors.toSet()));
    }

    /** A disk that cannot be measured has not changed. It is damaged, and the check of the volume says so. */
    private boolean disksChange(GuestState guest, Optional<RelayStatus> relay) {
        try {
            return relay.isPresent() && disks.haveChanged(relay.get()) || machine.hasToGrow(guest.spec());
        } catch (IOException unreadable) {
            return false;
        }
    }

    private MirrorFacts.LinkStatus statusOf(Optional<MirrorState.Link> wanted, Optional<RelayStatus> relay)
            throws IOException {
        RelayStatus.Link link = wanted.flatMap(each -> relay.flatMap(status -> status.link(each.generation())))
                .orElse(null);
        if (link == null) {
            return MirrorFacts.LinkStatus.failed(
                    relay.isEmpty() && connectFailure == null ? PROCESS_ENDED : String.valueOf(connectFailure));
        }
        Optional<Snapshot> base = snapshots.arrived(link.target().node()).filter(link.cuts()::complete);
        return new MirrorFacts.LinkStatus(
                failureOf(link),
                link.isLeaving(),
                base.orElse(null),
                base.map(link.cuts()::bytesAfter).orElse(0L),
                snapshotOrder == null ? Delivery.NOT_ASKED : snapshotOrder.delivery());
    }

    /** Null while it works. Fails a link whose answer is overdue, unless that would release no write at present (rule M2). */
    private String failureOf(RelayStatus.Link link) throws IOException {
        boolean mustKeepWaiting =
                duty.state().binds(link.target().link()) && node.isLogSilent().getAsBoolean();
        if (link.failure() != null || !link.isOverdue() || mustKeepWaiting) {
            return link.failure();
        }
        String why = "no answer for " + RelayStatus.CONFIRM_TIMEOUT.toSeconds() + " s";
        disks.fail(link.target().generation(), why);
        return why;
    }

    private MirrorFacts.Role role() {
        if (isDeparting()) {
            return departure.needsMirror() ? MirrorFacts.Role.NEEDS_MIRROR : MirrorFacts.Role.DEPARTING;
        }
        return mirrors.isArriving(machine) ? MirrorFacts.Role.ARRIVING : MirrorFacts.Role.NONE;
    }

    private MirrorFacts.Volume checkVolume() {
        try {
            machine.requireSoundVolume();
            disks.requireWhole();
            foundDamage = null;
            return MirrorFacts.Volume.SOUND;
        } catch (IOException unsound) {
            if (foundDamage == null) {
                LOG.warn(
                        "the volume of {} is damaged, so its mirror stays as it is: {}",
                        machine.start().guest(),
                        Failure.describe(unsound));
            }
            foundDamage = Failure.describe(unsound);
            return MirrorFacts.Volume.UNSOUND;
        }
    }

    /** The new state is published after the actions. So a live migration that sees its mirror end already has the reason. */
    private void apply(Mirroring.Step step) throws IOException {
        try {
            for (MirrorAction action : step.actions()) {
                carryOut(action);
            }
        } finally {
            duty = step.duty();
        }
    }

    private void carryOut(MirrorAction action) throws IOException {
        switch (action) {
            case MirrorAction.CheckVolume _ -> checkVolume();
            case MirrorAction.Connect connect -> connect(connect.link(), true, connect.withFirmware());
            case MirrorAction.ConnectNext(MirrorState.Link link) -> connect(link, false, true);
            case MirrorAction.Disconnect(MirrorState.Link link) -> disks.release(link.generation());
            case MirrorAction.Report(Mirror mirror) -> {
                if (!closed) {
                    node.reports().accept(report(mirror));
                }
            }
            case MirrorAction.TakeSnapshot(String target) -> snapshotOrder = SnapshotOrder.next(snapshots, target);
            case MirrorAction.StartSnapshots _ -> snapshots.resume();
            case MirrorAction.Release _ -> disks.release();
            case MirrorAction.Detach _ -> disks.detach();
            case MirrorAction.Recover _ -> {
                if (!(duty.state() instanceof MirrorState.Adopting)) {
                    disks.listen();
                }
                whileLinkWorks(this::finishMigrations);
                isRecovered = true;
            }
            case MirrorAction.GiveUpMigration(String target, String reason) -> giveUpMigration(target, reason);
            case MirrorAction.ReportOrphan _ ->
                node.report(machine.start(), machine.start().epoch(), Outcome.FAILED, "its source is gone");
            case MirrorAction.RepeatWord(Runner target) -> Departure.repeatWord(node, machine, target);
            case MirrorAction.EndMachine _ -> Departure.finishFor(machine, disks);
        }
    }

    /** @param target null for a migration to any node */
    private void giveUpMigration(String target, String reason) {
        if (departure == null) {
            return;
        }
        if (target == null || target.equals(departure.target().node())) {
            departure.giveUp(reason);
        }
    }

    private void connect(MirrorState.Link to, boolean attaches, boolean withFirmware) throws IOException {
        snapshotOrder = null;
        connectFailure = null;
        try {
            if (attaches) {
                disks.attach();
            }
            MirrorRoute route = node.peers().mirrorRoutes().apply(to.node());
            whileLinkWorks(() -> disks.connect(to, route));
            if (withFirmware) {
                disks.includeFirmware(to.generation());
            }
        } catch (IOException | RuntimeException failed) {
            connectFailure = String.valueOf(MirrorNode.reason(failed));
            disks.release(to.generation());
        }
    }

    private void finishMigrations() throws IOException {
        Departure.stay(machine);
        Arrival.finishFor(machine);
    }

    /** For what can wait long on QEMU or on another node. Writes would wait with it, if a mirror in sync failed meanwhile (rule M9). */
    private void whileLinkWorks(SlowWork.Work work) throws IOException {
        if (duty.state().isBound() && duty.state().presentLink().isPresent()) {
            SlowWork.await(
                    work,
                    () -> statusOf(duty.state().presentLink(), disks.status()).failure());
        } else {
            work.run();
        }
    }

    private ReplicaReport report(Mirror mirror) {
        return new ReplicaReport.MirrorReport(
                machine.start().guest(), machine.start().node(), machine.start().incarnation(), mirror);
    }

    /** Adds the firmware's files to what is mirrored. Call it only when the machine runs on this node. */
    synchronized void includeFirmware() throws IOException {
        if (duty.state().presentLink().isPresent()) {
            disks.includeFirmware(duty.state().presentLink().get().generation());
        }
    }

    /** Links the paused target of a live migration to its source: {@link Mirroring#awaitArrival}. */
    synchronized void awaitArrival() throws IOException {
        Optional<Mirroring.Step> step =
                Mirroring.awaitArrival(duty, node.clock().get());
        if (step.isEmpty() || closed) {
            throw new IOException("it is given up");
        }
        apply(step.get());
        if (connectFailure != null) {
            throw new IOException(connectFailure);
        }
    }

    /** Reports that the target runs: {@link Mirroring#arrive}. */
    synchronized void arrive() throws IOException {
        apply(Mirroring.arrive(duty, node.clock().get()));
    }

    /** The source repeats that it has handed over: {@link Mirroring#awaitsWordOf}. */
    synchronized void onRepeatedHandover(Runner source) throws IOException {
        if (Mirroring.awaitsWordOf(duty, source)
                && Files.notExists(machine.sockets().arrived())
                && machine.isThere().getAsBoolean()) {
            mirrors.takeOverTwin(machine.volume());
            Files.createFile(machine.sockets().arrived());
            LockSupport.unpark(thread);
        }
    }

    /** Gives the machine to the target for good: {@link Mirroring#handOver}. */
    synchronized void handOver(String target, long generation) throws IOException {
        boolean linkWorks =
                !closed && statusOf(duty.state().presentLink(), disks.status()).failure() == null;
        Optional<Mirroring.Step> step = Mirroring.handOver(duty, target, generation, linkWorks);
        if (step.isEmpty()) {
            throw new IOException("its disks no longer reach " + target);
        }
        Files.createFile(machine.sockets().handedOver());
        apply(step.get());
    }

    /** See {@link MirrorDuty#generationTo}. */
    long generationTo(String target) {
        return duty.generationTo(target);
    }

    void requireLinkTo(String target, long generation) throws IOException {
        if (duty.generationTo(target) != generation) {
            throw new IOException("its disks no longer reach " + target);
        }
    }

    /** See {@link DataPath#settle}. */
    Map<String, BitSet> settle(long generation) throws IOException {
        return disks.settle(generation);
    }

    boolean isClosed() {
        return closed;
    }

    /** Reports nothing and releases no write, so what the log has recorded stays true. */
    void close() {
        closed = true;
        if (departure != null) {
            departure.giveUp("its run is over");
        }
        LockSupport.unpark(thread);
    }
}
