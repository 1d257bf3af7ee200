package dev.holdfast.core.mirror;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.mirror.MirrorFacts.LinkStatus;
import dev.holdfast.core.mirror.MirrorFacts.Role;
import dev.holdfast.core.mirror.MirrorState.Adopting;
import dev.holdfast.core.mirror.MirrorState.Alone;
import dev.holdfast.core.mirror.MirrorState.Arrived;
import dev.holdfast.core.mirror.MirrorState.Arriving;
import dev.holdfast.core.mirror.MirrorState.Connecting;
import dev.holdfast.core.mirror.MirrorState.Ending;
import dev.holdfast.core.mirror.MirrorState.HandedOver;
import dev.holdfast.core.mirror.MirrorState.InSync;
import dev.holdfast.core.mirror.MirrorState.Leaving;
import dev.holdfast.core.mirror.MirrorState.Link;
import dev.holdfast.core.mirror.MirrorState.Orphan;
import dev.holdfast.core.mirror.MirrorState.Over;
import dev.holdfast.core.mirror.MirrorState.Starting;
import dev.holdfast.core.mirror.MirrorState.Switching;
import dev.holdfast.core.mirror.MirrorState.Syncing;
import dev.holdfast.core.mirror.MirrorState.TakingOver;
import dev.holdfast.core.mirror.MirrorState.Unheard;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the node that runs a machine does about its mirror. The node and the simulator both run this.
 *
 * <pre>
 * state       when                                          next        actions
 * Starting    the log shows the run, and QEMU listens       Alone       start snapshots
 *             the same, and its one link is in sync (M10)   Adopting
 *             the same, and the relay may be attached     * TakingOver  report the end
 * Adopting    the link works                                InSync      start snapshots, recover until that succeeds
 *             it does not                                 * TakingOver  report the end
 * Alone       a node is fit, and the log answers          * Connecting  connect
 *             none is                                       Alone       report why; detach if none is wanted now
 * Connecting  the link works                                Syncing     report
 *             it does not                                   Alone       report the end, release; that node rests
 * Syncing     no snapshot was asked for                     Syncing     take a snapshot
 *             the node has a snapshot and its cut (M3)    * InSync      report
 *             the mirror has to end                         Alone       report the end, release
 *             the same, and it binds (L4)                 * Ending      report the end
 * InSync      the write log is long                         InSync      take a snapshot
 *             another node is to have the mirror (M11)      Leaving     connect to that node too, take a snapshot
 *             the mirror has to end otherwise             * Ending      report the end
 * Leaving     that node has a snapshot and its cut        * Switching   report
 *             it fails, or is no longer the right one       InSync      disconnect from it; a node that fails rests
 *             the mirror cannot wait for it               * Ending      report the end
 * Switching   the log shows the next mirror (M11)           InSync      disconnect from the old one
 *             the next link fails                         * Ending      report the end
 * Ending      the log shows the end (M2)                    Alone       release
 * TakingOver  the log shows the end (M2)                    Alone       release, start snapshots, recover until that succeeds
 *
 * Starting    awaitArrival (L4)                             Arriving    connect to the source
 * Arriving    arrive                                        Arrived     report
 * Arrived     the log shows the run, and 1 s has passed     Syncing     start snapshots
 * Starting, Arriving: a target has lost its source          Orphan      report the failure
 *             the same, with all its memory                 Unheard
 *             the same, after the source's word           * TakingOver  report the end
 * Unheard     the source has repeated its word (L2)       * TakingOver  report the end
 *             its node is lost, or 30 s after its run       Orphan      report the failure
 * Syncing, InSync: handOver (L2)                            HandedOver  release; end the machine if nobody else does
 * Starting    an earlier process has handed over            Starting    end the machine
 * any         it has handed over, and its target is paused  the same    repeat the word, once the log has ended the run
 * any         the log has ended the run                     Over
 * </pre>
 *
 * <p>A mirror has to end when its link fails, its node stops or is no longer the right one, the log has voided it, the disks
 * change, its first snapshot does not get there, or this node's process is about to restart. A report that the log does not show is
 * filed again every 10 s.
 *
 * <p>While the log is silent, no mirror is begun or reported as in sync. It could not be promoted, and yet its failure would hold
 * the writes until the log is back.
 *
 * <p><b>A step with * is taken only while the owner's own volume is sound.</b> Otherwise the mirror may be the last good copy, and
 * a report of its end would give it up. The state stays, and writes wait if they must.
 */
