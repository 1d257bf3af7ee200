package dev.holdfast.console.history;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.view.timeline.Axis;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/**
 * A timeline as it is drawn. Its texts are masked.
 *
 * @param from null if no span of time is known, and so is {@code to}
 * @param leftOut says which lanes are not drawn; empty if all are
 * @param note says why there is nothing to draw, or how old it is; empty if it is current
 * @param newest when the newest decision was made; null if that is not known
 */
public record Timeline(
        Scope scope, Instant from, Instant to, List<Lanes.Lane> lanes, String leftOut, String note, Instant newest) {

    public Timeline {
        lanes = List.copyOf(lanes);
    }

    /** In the zone of the console's host. */
    public Axis axis() {
        return new Axis(from, to, ZoneId.systemDefault());
    }

    /** Whether asking again in a moment will give more. */
    public boolean isReading() {
        return note.startsWith(Aside.READING);
    }

    /** Nothing to draw, for that reason. */
    public static Timeline none(Scope scope, String note) {
        return new Timeline(scope, null, null, List.of(), "", note, null);
    }
}
