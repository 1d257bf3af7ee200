package dev.holdfast.console.history;

import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.List;

/**
 * The cluster at a moment of the past.
 *
 * @param overview what {@code status --at} shows; its texts are not masked
 * @param entry number of the last journal entry up to the moment
 * @param events the newest decisions and commands up to the moment, newest first, without routine ones
 * @param earlier when the decision before the moment was made; null for none
 * @param later when the decision after the moment was made; null for none
 */
public record Moment(
        Instant at, Overview overview, long entry, List<Occurrence> events, Instant earlier, Instant later) {

    public Moment {
        events = List.copyOf(events);
    }
}