public final class Mirroring extends MirrorReporting {
    /** A machine that has just migrated here serves its waiting clients before its first snapshot. */
    private static final Duration FIRST_SNAPSHOT_DELAY = Duration.ofSeconds(1);
    /** How long a target waits for the word of a source that has ended. The source repeats it each second. */
    private static final Duration WORD_WITHIN = Duration.ofSeconds(30);

    /** How long a mirror on a node that stops waits for the next one. That node waits a little longer. */
    public static final Duration SUCCESSOR_TIMEOUT = Duration.ofSeconds(10);

    /** A write log of this size brings the next snapshot forward, so that a failover has little to replay. */
    private static final long LONG_LOG_BYTES = 256L << 20;

    private static final String NODE_STOPS = "its node is being stopped";
    private static final String NO_SNAPSHOT = "no snapshot gets there; see 'replicas'";

    /** What to remember, even if one of the actions fails. */
    public record Step(MirrorDuty duty, List<MirrorAction> actions) {
        public boolean needsCheck() {
            return actions.stream().anyMatch(MirrorAction.CheckVolume.class::isInstance);
        }

        Step and(MirrorAction action) {
            return new Step(
                    duty, Stream.concat(actions.stream(), Stream.of(action)).toList());
        }

        Step in(MirrorState next) {
            return new Step(duty.in(next), actions);
        }
    }

    private Mirroring(MirrorDuty duty, MirrorFacts facts, Duration now) {
        super(duty, facts, now);
    }

    /** @param now by the node's witness clock */
    public static Step decide(MirrorDuty duty, MirrorFacts facts, Duration now) {
        if (facts.guest() == null || !facts.guest().runners().contains(duty.run())) {
            return unheardTarget(duty, facts)
                    .map(target -> step(duty.listed(), new MirrorAction.RepeatWord(target)))
                    .orElseGet(() -> step(duty.wasListed() ? duty.in(new Over()) : duty));
        }
        return new Mirroring(duty.listed(), facts, now).next();
    }

    /** The target to which an ended run has handed over, while the log has not heard that it runs. */
    private static Optional<Runner> unheardTarget(MirrorDuty duty, MirrorFacts facts) {
        if (facts.guest() == null || !facts.handover().isHandedOver()) {
            return Optional.empty();
        }
        return facts.guest()
                .openMigration()
                .filter(open -> open.source().equals(duty.run()) && open.stage() == Migration.Stage.COPYING)
                .map(Migration::target)
                .filter(facts.guest().runners()::contains);
    }

    /** Rule L2: whether a repeated word of that run lets this one go on. The node then notes the arrival. */
    public static boolean awaitsWordOf(MirrorDuty duty, Runner source) {
        return duty.state() instanceof Unheard && source.equals(duty.source());
    }

    /** Rule L4: the source gets each write of the target from the first on. Empty if the target is given up. */
    public static Optional<Step> awaitArrival(MirrorDuty duty, Duration now) {
        Link link = new Link(duty.source().node(), duty.source().incarnation(), duty.nextGeneration(now));
        return duty.state() instanceof Starting
                ? Optional.of(step(duty.in(new Arriving(link)), MirrorAction.Connect.toMigrationSource(link)))
                : Optional.empty();
    }

    /** The target has got its source's word. Its first report tells the log that it runs. */
    public static Step arrive(MirrorDuty duty, Duration now) {
        return duty.state() instanceof Arriving(Link link)
                ? report(duty.in(new Arrived(link)), firstReport(duty, link), now)
                : step(duty);
    }

    /** Rule L2: after this step the run never reports again. Empty if that link is no longer open, so that the run must not hand
     * over. The node notes the handover on disk before it takes the step. */
    public static Optional<Step> handOver(MirrorDuty duty, String target, long generation, boolean linkWorks) {
        return linkWorks && generation != 0 && duty.generationTo(target) == generation
                ? Optional.of(step(duty.in(new HandedOver()), new MirrorAction.Release()))
                : Optional.empty();
    }

