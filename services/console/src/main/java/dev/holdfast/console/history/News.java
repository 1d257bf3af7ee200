package dev.holdfast.console.history;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.view.read.Occurrence;
import java.util.Optional;

/** Tells the decisions that people look for from routine ones, such as an order to replicate. */
public final class News {

    private News() {}

    public static boolean is(Occurrence event) {
        return !(event instanceof Occurrence.Decided decided) || is(decided.decision());
    }

    static boolean is(Decision decision) {
        return Lanes.isNews(decision.event()) && !(decision.event() instanceof NodeEvent.NodeChecked);
    }

    static Optional<Occurrence.Decided> newest(Reading reading) {
        return reading.events().stream()
                .filter(event -> event instanceof Occurrence.Decided && is(event))
                .map(Occurrence.Decided.class::cast)
                .findFirst();
    }

    /** 0 if the reading holds none. */
    static long newestNumber(Reading reading) {
        return newest(reading).map(decided -> decided.decision().sequence()).orElse(0L);
    }
}
