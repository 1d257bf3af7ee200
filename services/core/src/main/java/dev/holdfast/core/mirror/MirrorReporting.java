package dev.holdfast.core.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.mirror.MirrorFacts.Role;
import dev.holdfast.core.mirror.MirrorState.Alone;
import dev.holdfast.core.mirror.MirrorState.Link;
import dev.holdfast.core.mirror.Mirroring.Step;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What one decision of {@link Mirroring} knows, and the steps that report a mirror or wait for the log to show a report. */
@NullMarked
abstract class MirrorReporting {
    private static final Duration REPORT_AGAIN = Duration.ofSeconds(10);

    final MirrorDuty duty;
    final MirrorFacts facts;
    final GuestState guest;
    final Duration now;

    MirrorReporting(MirrorDuty duty, MirrorFacts facts, Duration now) {
        this.duty = duty;
        this.facts = facts;
        this.guest = facts.guest();
        this.now = now;
    }

    final Step reportFailure(Link link, String reason) {
        return reportLost(duty.afterFailure(link, now), reason)
                .and(new MirrorAction.GiveUpMigration(link.node(), reason));
    }

    /** The log cannot count on a mirror that was never in sync, so no write waits for it. */
    static Step endUnbound(Step end) {
        return end.in(new Alone()).and(new MirrorAction.Release());
    }

    /** Reports that no mirror is wanted, unless the last report says so. */
    final Step reportOff() {
        if (duty.hasReportedEnd() && duty.lastReport().reason() == null) {
            return stay();
        }
        Mirror off = new Mirror(duty.run().epoch(), duty.nextGeneration(now), Mirror.Stage.OFF, null, null, null, 0);
        return report(duty, off, now);
    }

    /** Reports that the mirror is missing for that reason, unless the last report says so. */
    final Step reportLost(MirrorDuty from, String reason) {
        Mirror last = from.lastReport();
        if (from.hasReportedEnd() && reason.equals(last.reason())) {
            return step(from);
        }
        String lostNode = last != null && last.takesWrites() ? last.node() : null;
        Mirror lost =
                new Mirror(from.run().epoch(), from.nextGeneration(now), Mirror.Stage.LOST, lostNode, null, reason, 0);
        return report(from, lost, now);
    }

    final Step reportAgain() {
        Step again = report(duty, duty.lastReport(), now);
        return duty.state().awaitsLog() ? ifSound(again) : again;
    }

    final Step ifSound(Step step) {
        if (isDamaged()) {
            return stayDamaged();
        }
        return facts.volume() == MirrorFacts.Volume.SOUND ? step : stay().and(new MirrorAction.CheckVolume());
    }

    /** Gives a live migration up: it would wait as long as the damage lasts, perhaps with its machine paused. */
    final Step stayDamaged() {
        return facts.handover().role() == Role.NONE
                ? stay()
                : stay().and(new MirrorAction.GiveUpMigration(
                        null, "its volume on " + duty.run().node() + " is damaged"));
    }

    final boolean isDamaged() {
        return facts.volume() == MirrorFacts.Volume.UNSOUND
                || guest.isDamagedOn(duty.run().node());
    }

    final boolean isLastWriter() {
        return guest.lastWriter().epoch() == duty.run().epoch();
    }

    final boolean isWanted() {
        return guest.spec().replication().isSynchronous()
                || guest.openMigration().isPresent();
    }

    /** Rules M2 and M11: whether the log shows the last report, or something later. */
    final boolean isRecorded() {
        return !duty.lastReport().isAfter(guest.mirror())
                && guest.mirror().epoch() == duty.run().epoch();
    }

    final boolean isReportOverdue() {
        boolean isUnrecorded = duty.lastReport() != null && duty.lastReport().isAfter(guest.mirror());
        return isUnrecorded && sinceLastReport().compareTo(REPORT_AGAIN) > 0;
    }

    final Duration sinceLastReport() {
        return now.minus(duty.lastReportAt());
    }

    final Step stay() {
        return step(duty);
    }

    static Mirror firstReport(MirrorDuty duty, Link link) {
        return new Mirror(duty.run().epoch(), link.generation(), Mirror.Stage.SYNCING, link.node(), null, null, 0);
    }

    static Step report(MirrorDuty duty, Mirror mirror, Duration now) {
        return step(duty.afterReport(mirror, now), new MirrorAction.Report(mirror));
    }

    static Step step(MirrorDuty duty, MirrorAction... actions) {
        return new Step(duty, List.of(actions));
    }
}
