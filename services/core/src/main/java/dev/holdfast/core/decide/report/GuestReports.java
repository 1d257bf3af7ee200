package dev.holdfast.core.decide.report;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.Migrations;
import dev.holdfast.core.decide.snapshot.ActionRules;
import dev.holdfast.core.decide.start.DamageRules;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.LastWriter;
import java.time.Duration;

/** What recovery reported. Reports about a runner that is none any more change nothing. */
public final class GuestReports {

    /** The usual probe bears so much silence at any time. A machine that is silent for longer after its move had an outage. */
    private static final Duration PROBE_AFTER_MIGRATION = Duration.ofSeconds(4);

    private GuestReports() {}

    public static void take(Turn turn, GuestReport report) {
        GuestState guest = turn.state().guests().get(report.guest());
        Runner runner = new Runner(report.node(), report.incarnation(), report.epoch());
        if (guest == null) {
            return;
        }
        switch (report) {
            case GuestReport.GuestStarted started -> onStarted(turn, guest, runner);
            case GuestReport.GuestHealth health -> onHealth(turn, guest, runner, health);
            case GuestReport.GuestAlive alive -> onAlive(turn, guest, runner, alive);
            case GuestReport.VolumeChecked check -> DamageRules.onCheck(turn, guest, check);
            case GuestReport.CardsChecked cards -> onCards(turn, guest, runner, cards);
            case GuestReport.ActionPerformed performed -> ActionRules.answer(turn, guest, performed);
            // These two are discharged, if they named a possible runner, by the stage before.
            case GuestReport.GuestStopped stopped -> { }
            case GuestReport.StartFailed failed when failed.isOfOlderVolume() -> onOlderVolume(turn, guest, failed);
            case GuestReport.StartFailed failed -> onStartFailed(turn, guest, failed);
            case GuestReport.StopFailed failed -> onStopFailed(turn, guest, runner, failed);
        }
    }

    private static void onStarted(Turn turn, GuestState guest, Runner runner) {
        Migrations.onRunning(turn, guest, runner);
        if (guest.phase() instanceof GuestPhase.Starting starting && starting.runner().equals(runner)) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.StartConfirmed(guest.name(), runner));
            endMove(turn, guest, runner);
        }
    }

    private static void onAlive(Turn turn, GuestState guest, Runner runner, GuestReport.GuestAlive alive) {
        if (guest.phase() instanceof GuestPhase.Running running && running.runner().equals(runner)) {
            turn.decide(Rule.PROBE, new SupervisionEvent.ProbeExcused(
                    guest.name(), runner.node(), runner.epoch(), alive.sign(), StoredText.masked(alive.detail())));
        }
    }

    private static void onCards(Turn turn, GuestState guest, Runner runner, GuestReport.CardsChecked cards) {
        if (guest.phase() instanceof GuestPhase.Running running && running.runner().equals(runner)) {
            turn.decide(Rule.OWN_REPORT, new SupervisionEvent.CardsChanged(
                    guest.name(), runner.node(), cards.connected(), StoredText.masked(cards.detail())));
        }
    }

    private static void onHealth(Turn turn, GuestState guest, Runner runner, GuestReport.GuestHealth health) {
        boolean current = guest.phase() instanceof GuestPhase.Running running && running.runner().equals(runner);
        if (!current) {
            return;
        }
        if (!health.answering()) {
            turn.decide(Rule.PROBE, new GuestEvent.GuestUnanswering(
                    guest.name(), runner.node(), runner.epoch(), health.detail()));
            if (guest.requested() != RequestedState.IGNORED && guest.supervised().maintenance() == null
                    && turn.state().plans().disarming() == null) {
                turn.decide(
                        Rule.RESTART_POLICY,
                        Reason.of("probe-failed", "it does not answer: %s", health.detail()),
                        text -> GuestEvent.StopGuest.of(guest.name(), runner, true, text));
            }
            return;
        }
        turn.decide(Rule.PROBE, new GuestEvent.GuestAnswering(guest.name(), runner.node(), runner.epoch()));
        if (guest.outage() != null && !ranOn(guest, turn.state().node(runner.node()))) {
            turn.decide(Rule.PROBE, receipt(turn, guest, runner));
        }
    }

    /** Services that resume may report an answer before their first heartbeat, which then cancels the outage. */
    private static boolean ranOn(GuestState guest, NodeState node) {
        return node.guard() != null
                && node.liveness() == Liveness.SUSPECT
                && guest.phase() instanceof GuestPhase.Running running
                && running.answering();
    }

    /**
     * The first start of a guest was lost before it was read, and its node holds no volume of it: then it has never run.
     * Not so if anything was ever confirmed, replicated or promoted; then its volume is damaged.
     */
    private static void onStartFailed(Turn turn, GuestState guest, GuestReport.StartFailed failed) {
        LastWriter writer = guest.lastWriter();
        boolean neverRan = failed.noVolume()
                && guest.runners().isEmpty()
                && writer != null
                && !writer.confirmed()
                && writer.node().equals(failed.node())
                && failed.epoch() > writer.epoch()
                && guest.replicas().isEmpty()
                && guest.promotedFrom() == null;
        if (neverRan) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.NeverStarted(guest.name(), failed.node(), failed.reason()));
        } else if (failed.damage() != null) {
            DamageRules.onRefusal(turn, guest, failed);
        }
    }

    /**
     * The disk of its last writer has gone back, and a copy elsewhere is newer than the volume there. That volume becomes
     * a branch; until it has, nothing is promoted, so that whatever was written to it is listed.
     */
    private static void onOlderVolume(Turn turn, GuestState guest, GuestReport.StartFailed failed) {
        boolean isOfWriter = guest.runners().isEmpty()
                && guest.hasNewestVolumeOn(failed.node())
                && turn.state().node(failed.node()).isActing(failed.incarnation());
        if (isOfWriter) {
            turn.decide(Rule.R11_PROMOTION, new GuestEvent.SetAside(
                    guest.name(), failed.epoch(), failed.node(), failed.incarnation(), null));
        }
    }

    /** It counts as running as before; nothing more is decided until it is over, or a person has looked at it. */
    private static void onStopFailed(Turn turn, GuestState guest, Runner runner, GuestReport.StopFailed failed) {
        if (guest.phase() instanceof GuestPhase.Stopping stopping && stopping.runner().equals(runner)) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("stop-failed", "it does not end on %s: %s", runner.node(), failed.reason()),
                    text -> new GuestEvent.GuestErrored(guest.name(), text, runner));
        }
    }

    /** A move has arrived once the guest runs: were it still under way then, the guest would be moved on at once. */
    private static void endMove(Turn turn, GuestState guest, Runner runner) {
        if (guest.move() != null) {
            String to = guest.move().to();
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("started-on", "started on %s", runner.node()),
                    text -> new GuestEvent.MoveEnded(guest.name(), to == null || to.equals(runner.node()), text));
        }
    }

    private static GuestEvent.GuestRecovered receipt(Turn turn, GuestState guest, Runner runner) {
        Outage outage = guest.outage();
        Duration lasted = outage.since().elapsed(turn.state());
        boolean isLive = turn.state().hasRules(RulesVersion.V4)
                && guest.awaitsProbeAfterMigration()
                && lasted.compareTo(PROBE_AFTER_MIGRATION) <= 0;
        return new GuestEvent.GuestRecovered(
                guest.name(), runner.node(), runner.epoch(), lasted,
                outage.suspected(), outage.fenced(), outage.promoted(), outage.started(), outage.fence(),
                outage.dataLoss(), outage.snapshot(), isLive);
    }
}
