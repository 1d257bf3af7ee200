package dev.holdfast.replication.mirror;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.replication.transfer.Tunnel;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the mirror of one run of a machine as the log wants it, in a thread of its own. While writes may be waiting, that thread
 * asks QEMU nothing (rule M9).
 */
final class MachineMirror {
    private static final Logger LOG = LoggerFactory.getLogger(MachineMirror.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration QUICK_LOOK = Duration.ofMillis(10);
    private static final Duration AGAIN = Duration.ofSeconds(10);
    /** A machine that has just migrated here serves its waiting clients before its first snapshot. */
    private static final Duration AFTER_ARRIVAL = Duration.ofSeconds(1);
    /** A snapshot comes early after so much, so that a failover has little to replay. */
    private static final long LONG_LOG = 256L << 20;

    private static final int MOST_FAILED_TRANSFERS = 3;

    private final MirrorNode node;
    private final Mirrors mirrors;
    private final LocalMachine machine;
    private final RunSnapshots snapshots;
    private final RelayedDisks disks;
    private final MirrorTargets targets;
    private final Thread thread;
    private MirrorDuty duty;
    private Incarnation linkedTo;
    /** Transfers that had failed before this link was made, as they do while a node reboots. */
    private int failedBefore;

    private Duration saidAt;
    private CompletableFuture<Snapshot> snapshot;
    private volatile Departure departure;
    private boolean wasPossible;
    private boolean hasBegun;
    private boolean isTakingOver;
    private boolean isOrphan;
    private volatile boolean closed;

    MachineMirror(MirrorNode node, Mirrors mirrors, LocalMachine machine, RunSnapshots snapshots) {
        this.node = node;
        this.mirrors = mirrors;
        this.machine = machine;
        this.snapshots = snapshots;
        this.disks = new RelayedDisks(machine);
        this.targets = new MirrorTargets(node, machine.start().node(), snapshots);
        snapshots.listen(this::beforeSnapshot);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("mirror-" + machine.start().guest())
                .start(this::run);
    }

    LocalMachine machine() {
        return machine;
    }

    private void beforeSnapshot(long sequence) throws IOException {
        MirrorLink link = disks.link();
        if (link != null) {
            link.cut(sequence);
            machine.drain();
        }
    }

    private void run() {
        while (!closed) {
            Duration pause = Duration.ofSeconds(1);
            try {
                pause = look() ? QUICK_LOOK : LOOK;
            } catch (IOException | RuntimeException failed) {
                LOG.warn("the mirror of {}: {}", machine.start().guest(), MirrorNode.reason(failed));
            }
            LockSupport.parkNanos(pause.toNanos());
        }
        synchronized (this) {
            try (disks) {
                Optional.ofNullable(disks.link()).ifPresent(link -> link.fail("its run is over"));
            } catch (IOException failed) {
                LOG.debug("its relay is closed: {}", failed.toString());
            }
        }
    }

    /** Returns whether writes may be waiting. */
    private synchronized boolean look() throws IOException {
        GuestState guest = node.known().apply(machine.start().guest()).orElse(null);
        boolean isPossible = guest != null && guest.runners().contains(machine.runner());
        if (wasPossible && !isPossible) {
            close();
        }
        wasPossible |= isPossible;
        if (!isPossible || guest.phase() instanceof GuestPhase.Starting) {
            return false;
        }
        if (Files.exists(machine.sockets().handedOver())) {
            Departure.finishFor(machine, departure);
        } else if (guest.lastWriter().epoch() != machine.start().epoch()) {
            reportIfOrphan();
        } else if (hasBegun || begin()) {
            return keep(guest);
        }
        return false;
    }

    /** The target of a live migration whose source will not be heard any more. */
    private void reportIfOrphan() {
        if (!isOrphan && machine.start().incoming() != null && !mirrors.isArriving(machine) && saidAt == null) {
            isOrphan = true;
            if (Files.exists(machine.sockets().arrived())) {
                takeOver();
            } else {
                node.report(machine.start(), machine.start().epoch(), Outcome.FAILED, "its source is gone");
            }
        }
    }

    /** False until QEMU listens, and for ever if an earlier release started it. */
    private boolean begin() {
        if (!isTakingOver && saidAt != null && node.clock().get().minus(saidAt).compareTo(AFTER_ARRIVAL) < 0) {
            return false;
        }
        snapshots.resume();
        if (!Files.exists(machine.sockets().mirror())
                || !node.carries().test(report(new MirrorDuty(0, false).ended(null, Duration.ZERO)))) {
            return false;
        }
        if (duty == null && disks.mayBeAttached()) {
            takeOver();
        } else if (duty == null) {
            duty = new MirrorDuty(machine.start().epoch(), false);
        }
        hasBegun = true;
        return true;
    }

    private void takeOver() {
        isTakingOver = true;
        duty = new MirrorDuty(machine.start().epoch(), true);
        end("its node's replication service was restarted");
    }

    private boolean keep(GuestState guest) throws IOException {
        if (duty.said() != null && duty.said().takesWrites()) {
            tend(guest, disks.link(), duty.said());
        }
        if (saidAt != null
                && duty.said().isAfter(guest.mirror())
                && node.clock().get().minus(saidAt).compareTo(AGAIN) > 0) {
            say(duty.said());
        }
        if (duty.said() != null && duty.said().takesWrites()) {
            depart(guest);
        } else if (duty.mayWriteAlone(guest.mirror())) {
            goOnAlone();
            depart(guest);
            renew(guest);
        } else {
            return true;
        }
        return false;
    }

    private void tend(GuestState guest, MirrorLink link, Mirror said) throws IOException {
        Optional<String> failure = link.failure().or(() -> trouble(guest, link, said));
        Optional<Snapshot> base = snapshots.arrived(said.node()).filter(link::completes);
        if (failure.isPresent()) {
            failed(said.node(), linkedTo, failure.get());
        } else if (disks.haveChanged() || machine.hasToGrow(guest.spec())) {
            end("its disks change");
        } else if (targets.shouldLeave(guest, said.node())) {
            end(isWanted(guest) ? targets.whyLeaves() : null);
        } else if (base.isPresent() && said.stage() == Mirror.Stage.SYNCING) {
            say(duty.inSync(base.get()));
        } else if (snapshot == null
                || snapshot.isDone()
                        && base.filter(newest -> link.bytesAfter(newest) > LONG_LOG)
                                .isPresent()) {
            snapshot = snapshots.take(said.node(), false);
        }
    }

    private Optional<String> trouble(GuestState guest, MirrorLink link, Mirror said) {
        if (link.isLeaving()) {
            return Optional.of("its node is being stopped");
        }
        if (guest.mirror() != null && guest.mirror().isAfter(said)) {
            return Optional.of(String.valueOf(guest.mirror().reason()));
        }
        boolean hasNoBase = snapshots.failures(said.node()) >= failedBefore + MOST_FAILED_TRANSFERS
                || snapshot != null
                        && snapshot.isDone()
                        && (snapshot.isCompletedExceptionally() || snapshots.isDropped(said.node(), snapshot.join()));
        return Optional.of("no snapshot gets there; see 'replicas'")
                .filter(_ -> hasNoBase && said.stage() == Mirror.Stage.SYNCING);
    }

    private void goOnAlone() throws IOException {
        Optional.ofNullable(disks.link()).ifPresent(MirrorLink::release);
        disks.sendTo(null);
        if (isTakingOver) {
            disks.listen();
            Departure.stay(machine);
            Arrival.finishFor(machine);
            isTakingOver = false;
        }
    }

    private void depart(GuestState guest) {
        guest.openMigration()
                .filter(open -> open.source().equals(machine.runner()) && open.stage() == Migration.Stage.PREPARING)
                .filter(open -> departure == null
                        || departure.isOver() && !departure.target().equals(open.target()))
                .ifPresent(open -> departure = new Departure(node, mirrors, this, snapshots, guest));
    }

    private void renew(GuestState guest) throws IOException {
        if (departure != null && !departure.isOver()
                ? !departure.needsMirror()
                : guest.openMigration().isPresent()) {
            return;
        }
        // QEMU cannot resize a disk while it is attached.
        boolean stepsAside = !isWanted(guest) || disks.haveChanged() || machine.hasToGrow(guest.spec());
        Optional<NodeState> next = stepsAside ? Optional.empty() : targets.next(guest);
        if (next.isPresent()) {
            try {
                connect(next.get().name(), next.get().incarnation());
                includeFirmware();
                announce();
            } catch (IOException failed) {
                failed(
                        next.get().name(),
                        next.get().incarnation(),
                        next.get().name() + ": " + MirrorNode.reason(failed));
            }
            return;
        }
        sayWhyNone(guest);
        if (stepsAside) {
            disks.detach();
        }
    }

    private void sayWhyNone(GuestState guest) {
        if (!isWanted(guest)) {
            end(null);
        } else if (guest.replication().isPaused()) {
            end("its replication is paused");
        } else if (duty.said() == null || duty.said().stage() == Mirror.Stage.OFF) {
            end("it waits for a replica on another node");
        }
    }

    private static boolean isWanted(GuestState guest) {
        return guest.spec().replication().isSynchronous()
                || guest.openMigration().isPresent();
    }

    private void connect(String target, Incarnation incarnation) throws IOException {
        disks.attach();
        long generation = duty.nextGeneration(node.clock().get());
        Tunnel tunnel = node.peers().open(machine.start(), target, incarnation, "", Tunnel.Kind.MIRROR, generation);
        disks.sendTo(new MirrorLink(tunnel, () -> LockSupport.unpark(thread)));
        duty.syncing(target, generation);
        linkedTo = incarnation;
        failedBefore = snapshots.failures(target);
        snapshot = null;
    }

    /** The machine runs here, so its firmware's files are this node's. */
    synchronized void includeFirmware() {
        disks.link()
                .include(
                        new FirmwareFiles(machine.live(), machine.start().spec().machine()));
    }

    /** Reports the new generation. */
    synchronized void announce() {
        say(duty.said());
    }

    /** Before the target of a live migration runs: its source gets each write from the first on (rule L4). */
    synchronized void mirrorToSource() throws IOException {
        if (closed || isOrphan) {
            throw new IOException("it is given up");
        }
        duty = new MirrorDuty(machine.start().epoch(), true);
        connect(machine.start().incoming().node(), machine.start().incoming().incarnation());
    }

    /** The link to that node, unless its end was reported. */
    synchronized Optional<MirrorLink> linkTo(String target) {
        return Optional.ofNullable(disks.link())
                .filter(_ -> !closed
                        && duty.said().takesWrites()
                        && target.equals(duty.said().node()));
    }

    /** Rule L2: either this run never says another word, or this fails. */
    synchronized void handOver(String target, MirrorLink link) throws IOException {
        if (linkTo(target).filter(link::equals).isEmpty() || link.failure().isPresent()) {
            throw new IOException("its disks no longer reach " + target);
        }
        Files.createFile(machine.sockets().handedOver());
        link.release();
    }

    private void failed(String target, Incarnation incarnation, String reason) {
        targets.failed(target, incarnation);
        if (departure != null && departure.target().node().equals(target)) {
            departure.giveUp(reason);
        }
        end(reason);
    }

    /** @param reason null if no mirror is wanted */
    private void end(String reason) {
        if (duty.said() == null
                || duty.said().takesWrites()
                || !Objects.equals(reason, duty.said().reason())) {
            say(duty.ended(reason, node.clock().get()));
        }
    }

    private void say(Mirror mirror) {
        saidAt = node.clock().get();
        if (!closed) {
            node.reports().accept(report(mirror));
        }
    }

    private ReplicaReport report(Mirror mirror) {
        return new ReplicaReport.MirrorReport(
                machine.start().guest(), machine.start().node(), machine.start().incarnation(), mirror);
    }

    boolean isClosed() {
        return closed;
    }

    /** Says nothing and releases nothing, so what the log has recorded stays true. */
    void close() {
        closed = true;
        Optional.ofNullable(departure).ifPresent(leaving -> leaving.giveUp("its run is over"));
        LockSupport.unpark(thread);
    }
}