    private Step next() {
        if (guest.phase() instanceof GuestPhase.Starting) {
            return stay();
        }
        return switch (duty.state()) {
            case Over _ -> stay();
            case HandedOver _ ->
                facts.handover().role() == Role.NONE ? stay().and(new MirrorAction.EndMachine()) : stay();
            case Starting _, Arriving _, Unheard _, Orphan _ -> beforeFirstReport();
            case MirrorState _ when !isLastWriter() -> stay();
            case Connecting(Link link) -> connecting(link);
            case MirrorState _ when isReportOverdue() -> reportAgain();
            case Alone _ -> alone();
            case Syncing(Link link, boolean binds) -> syncing(link, binds);
            case InSync(Link link) -> inSync(link);
            case Adopting(Link link) -> adopting(link);
            case Leaving(Link link, Link next, Duration since) -> leaving(link, next, since);
            case Switching(Link link, Link next) -> switching(link, next);
            case Ending _ -> isRecorded() ? stay().in(new Alone()).and(new MirrorAction.Release()) : stay();
            case TakingOver _ -> takingOver();
            case Arrived(Link link) -> arrived(link);
        };
    }

    private Step arrived(Link link) {
        boolean isTooEarlyForSnapshot = sinceLastReport().compareTo(FIRST_SNAPSHOT_DELAY) < 0;
        return isTooEarlyForSnapshot ? stay() : stay().in(Syncing.bound(link)).and(new MirrorAction.StartSnapshots());
    }

    private Step beforeFirstReport() {
        if (duty.source() != null && facts.handover().role() == Role.ARRIVING) {
            return stay();
        }
        if (facts.handover().isHandedOver()) {
            // Not a state: until its QEMU has started, the note may be that of an earlier run.
            return stay().and(new MirrorAction.EndMachine());
        }
        if (!isLastWriter()) {
            return duty.source() == null || duty.state() instanceof Orphan ? stay() : withoutSource();
        }
        if (!facts.machine().canMirror()) {
            return stay().and(new MirrorAction.StartSnapshots());
        }
        return facts.machine().mayBeAttached()
                ? adopt().orElseGet(this::takeOver)
                : stay().in(new Alone()).and(new MirrorAction.StartSnapshots());
    }

    /** Rule M10. Beside a second link, a report that names that one may still be on its way to the log. */
    private Optional<Step> adopt() {
        if (facts.held().size() != 1 || guest.openMigration().isPresent()) {
            return Optional.empty();
        }
        Link link = facts.held().getFirst();
        return guest.completeMirror()
                .filter(recorded -> recorded.generation() == link.generation())
                .map(recorded -> step(duty.afterReport(recorded, now).in(new Adopting(link))));
    }

    private Step adopting(Link link) {
        if (endAfterLinkFailure(link).isPresent()) {
            return takeOver();
        }
        return facts.machine().isRecovered()
                ? stay().in(new InSync(link))
                : step(duty, new MirrorAction.StartSnapshots(), new MirrorAction.Recover());
    }

    private Step withoutSource() {
        if (facts.handover().hasArrived()) {
            return takeOver();
        }
        Duration endedAt = sourceEndedAt();
        boolean mayHear = facts.handover().isLoaded()
                && guest.openMigration().isPresent()
                && isActing(duty.source())
                && (endedAt == null || now.minus(endedAt).compareTo(WORD_WITHIN) < 0);
        return mayHear
                ? stay().in(new Unheard(endedAt))
                : stay().in(new Orphan()).and(new MirrorAction.ReportOrphan());
    }

    /** Null while the source may run. */
    private Duration sourceEndedAt() {
        if (guest.runners().contains(duty.source())) {
            return null;
        }
        return duty.state() instanceof Unheard(Duration since) && since != null ? since : now;
    }

    /** A suspect node still acts: its services may be restarting. */
    private boolean isActing(Runner runner) {
        return facts.others().nodes().stream()
                .anyMatch(node -> node.name().equals(runner.node()) && node.isActing(runner.incarnation()));
    }

    private Step takeOver() {
        String why = duty.state() instanceof Unheard
                ? "its live migration was interrupted"
                : "its node's replication service was restarted";
        return ifSound(reportLost(duty, why).in(new TakingOver()));
    }

