package dev.holdfast.operations.drill;

import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** How long an outage is likely to be: as long as the last one of its kind, where the newest events tell of one. */
public final class Expected {

    private static final long EVENTS = 2_000;

    private Expected() {}

    public static String ofMove(ClusterAccess access, String guest) {
        return last(access, guest, recovered -> recovered.fence() == null && recovered.promoted() != null)
                .map(outage -> "of about " + Span.of(outage) + " (as last time)")
                .orElse("of a few seconds");
    }

    /** @param fenced T: before that nothing can be recovered */
    public static String ofPull(ClusterAccess access, String guest, Duration fenced) {
        return last(access, guest, recovered -> recovered.fence() != null)
                .map(outage -> "about " + Span.of(outage) + " (as last time)")
                .orElse("a few seconds more than " + Span.of(fenced));
    }

    private static Optional<Duration> last(ClusterAccess access, String guest, Predicate<GuestRecovered> kind) {
        Duration[] newest = {null};
        try (Timeline timeline = Timeline.fromLast(access, EVENTS)) {
            for (Occurrence occurrence : timeline.readToEnd()) {
                if (occurrence instanceof Occurrence.Decided decided
                        && decided.decision().event() instanceof GuestRecovered recovered
                        && recovered.guest().equals(guest) && kind.test(recovered)) {
                    newest[0] = recovered.outage();
                }
            }
        }
        return Optional.ofNullable(newest[0]);
    }
}
