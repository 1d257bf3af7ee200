package dev.holdfast.simulator.mutation;

import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** What the decision maker reads of the promises, each time wrong in one way (rules V5 and V7). */
final class PromiseMutations {
    private PromiseMutations() {}

    static Parts ignored() {
        return reading(
                heard -> new HeardGuard(false, heard.unheard(), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts cutWhileHeard() {
        return reading(heard -> new HeardGuard(
                heard.promised(), Duration.ofHours(1), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts restartNotAwaited() {
        return reading(heard -> new HeardGuard(
                heard.promised(), heard.unheard(), ServicesState.RUNNING, heard.incarnation(), heard.clock()));
    }

    static Parts lossHidden() {
        return reading(heard -> new HeardGuard(heard.promised(), heard.unheard(), heard.services(), null, null));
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
            return beat.with(new GuardReport(heard, report.covered(), report.paths(), report.contact()));
        });
    }
}