    private Step takingOver() {
        if (!isRecorded()) {
            return stay();
        }
        return facts.machine().isRecovered()
                ? stay().in(new Alone()).and(new MirrorAction.Release())
                : step(duty, new MirrorAction.Release(), new MirrorAction.StartSnapshots(), new MirrorAction.Recover());
    }

    private Step alone() {
        Role role = facts.handover().role();
        boolean migratesWithoutMirror =
                role != Role.NEEDS_MIRROR && guest.openMigration().isPresent();
        if (role == Role.DEPARTING || migratesWithoutMirror) {
            return stay();
        }
        boolean leavesRelay =
                !isWanted() || facts.machine().disksChange() || facts.here().isRestarting();
        boolean mayConnect = !leavesRelay && !facts.here().isLogSilent();
        Optional<NodeState> target = mayConnect ? duty.targets().next(guest, facts.others(), now) : Optional.empty();
        if (target.isPresent()) {
            Link link = new Link(target.get().name(), target.get().incarnation(), duty.nextGeneration(now));
            return ifSound(step(duty.in(new Connecting(link)), MirrorAction.Connect.toMirror(link)));
        }
        return leavesRelay && facts.machine().mayBeAttached()
                ? reportWhyAlone().and(new MirrorAction.Detach())
                : reportWhyAlone();
    }

    private Step reportWhyAlone() {
        if (!isWanted()) {
            return reportOff();
        }
        if (guest.replication().isPaused()) {
            return reportLost(duty, "its replication is paused");
        }
        boolean isNewlyWanted = duty.lastReport() == null || duty.lastReport().stage() == Mirror.Stage.OFF;
        return isNewlyWanted ? reportLost(duty, "it waits for a replica on another node") : stay();
    }

    private Step connecting(Link link) {
        String failure = facts.link().failure();
        return failure == null
                ? report(duty.in(Syncing.unbound(link)), firstReport(duty, link), now)
                : endUnbound(reportFailure(link, link.node() + ": " + failure));
    }

    private Step syncing(Link link, boolean binds) {
        LinkStatus status = facts.link();
        Optional<Step> end =
                endAfterLinkFailure(link).or(() -> endAfterFailedSnapshot(link)).or(() -> plannedEnd(link));
        if (end.isPresent()) {
            return binds ? ifSound(end.get().in(new Ending())) : endUnbound(end.get());
        }
        if (status.base() != null && !facts.here().isLogSilent()) {
            return reportInSync(link, status.base(), new InSync(link));
        }
        return keepMirror(link, status.snapshot() == Delivery.NOT_ASKED);
    }

    private Step reportInSync(Link link, Snapshot base, MirrorState next) {
        Mirror inSync =
                new Mirror(duty.run().epoch(), link.generation(), Mirror.Stage.IN_SYNC, link.node(), base, null, 0);
        return ifSound(report(duty.in(next), inSync, now));
    }

    private Step inSync(Link link) {
        Optional<NodeState> successor = isDamaged() ? Optional.empty() : successor(link);
        if (successor.isEmpty()) {
            return endOrKeep(link);
        }
        boolean awaitsDeparture =
                guest.openMigration().isPresent() && facts.handover().role() != Role.NEEDS_MIRROR;
        if (awaitsDeparture || facts.here().isLogSilent()) {
            return stay();
        }
        Link next = new Link(successor.get().name(), successor.get().incarnation(), duty.nextGeneration(now));
        return step(
                duty.in(new Leaving(link, next, now)),
                new MirrorAction.ConnectNext(next),
                new MirrorAction.TakeSnapshot(next.node()));
    }

    /** The log cannot count on the next link yet, so no write has to wait for a decision about that one. */
    private Step leaving(Link link, Link next, Duration since) {
        Step stays = stay().in(new InSync(link)).and(new MirrorAction.Disconnect(next));
        String failure = failureOfNext();
        if (failure != null) {
            return new Step(stays.duty().afterFailure(next, now), stays.actions())
                    .and(new MirrorAction.GiveUpMigration(next.node(), next.node() + ": " + failure));
        }
        boolean isStillWanted =
                successor(link).filter(node -> node.name().equals(next.node())).isPresent();
        if (!isStillWanted || isDamaged()) {
            return stays;
        }
        if (facts.next().base() != null && !facts.here().isLogSilent()) {
            return reportInSync(next, facts.next().base(), new Switching(link, next));
        }
        boolean isTooLate = facts.link().isLeaving() && now.minus(since).compareTo(SUCCESSOR_TIMEOUT) >= 0;
        return isTooLate ? endOrKeep(link) : stay();
    }

