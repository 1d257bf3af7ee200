package dev.holdfast.console.page;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The parts of a page at one moment.
 *
 * @param at the console's wall clock
 * @param logAge since the newest heartbeat; null if that is not known
 */
public record Screen(Instant at, List<Part> parts, Duration logAge) {

    public Screen {
        parts = List.copyOf(parts);
    }

    /** The markup of the part with that id. */
    public String html(String id) {
        return parts.stream()
                .filter(part -> part.id().equals(id))
                .findFirst()
                .orElseThrow()
                .html();
    }
}
