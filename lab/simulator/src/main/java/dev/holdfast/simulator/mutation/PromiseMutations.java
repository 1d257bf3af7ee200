package dev.holdfast.simulator.mutation;

import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** What the decision maker reads of the promises, each time wrong in one way (rules V5 and V7). */
final class PromiseMutations {
    private PromiseMutations() {}

    static Parts ignored() {
        return readingTheGuard(
                heard -> new HeardGuard(false, heard.unheard(), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts cutWhileHeard() {
        return readingTheGuard(heard -> new HeardGuard(
                heard.promised(), Duration.ofHours(1), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts restartNotAwaited() {
        return readingTheGuard(heard -> new HeardGuard(
                heard.promised(), heard.unheard(), ServicesState.RUNNING, heard.incarnation(), heard.clock()));
    }

    static Parts lossHidden() {
        return readingTheGuard(
                heard -> new HeardGuard(heard.promised(), heard.unheard(), heard.services(), null, null));
    }

    static Parts servingHidden() {
        return reading(heard -> heard.withGuests(heard.serving() == null ? null : ServingRuns.NONE, heard.silent()));
    }

    static Parts deadServes() {
        List<Long> anyRun = LongStream.range(0, 100).boxed().toList();
        return reading(heard -> heard.withGuests(
                heard.serving() == null ? null : new ServingRuns(anyRun, Duration.ZERO), heard.silent()));
    }

    static Parts probesIgnored() {
        return reading(heard -> heard.withGuests(heard.serving(), List.of()));
    }

    /** Without the word of the guards, a node is given up by time as in release 0.4, if its guests can start elsewhere. */
    static Parts endedByTime() {
        return reading(heard -> heard.withGuests(null, List.of()));
    }

    /** What is said of the guests is read rightly. */
    private static Parts readingTheGuard(UnaryOperator<HeardGuard> misread) {
        return reading(heard -> misread.apply(heard).withGuests(heard.serving(), heard.silent()));
    }

    /** The decision maker misreads what each guard says of the others. */
    private static Parts reading(UnaryOperator<HeardGuard> misread) {
        return DecisionMutations.reading((_, beat, _) -> {
            GuardReport report = beat.guard();
            if (report == null) {
                return beat;
            }
            Map<String, HeardGuard> heard = new HashMap<>(report.heard());
            heard.replaceAll((_, each) -> misread.apply(each));
            return beat.with(
                    new GuardReport(heard, report.covered(), report.paths(), report.contact(), report.crashes()));
        });
    }
}
