package dev.holdfast.audit.whatif;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** When a witness would have released a silent node under another timing, whose promises last another time (rule V2). */
final class SupposedPromises {

    /** A witness's clock at its first heartbeat after the promises to a node were ended. */
    private record Refusal(Incarnation witness, Duration at) {}

    /** By witness and node. */
    private final Map<List<String>, Refusal> refusals = new HashMap<>();

    /**
     * What the heartbeat would have said of its guard. It is the same if promises last as long.
     *
     * @param recorded the state before it
     */
    GuardReport of(Heartbeat beat, ClusterState recorded, Timing supposed) {
        GuardReport report = beat.guard();
        Duration lasts = PromiseTimes.of(supposed).duration();
        int longer =
                lasts.compareTo(PromiseTimes.of(recorded.settings().timing()).duration());
        if (report == null || longer == 0) {
            return report;
        }
        Map<String, HeardGuard> heard = new HashMap<>(report.heard());
        heard.replaceAll((node, guard) -> {
            Duration since = Collections.max(List.of(guard.unheard(), refusedFor(beat, recorded.node(node))));
            boolean holds = since.compareTo(lasts) < 0;
            boolean promised = longer < 0 ? guard.promised() && holds : guard.promised() || holds && since.isPositive();
            return new HeardGuard(promised, guard.unheard(), guard.services(), guard.incarnation(), guard.clock())
                    .withGuests(guard.serving(), guard.silent());
        });
        return new GuardReport(heard, report.covered(), report.paths(), report.contact(), report.crashes());
    }

    private Duration refusedFor(Heartbeat witness, NodeState node) {
        List<String> key = List.of(witness.node(), node.name());
        if (!node.promisesEnded()) {
            refusals.remove(key);
            return Duration.ZERO;
        }
        Refusal first = refusals.merge(
                key,
                new Refusal(witness.incarnation(), witness.sentAt()),
                (known, next) -> known.witness().equals(next.witness()) ? known : next);
        return witness.sentAt().minus(first.at());
    }
}