    /** Null while the next mirror may still come into sync. */
    private String failureOfNext() {
        LinkStatus next = facts.next();
        if (next.failure() != null) {
            return next.failure();
        }
        if (next.isLeaving()) {
            return NODE_STOPS;
        }
        return next.snapshot() == Delivery.FAILED ? NO_SNAPSHOT : null;
    }

    /** If the old link fails meanwhile, writes wait until the log shows the next one. */
    private Step switching(Link link, Link next) {
        if (isRecorded()) {
            return stay().in(new InSync(next)).and(new MirrorAction.Disconnect(link));
        }
        String failure = facts.next().failure();
        return failure == null ? stay() : ifSound(reportFailure(next, failure).in(new Ending()));
    }

    /** The node that is to have the mirror instead, if nothing else ends it. */
    private Optional<NodeState> successor(Link link) {
        boolean mustEndNow = facts.link().failure() != null
                || isVoidedByLog()
                || facts.machine().disksChange()
                || facts.here().isRestarting();
        if (mustEndNow) {
            return Optional.empty();
        }
        if (facts.link().isLeaving()) {
            return guest.openMigration().isPresent() || facts.here().isLogSilent()
                    ? Optional.empty()
                    : duty.targets().afterFailure(link, now).next(guest, facts.others(), now);
        }
        return duty.targets().successor(link.node(), guest, facts.others(), now);
    }

    private Optional<Step> mustEnd(Link link) {
        return endAfterLinkFailure(link).or(() -> plannedEnd(link));
    }

    private Step endOrKeep(Link link) {
        Optional<Step> end = mustEnd(link);
        if (end.isPresent()) {
            return ifSound(end.get().in(new Ending()));
        }
        LinkStatus status = facts.link();
        boolean isWriteLogLong = status.snapshot() != Delivery.TAKING && status.logBytes() > LONG_LOG_BYTES;
        return keepMirror(link, status.snapshot() == Delivery.NOT_ASKED || isWriteLogLong);
    }

    private Step keepMirror(Link link, boolean needsSnapshot) {
        if (isDamaged()) {
            return stayDamaged();
        }
        return needsSnapshot ? stay().and(new MirrorAction.TakeSnapshot(link.node())) : stay();
    }

    /** Empty while the link works, and the log has not voided the mirror. */
    private Optional<Step> endAfterLinkFailure(Link link) {
        if (facts.link().failure() != null) {
            return Optional.of(reportFailure(link, facts.link().failure()));
        }
        if (facts.link().isLeaving()) {
            return Optional.of(reportFailure(link, NODE_STOPS));
        }
        return isVoidedByLog()
                ? Optional.of(reportFailure(link, String.valueOf(guest.mirror().reason())))
                : Optional.empty();
    }

    private boolean isVoidedByLog() {
        return guest.mirror() != null && guest.mirror().isAfter(duty.lastReport());
    }

    private Optional<Step> endAfterFailedSnapshot(Link link) {
        return facts.link().snapshot() == Delivery.FAILED
                ? Optional.of(reportFailure(link, NO_SNAPSHOT))
                : Optional.empty();
    }

    /** The end of a mirror that works; empty if it may stay. */
    private Optional<Step> plannedEnd(Link link) {
        if (facts.machine().disksChange()) {
            return Optional.of(reportLost(duty, "its disks change"));
        }
        if (facts.here().isRestarting()) {
            return Optional.of(reportLost(duty, "the services of " + duty.run().node() + " restart"));
        }
        if (!duty.targets().shouldLeave(link.node(), guest, facts.others(), now)) {
            return Optional.empty();
        }
        if (!isWanted()) {
            return Optional.of(reportOff());
        }
        boolean isDisarmed = facts.others().nodes().stream().anyMatch(NodeState::isDisarmed);
        return Optional.of(reportLost(duty, isDisarmed ? "the cluster is disarmed" : "it leaves that node"));
    }
}
