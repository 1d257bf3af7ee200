package dev.holdfast.core.decide.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Optional;

/** Records what owners say of their mirrors, and promotes a mirror that the log proves complete: rules M2 and M4. */
public final class MirrorRules {
    /** Disks of this size are read in about 4 s. */
    private static final long QUICKLY_READ = 1L << 30;

    private MirrorRules() {}

    /** Only the last writer is heard, and only while it may run. So whoever reads its own word here knows that it counts. */
    public static void hear(Turn turn, GuestState before, ReplicaReport.MirrorReport report) {
        Mirror mirror = report.mirror();
        Runner runner = new Runner(report.node(), report.incarnation(), mirror.epoch());
        Migrations.onRunning(turn, before, runner);
        GuestState guest = turn.state().guests().get(before.name());
        if (guest.runners().contains(runner)
                && guest.lastWriter().epoch() == runner.epoch()
                && mirror.isAfter(guest.mirror())) {
            turn.decide(Rule.OWN_REPORT, changed(turn, guest, mirror));
            Migrations.afterMirror(turn, guest, mirror);
        }
    }

    /** Promotes its mirror; false if there is no complete one, or its node cannot take the guest. */
    public static boolean promote(Turn turn, GuestState guest, Candidates candidates) {
        Optional<Mirror> usable =
                guest.completeMirror().filter(mirror -> candidates.ranked().contains(mirror.node()));
        // A person may prefer an older replica to a node that does not start it.
        if (usable.isEmpty() || guest.lossAccepted() && !usable.get().node().equals(candidates.best())) {
            return false;
        }
        String node = usable.get().node();
        turn.decide(
                Rule.PLACEMENT,
                new GuestEvent.PromoteReplica(
                        guest.name(),
                        turn.state().epochs() + 1,
                        node,
                        turn.state().node(node).incarnation(),
                        guest.replicas().get(node),
                        Duration.ZERO,
                        null,
                        usable.get()));
        return true;
    }

    /**
     * Starts a crashed machine from its mirror. On a folder nobody knows which blocks it wrote, so in place it would have no mirror
     * until its disks were read whole. On the mirror's node the write log says so, and the next snapshot is an increment.
     */
    public static boolean restartsThere(Turn turn, GuestState guest, NodeState writer) {
        long bytes = guest.disks().values().stream().mapToLong(Long::longValue).sum();
        return guest.volumes().crashed()
                && bytes > QUICKLY_READ
                && (writer.pool() == null || writer.pool().isFolder())
                && guest.spec().replication().isSynchronous()
                && !guest.replication().isPaused()
                && guest.replacement() == null
                && turn.state().coldStart() == null
                && !turn.state().isHeld()
                && Affinity.group(turn.state(), guest).size() == 1
                && takesOver(turn, guest, writer);
    }

    /** Promotes the mirror beside its live last writer. That is tried once, and only if nothing speaks against its node. */
    public static boolean takesOver(Turn turn, GuestState guest, NodeState writer) {
        ClusterState state = turn.state();
        boolean isReady = guest.completeMirror()
                .map(Mirror::node)
                .filter(node -> ReadinessRules.lack(state, guest, node) == null
                        && !guest.supervised().passedOver().contains(node)
                        && !guest.isDamagedOn(node))
                .isPresent();
        return state.hasRules(RulesVersion.V4)
                && isReady
                && !guest.volumes().mirrorTried()
                && promote(turn, guest, Candidates.of(state, guest, writer.name()));
    }

    /** It is tried again, unless that is hopeless or a person has given it up. */
    public static void notPromoted(Turn turn, GuestState guest, String reason) {
        if (reason.startsWith(Mirror.UNUSABLE) || guest.lossAccepted()) {
            distrust(turn, guest, Reason.of("promotion-failed", "%s", reason));
        }
    }

    public static void distrust(Turn turn, GuestState guest, Reason reason) {
        guest.completeMirror()
                .ifPresent(mirror ->
                        turn.decide(Rule.R11_PROMOTION, reason, text -> changed(turn, guest, mirror.lost(text))));
    }

    /** Why a guest waits, with why its mirror is not promoted if it was meant to have one. */
    public static Reason withMirror(GuestState guest, Reason reason) {
        return guest.completeMirror()
                .map(mirror -> Reason.of(
                        "mirror-node-refused",
                        "its mirror is on %s, which cannot take it now; %s",
                        mirror.node(),
                        reason))
                .orElse(
                        guest.spec().replication().isSynchronous()
                                ? Reason.of("no-mirror-in-sync", "no mirror was in sync; %s", reason)
                                : reason);
    }

    private static Event changed(Turn turn, GuestState guest, Mirror mirror) {
        return new MirrorEvent.MirrorChanged(
                guest.name(), mirror.recordedAs(turn.state().decisions() + 1));
    }
}
