package dev.holdfast.core.decide.verify;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.balance.Corrections;
import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.ScrubEvent;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.CopyCheck;

/** Records what scrubs find, and brings a good copy to damage that a node cannot heal by itself. It never stops a guest. */
public final class ScrubRules {

    private ScrubRules() {}

    public static void hear(Turn turn, GuestState guest, ReplicaReport.Scrubbed report) {
        CopyCheck said = report.check();
        if (!turn.state().isNode(said.node()) || said.live() && !guest.hasNewestVolumeOn(said.node())) {
            return;
        }
        CopyCheck before = guest.replication().check(said.node(), said.live());
        CopyCheck now = new CopyCheck(said.node(), said.live(), said.provenAt(), said.healed(), stored(said));
        turn.observe(state -> state.withGuest(
                state.guests().get(guest.name()).edited(edit -> edit.replication = edit.replication.withCheck(now))));
        if (turn.state().hasRules(RulesVersion.V4)) {
            decide(turn, guest, before, now);
        }
    }

    private static String stored(CopyCheck check) {
        if (check.hasSpread()) {
            String where = check.damage().substring(0, check.damage().length() - CopyCheck.SPREAD.length());
            return StoredText.masked(where) + CopyCheck.SPREAD;
        }
        return check.damage() == null ? null : StoredText.masked(check.damage());
    }

    private static void decide(Turn turn, GuestState guest, CopyCheck before, CopyCheck now) {
        long healed = Math.max(0, now.healed() - before.healed());
        if (healed > 0 || before.damage() != null && now.damage() == null && now.provenAt() != null) {
            turn.decide(Rule.OWN_REPORT, new ScrubEvent.CopyHealed(guest.name(), now.node(), healed));
        }
        if (now.damage() == null || now.damage().equals(before.damage())) {
            return;
        }
        turn.decide(Rule.OWN_REPORT, new ScrubEvent.CopyDamaged(guest.name(), now.node(), now.live(), now.damage()));
        if (!now.live()) {
            replicate(turn, guest);
        } else if (!now.hasSpread()) {
            guest.completeMirror().map(Mirror::node).ifPresent(mirror -> migrate(turn, guest, now.node(), mirror));
        }
    }

    /** The next replica replaces a damaged one, and the write log before it. */
    private static void replicate(Turn turn, GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Running running
                && turn.state().node(running.runner().node()).isLive()
                && !guest.replication().isPaused()
                && guest.openMigration().isEmpty()) {
            Runner runner = running.runner();
            String command = "scrub-" + turn.state().decisions();
            turn.decide(
                    Rule.OWN_REPORT,
                    new GuestEvent.ReplicateNow(
                            guest.name(), runner.epoch(), runner.node(), runner.incarnation(), command));
        }
    }

    /** The mirror has each write and none of the damage. The machine is well otherwise, so it goes live or not at all. */
    private static void migrate(Turn turn, GuestState guest, String node, String mirror) {
        ClusterState state = turn.state();
        boolean isHarmless = guest.spec().nodes().leaveUnfitPool()
                && !state.isHalted()
                && !state.isHeld()
                && state.plans().disarming() == null
                && Affinity.group(state, guest).size() == 1
                && guest.replication().check(mirror, false).damage() == null
                && Corrections.mayMove(state, guest)
                && Corrections.isReadyFor(state, guest, mirror);
        if (isHarmless) {
            turn.decide(
                    Rule.POOL,
                    Reason.of("live-disk-damaged", "its disk on %s is damaged", node),
                    text -> new GuestEvent.MoveBegun(
                            guest.name(), new Move(Move.Purpose.SWITCHOVER, mirror, false, 0, text, true)));
        }
    }
}
