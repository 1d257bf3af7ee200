package dev.holdfast.console.page;

import dev.holdfast.console.http.Feed;
import io.micronaut.http.sse.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What one stream sends: first every part, then those that changed, ages every 10 s, and a tick each second. */
public final class Updates implements Feed {

    private static final long AGES_EVERY_SECONDS = 10;

    private final Supplier<Screen> screens;
    private Map<String, Part> sent = Map.of();
    private Instant ticked;
    private Instant agesSent;

    public Updates(Supplier<Screen> screens) {
        this.screens = screens;
    }

    @Override
    public List<Event<String>> next() {
        Screen screen = screens.get();
        Instant now = screen.at();
        boolean withAges =
                agesSent == null || Duration.between(agesSent, now).abs().toSeconds() >= AGES_EVERY_SECONDS;
        if (withAges) {
            agesSent = now;
        }
        List<Event<String>> events = new ArrayList<>();
        Map<String, Part> shown = new HashMap<>();
        screen.parts().forEach(part -> compare(part, withAges, shown, events));
        sent = shown;
        if (ticked == null || ticked.getEpochSecond() != now.getEpochSecond() || !events.isEmpty()) {
            ticked = now;
            events.add(Feed.event(
                    "tick", screen.logAge() == null ? "-" : "" + screen.logAge().toMillis()));
        }
        return events;
    }

    private void compare(Part part, boolean withAges, Map<String, Part> shown, List<Event<String>> events) {
        Part before = sent.get(part.id());
        if (before == null || part.hasNewsSince(before) || withAges && part.differsFrom(before)) {
            events.add(Feed.event("changed", part.html().strip()));
            shown.put(part.id(), part);
            part.rows().forEach(row -> shown.put(row.id(), row));
        } else {
            shown.put(part.id(), before);
            part.rows().forEach(row -> compare(row, withAges, shown, events));
        }
    }
}
