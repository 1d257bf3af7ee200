package dev.holdfast.console.sites;

import dev.holdfast.console.http.Feed;
import dev.holdfast.console.http.Templates;
import io.micronaut.http.sse.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The updates of one page of all sites: once a second the parts that changed, then a tick. */
final class SitesFeed implements Feed {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final List<String> PARTS = List.of("sites/verdict.jte", "sites/table.jte");

    private final Supplier<AllSites> sites;
    private final LongSupplier nanos;
    private final Map<String, String> sent = new HashMap<>();
    private long tickedAt;

    SitesFeed(Supplier<AllSites> sites, LongSupplier nanos) {
        this.sites = sites;
        this.nanos = nanos;
    }

    @Override
    public List<Event<String>> next() {
        long now = nanos.getAsLong();
        if (!sent.isEmpty() && now - tickedAt < TICK.toNanos()) {
            return List.of();
        }
        tickedAt = now;
        Map<String, Object> model = Map.of("sites", sites.get());
        List<Event<String>> events = new ArrayList<>();
        for (String part : PARTS) {
            String html = Templates.render(part, model).strip();
            if (!html.equals(sent.put(part, html))) {
                events.add(Feed.event("changed", html));
            }
        }
        events.add(Feed.event("tick", "-"));
        return events;
    }
}
