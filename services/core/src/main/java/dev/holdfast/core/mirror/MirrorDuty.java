package dev.holdfast.core.mirror;

import dev.holdfast.core.node.Runner;
import java.time.Duration;
import java.util.Map;

/**
 * All that a node remembers of the mirror of one run.
 *
 * @param source of the live migration that started the run; null if it booted
 * @param wasListed whether the log has shown the run
 * @param said the last report; null before the first
 * @param saidAt when that was last filed, by the node's witness clock
 */
public record MirrorDuty(
        Runner run,
        Runner source,
        MirrorState state,
        boolean wasListed,
        Mirror said,
        Duration saidAt,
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

    /** The witness clock keeps it above those of an earlier process. */
    long nextGeneration(Duration now) {
        return Math.max(now.toMillis(), said == null ? 1 : said.generation() + 1);
    }

    MirrorDuty in(MirrorState next) {
        return new MirrorDuty(run, source, next, wasListed, said, saidAt, targets);
    }

    MirrorDuty listed() {
        return new MirrorDuty(run, source, state, true, said, saidAt, targets);
    }

    MirrorDuty saying(Mirror mirror, Duration now) {
        return new MirrorDuty(run, source, state, wasListed, mirror, now, targets);
    }

    MirrorDuty afterFailure(MirrorState.Link link, Duration now) {
        return new MirrorDuty(run, source, state, wasListed, said, saidAt, targets.afterFailure(link, now));
    }
}
