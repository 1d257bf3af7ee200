package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.http.Feed;
import io.micronaut.http.sse.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpdatesTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Screen screen;
    private final Updates updates = new Updates(() -> screen);

    @Test
    void aNewStreamSendsEveryPartAndThenOnlyATickEachSecond() {
        assertThat(at(0, row("x", "up", 1))).containsExactly("list", "tick");
        assertThat(at(250, row("x", "up", 1))).isEmpty();
        assertThat(at(1_000, row("x", "up", 1))).containsExactly("tick");
    }

    @Test
    void aChangedRowIsSentAloneAndAtOnce() {
        at(0, row("x", "up", 1), row("y", "up", 1));

        assertThat(at(250, row("x", "up", 2), row("y", "down", 2))).containsExactly("y", "tick");
    }

    @Test
    void agesAreSentEveryTenSeconds() {
        at(0, row("x", "up", 1), row("y", "up", 1));

        assertThat(at(9_000, row("x", "up", 9), row("y", "up", 1))).containsExactly("tick");
        assertThat(at(10_000, row("x", "up", 9), row("y", "up", 1))).containsExactly("x", "tick");
    }

    @Test
    void theWholeListIsSentWhenRowsComeGoOrChangePlaces() {
        at(0, row("x", "up", 1), row("y", "up", 1));

        assertThat(at(250, row("y", "up", 1), row("x", "up", 1))).containsExactly("list", "tick");
        assertThat(at(500, row("y", "up", 1))).containsExactly("list", "tick");
    }

    @Test
    void ticksGoOnWhenTheClockIsSetBack() {
        at(60_000, row("x", "up", 1));

        assertThat(at(0, row("x", "up", 1))).containsExactly("tick");
    }

    @Test
    void aStreamOfThePagesSendsTheLossOfANodeButNotThatTimePasses() {
        Site site = new Site(SampleReadings.well());
        Feed feed = site.stream();
        String page = site.page("/");
        assertThat(names(feed.next()))
                .contains("verdict", "needs", "guest-list", "node-list", "event-list")
                .allMatch(id -> id.equals("tick") || page.contains("id=\"" + id + "\""));

        site.becomes(SampleReadings.aged(SampleReadings.well(), Duration.ofSeconds(1), Duration.ZERO));
        assertThat(names(feed.next())).containsExactly("tick");

        site.becomes(SampleReadings.nodeSilent());
        assertThat(names(feed.next()))
                .contains("verdict", "needs", "row-node-a")
                .doesNotContain("node-list", "row-node-b");
    }

    private List<String> at(long millis, Part... rows) {
        String html = Stream.of(rows).map(Part::html).collect(Collectors.joining("", "<ul id=\"list\">", "</ul>"));
        screen = new Screen(START.plusMillis(millis), List.of(new Part("list", html, List.of(rows))), null);
        return names(updates.next());
    }

    private static Part row(String id, String state, int age) {
        return new Part(
                id, "<li id=\"%s\">%s <span class=\"age\" data-age=\"%d\">%<d s</span></li>".formatted(id, state, age));
    }

    private static List<String> names(List<Event<String>> events) {
        return events.stream()
                .map(event -> event.getName().equals("tick")
                        ? "tick"
                        : Site.all("id=\"([^\"]+)\"", event.getData()).getFirst())
                .toList();
    }
}
