package dev.holdfast.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Kind;
import dev.holdfast.audit.timeline.Lanes.Lane;
import dev.holdfast.audit.timeline.Lanes.Span;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Templates;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static final Instant FROM = Instant.parse("2026-01-01T00:00:00Z");
    private static final int DAY = 86_400;
    private static final Scope ALL = new Scope("/", null, Range.DAY, null);

    @Test
    void ofManyChangedLanesTheNewestThirtyAreDrawnAndTheRestIsCounted() {
        List<Lane> lanes = IntStream.range(0, 500)
                .mapToObj(i -> i < 40
                        ? guest("g" + i, span(0, 1 + i, Kind.WELL), span(1 + i, DAY, Kind.DOWN))
                        : guest("g" + i, span(0, DAY, Kind.WELL)))
                .toList();

        Timeline timeline = timeline(lanes);

        assertThat(timeline.lanes())
                .extracting(Lane::name)
                .hasSize(30)
                .contains("g10", "g39")
                .doesNotContain("g9");
        assertThat(timeline.leftOut())
                .isEqualTo("10 lanes with an earlier change are left out. 460 lanes without a change are left out.");
    }

    @Test
    void anOutageOfSecondsAndAStateThatJustBeganAreVisibleInADay() {
        Timeline timeline = timeline(List.of(guest(
                "db",
                span(0, 9_000, Kind.WELL),
                span(9_000, 9_005, Kind.UNCERTAIN),
                span(9_005, 9_010, Kind.DOWN),
                span(9_010, DAY, Kind.WELL),
                span(DAY, DAY, Kind.DOWN))));

        List<Bars.Bar> bars = Bars.of(timeline, timeline.lanes().getFirst());

        assertThat(bars).extracting(Bars.Bar::look).containsExactly("is-well", "is-down", "is-well", "is-down");
        assertThat(bars.get(1).width()).isEqualTo("0.90%");
        assertThat(bars.getLast()).extracting(Bars.Bar::x, Bars.Bar::width).containsExactly("99.10%", "0.90%");
    }

    @Test
    void aGuestThatFlapsAllDayIsDrawnWithFewBars() {
        Span[] spans = IntStream.range(0, 1_000)
                .mapToObj(i -> span(i * 86, i * 86 + 86, i % 2 == 0 ? Kind.WELL : Kind.DOWN))
                .toArray(Span[]::new);

        assertThat(timeline(List.of(guest("db", spans))).lanes().getFirst().spans())
                .hasSizeLessThan(125);
    }

    @Test
    void anErrorInALaneIsTextAndMasked() {
        Span error = new Span(FROM.plusSeconds(60), FROM.plusSeconds(DAY), Kind.DOWN, "\"><img> PGPASSWORD=marked");
        Timeline timeline = timeline(List.of(guest("db", span(0, 60, Kind.WELL), error)));

        assertThat(Templates.render("history/timeline.jte", Map.of("timeline", timeline)))
                .contains("&lt;img&gt; PGPASSWORD=(masked)", "aria-label=\"db: on a from ")
                .doesNotContain("<img", "marked", "style=");
    }

    @Test
    void theSliderIsAFormWhoseValueIsUnderstoodAsAMoment() {
        Scope page = new Scope("/guest", "db", Range.DAY, null);
        Timeline timeline = new Timeline(page, FROM, FROM.plusSeconds(DAY), List.of(), "", "", FROM.plusMillis(1_500));
        String last = String.valueOf(timeline.to().getEpochSecond());

        assertThat(Templates.render("history/slider.jte", Map.of("timeline", timeline)))
                .contains("action=\"/guest#moment\"", "name=\"name\" value=\"db\"", "name=\"range\" value=\"1d\"")
                .contains("max=\"" + last + "\"", "at=2026-01-01T00%3A00%3A01.500Z#earlier");
        assertThat(at(last)).isEqualTo(timeline.to());
        assertThat(at("2026-01-01T01:00:00 01:00")).isEqualTo(FROM);
    }

    private static Instant at(String value) {
        return Scope.of("/", null, new Request("/", Map.of("at", value), null)).at();
    }

    private static Timeline timeline(List<Lane> lanes) {
        Lanes drawn = Bars.drawable(new Lanes(FROM, FROM.plusSeconds(DAY), lanes, List.of()));
        LaneChoice choice = LaneChoice.of(drawn, ALL);
        List<Lane> masked = choice.lanes().stream()
                .map(lane -> Bars.masked(lane, Secrets.NONE))
                .toList();
        return new Timeline(ALL, drawn.from(), drawn.to(), masked, choice.leftOut(), "", null);
    }

    private static Lane guest(String name, Span... spans) {
        return new Lane(name, true, List.of(spans));
    }

    private static Span span(int from, int to, Kind kind) {
        return new Span(FROM.plusSeconds(from), FROM.plusSeconds(to), kind, "a");
    }
}
