package dev.holdfast.core.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.node.Runner;
import java.time.Duration;
import java.util.Map;

/**
 * All that a node remembers of the mirror of one run.
 *
 * @param source of the live migration that started the run; null if it booted
 * @param wasListed whether the log has shown the run
 * @param lastReport null before the first
 * @param lastReportAt when it was filed or last repeated, by the node's witness clock
 */
public record MirrorDuty(
        Runner run,
        Runner source,
        MirrorState state,
        boolean wasListed,
        Mirror lastReport,
        Duration lastReportAt,
        MirrorTargets targets) {

    public static MirrorDuty of(Runner run, Runner source) {
        return new MirrorDuty(
                run, source, new MirrorState.Starting(), false, null, null, new MirrorTargets(run.node(), Map.of()));
    }

    /** The generation whose writes go to that node; 0 if there is none, or its end is reported. */
    public long generationTo(String node) {
        MirrorState.Link link = state.openLink().orElse(null);
        return link != null && link.node().equals(node) ? link.generation() : 0;
    }

    /** Whether the last report says that there is no mirror. */
    boolean hasReportedEnd() {
        return lastReport != null && !lastReport.takesWrites();
    }

    /** The witness clock keeps a new generation above those of an earlier process. */
    long nextGeneration(Duration now) {
        return Math.max(now.toMillis(), lastReport == null ? 1 : lastReport.generation() + 1);
    }

    MirrorDuty in(MirrorState next) {
        return new MirrorDuty(run, source, next, wasListed, lastReport, lastReportAt, targets);
    }

    MirrorDuty listed() {
        return new MirrorDuty(run, source, state, true, lastReport, lastReportAt, targets);
    }

    MirrorDuty afterReport(Mirror mirror, Duration now) {
        return new MirrorDuty(run, source, state, wasListed, mirror, now, targets);
    }

    MirrorDuty afterFailure(MirrorState.Link link, Duration now) {
        return new MirrorDuty(run, source, state, wasListed, lastReport, lastReportAt, targets.afterFailure(link, now));
    }
}
