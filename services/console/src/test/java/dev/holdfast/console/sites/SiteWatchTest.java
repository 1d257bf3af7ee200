package dev.holdfast.console.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.http.Templates;
import io.micronaut.http.sse.Event;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteWatchTest {

    private static final ZonedDateTime START = ZonedDateTime.parse("2026-01-01T02:14:30Z");
    private static final String WELL = "All is well: 3 nodes are live, 2 guests answer.";

    private final List<SiteWatch> watches = new ArrayList<>();
    private final SiteWatch west = watch("West");
    private Duration time = Duration.ZERO;

    @Test
    void aSiteIsNotWellBeforeItHasAnswered() {
        assertThat(all().sentence()).isEqualTo("West is being read.");

        time = Duration.ofSeconds(40);
        assertThat(row().status()).isEqualTo("Not reached since 02:14.");
    }

    @Test
    void aSiteThatAnswersShowsItsSentenceAndItsLocalTime() {
        say(west, summary("w", SiteState.WELL, WELL, 0));

        assertThat(row().status()).isEqualTo(WELL);
        assertThat(row().localTime()).isEqualTo("Thu 11:14");
        assertThat(all().sentence()).isEqualTo("All is well at West.");
    }

    @Test
    void aFrozenProcessCountsAsNotReachedAndItsLateAnswerChangesNothing() {
        say(west, summary("w", SiteState.WELL, WELL, 0));
        time = Duration.ofSeconds(5);
        assertThat(row().state()).isEqualTo(SiteState.NOT_REACHED);

        time = Duration.ofDays(1);
        west.take(summary("w", SiteState.WELL, WELL, 0), Duration.ofSeconds(1).toNanos());
        assertThat(row().status()).isEqualTo("Not reached since 1 Jan 02:14.");
        assertThat(row().reason()).contains("does not answer");
    }

    @Test
    void aSiteThatIsNotReachedKeepsItsLastSentenceMarkedAsOld() {
        say(west, summary("w", SiteState.WELL, WELL, 0));
        time = Duration.ofMinutes(10);
        say(west, summary("w", SiteState.FAILING, "NOT WELL: No heartbeat for 10 m.", 600));
        say(west, Summary.unknown("The process has ended."));

        assertThat(row().age()).isEqualTo(time);
        assertThat(table())
                .contains("Not reached since 02:14.", "The process has ended.", "Old, last known:<br>" + WELL, "were ")
                .doesNotContain("i ok", ">answer<");
    }

    @Test
    void nothingOfAnEarlierClusterIsKeptWhenTheFileDescribesAnother() {
        say(west, summary("w", SiteState.WELL, WELL, 0));
        say(west, new Summary("clinic", "x".repeat(22), "The log does not answer.", null, null));

        assertThat(row().clusterId()).startsWith("x");
        assertThat(row().facts()).isNull();
    }

    @Test
    void whatNeedsAPersonComesFirstAndEqualNamesStayApart() {
        say(west, summary("w", SiteState.WELL, WELL, 0));
        say(watch("East"), summary("e", SiteState.WARNING, "NOT WELL: Node a is fenced.", 0));
        say(watch("North"), summary("n", SiteState.WELL, WELL, 60));
        say(watch("South"), summary("s", SiteState.FAILING, "NOT WELL: Guest db is down.", 0));
        say(watch("Copy"), summary("w", SiteState.WELL, WELL, 0));

        assertThat(all().rows()).extracting(SiteRow::label).containsExactly("South", "North", "East", "Copy", "West");
        assertThat(all().sentence())
                .isEqualTo("South and East need you. North is not reached. Copy is not set up correctly.");
        assertThat(all().rows().get(3).reason()).contains("same cluster as West");
    }

    @Test
    void anyTextPassesThePipeAndIsShownAsText() {
        Summary summary = summary("w", SiteState.FAILING, "<img src=x>\t100 %\né", 0);
        assertThat(summary.line()).doesNotContain("\n");
        assertThat(Summary.parse(summary.line())).contains(summary);
        assertThat(Summary.parse(Summary.unknown("why").line())).contains(Summary.unknown("why"));
        assertThat(Summary.parse("Terminating due to 100 % of something")).isEmpty();

        say(west, summary);
        assertThat(table()).contains("&lt;img src=x&gt;").doesNotContain("<img");
    }

    @Test
    void aStreamSendsEverythingFirstThenChangesAndATickEachSecond() {
        SitesFeed feed = new SitesFeed(this::all, () -> time.toNanos());
        assertThat(feed.next()).extracting(Event::getName).containsExactly("changed", "changed", "tick");
        assertThat(feed.next()).isEmpty();

        time = time.plusSeconds(1);
        assertThat(feed.next()).extracting(Event::getName).containsExactly("tick");

        time = time.plusSeconds(1);
        say(west, summary("w", SiteState.WELL, WELL, 0));
        assertThat(feed.next().getFirst().getData()).contains("id=\"verdict\"", "All is well at West.");
    }

    private SiteWatch watch(String label) {
        Site site = new Site(label, Path.of("/cluster.yaml"), null, null, ZoneId.of("Asia/Tokyo"), null, "");
        watches.add(new SiteWatch(watches.size() + 1, site, 0));
        return watches.getLast();
    }

    private void say(SiteWatch watch, Summary summary) {
        watch.take(summary, time.toNanos());
    }

    private static Summary summary(String id, SiteState state, String sentence, int ageSeconds) {
        return new Summary(
                "clinic",
                id.repeat(22),
                "",
                Duration.ofSeconds(ageSeconds),
                new Summary.Facts(state, sentence, "", 3, 3, 2, 2, Duration.ofSeconds(4)));
    }

    private AllSites all() {
        return AllSites.of(watches.stream()
                .map(watch -> watch.row(time.toNanos(), START.plus(time)))
                .toList());
    }

    private SiteRow row() {
        return all().rows().getFirst();
    }

    private String table() {
        return Templates.render("sites/table.jte", Map.of("sites", all()));
    }
}
