package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.node.Timing;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagesTest {

    private static final String GUEST = "<tr id=\"row-guest-([^\"]+)\"";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @Test
    void aWellClusterSaysSoAndNamesEveryGuestAndNode() {
        String page = new Site(SampleReadings.well()).page("/");

        assertThat(Site.text(page)).contains("All is well. 3 nodes are live, 4 guests answer.", "billing answers a");
        assertThat(Site.all(GUEST, page)).isEqualTo(SampleReadings.GUESTS);
        assertThat(Site.all("data-node=\"([^\"]+)\"", page)).containsExactly("a", "b", "c");
        assertThat(page).doesNotContain("data-old", "data-need");
    }

    @Test
    void aClusterOfMachinesWithoutAccessControlSaysThatItIsOpen() {
        Addresses machines = new Addresses(Map.of("a", "10.0.0.1", "b", "10.0.0.2", "c", "10.0.0.3"));
        ClusterConfig local = SampleReadings.CONFIG;
        ClusterConfig open = new ClusterConfig(
                local.name(),
                local.clusterId(),
                machines,
                local.voters(),
                local.profile(),
                Optional.empty(),
                Optional.empty());

        assertThat(Site.text(new Site(SampleReadings.well(), open).page("/")))
                .contains("open to everyone who reaches port 19092", "holdfast security enable");
        assertThat(new Site(SampleReadings.well(), open.secured(true)).page("/"))
                .doesNotContain("open to everyone");
        assertThat(new Site(SampleReadings.well(), local).page("/")).doesNotContain("open to everyone");
    }

    @Test
    void theSentenceNamesTheWorstAndThatNoOtherNodeMayFail() {
        assertThat(Site.text(new Site(SampleReadings.guestWaits()).page("/")))
                .contains("Guest billing is down and waits, and no other node may fail. 3 of 4 guests answer.");
        assertThat(Site.text(new Site(SampleReadings.nodeLost()).page("/")))
                .contains("Node a is fenced, and no other node may fail. 4 of 4 guests answer. 2 of 3 nodes are live.");
    }

    @Test
    void aGuestOnASilentNodeIsNotSaidToAnswer() {
        assertThat(Site.text(new Site(SampleReadings.nodeSilent()).page("/")))
                .contains("billing not heard of a")
                .doesNotContain("billing answers a ");
    }

    @Test
    void aTroubleHasItsTimeItsAdviceAndButtonsForThoseWhoMayAct() {
        Site site = new Site(SampleReadings.guestWaits());

        assertThat(site.page("/")).contains("maxDataLoss 1 s;", "holdfast why billing</code>", "href=\"/act?");
        assertThat(Site.text(site.page("/"))).containsPattern("Node a is fenced .* since [\\d:]+ \\S+ , for 3[67] s");
        assertThat(site.as(Role.LOOK).everything()).noneMatch(answer -> answer.contains("href=\"/act"));
    }

    @Test
    void aTroubleSaysWhoIsOnIt() {
        Reading waits = SampleReadings.guestWaits();
        Claim claim = new Claim(Subject.node("a"), "dayshift", "new power supply", waits.at(), Duration.ZERO, null);
        Site site = new Site(SampleReadings.with(waits, Attention.NONE.withClaims(List.of(claim))));

        assertThat(Site.text(site.page("/")))
                .containsPattern("Node a is fenced .* dayshift is on it since .*: new power supply");
        assertThat(site.page("/guest", "name", "billing")).doesNotContain("dayshift");
    }

    @Test
    void alertsAreOffOnSilencedOrFailing() {
        Reading well = SampleReadings.well();
        Attention on = Attention.NONE.withSettle(Attention.DEFAULT_SETTLE);
        Attention silenced =
                on.withSilence(new AlertSilence("dayshift", "", well.at(), Duration.ofHours(1), Duration.ZERO));
        Attention failing =
                silenced.withLastResult(new AlertResult("1", null, "test", "b", false, "refused", null, null));
        Attention half = on.withLastResult(new AlertResult("2", null, "test", "b", true, "webhook failed", null, null));

        assertThat(Stream.of(Attention.NONE, on, silenced, failing, half)
                        .map(attention -> new Site(SampleReadings.with(well, attention)).page("/"))
                        .flatMap(page -> Site.all("data-alerts=\"(\\w+)\"", page).stream()))
                .containsExactly("off", "on", "silenced", "failing", "failing");
    }

    @Test
    void eachKindOfOldDataEndsAllIsWellOnEveryPage() {
        Reading well = SampleReadings.well();
        Map<String, Reading> old = Map.of(
                "log",
                SampleReadings.aged(well, Duration.ofSeconds(5), Duration.ZERO),
                "decisions",
                SampleReadings.aged(well, Duration.ZERO, Timing.DEFAULT.lease()),
                "problem",
                new Reading(well.at(), well.overview(), well.events(), "No broker answers."),
                "unread",
                new Reading(well.at(), null, List.of(), ""));

        old.forEach((kind, reading) -> {
            Site site = new Site(reading);
            assertThat(site.page("/")).contains("data-old=\"" + kind + "\"", "<title>Not known");
            assertThat(site.everything())
                    .allSatisfy(answer -> assertThat(answer)
                            .doesNotContain("All is well", "class=\"i ok\"", ">answers<", "href=\"/act"));
        });
    }

    @Test
    void aLogThatPausesIsNotWellEvenBeforeItIsOld() {
        String page =
                new Site(SampleReadings.aged(SampleReadings.well(), Duration.ofSeconds(3), Duration.ZERO)).page("/");

        assertThat(page).contains("No heartbeat for 3 s").doesNotContain("All is well", "data-old");
    }

    @Test
    void anOldPageKeepsWhatNeededAPersonAndSpeaksOfThePast() {
        Reading old = SampleReadings.aged(SampleReadings.guestWaits(), Duration.ofMinutes(2), Duration.ZERO);

        assertThat(Site.text(new Site(old).page("/")))
                .contains("Guest billing is down and waits", "mail answered", "b was live", "Last heartbeat 2 min ago");
    }

    @Test
    void thePastHasNoStreamAndNoButtonsAndItsLinksKeepTheMoment() {
        String page = new Site(SampleReadings.well()).page("/", "at", "2026-01-01T03:12:15Z");

        assertThat(page)
                .contains("As of " + Times.time(Instant.parse("2026-01-01T03:12:15Z")) + ": Guest billing is down")
                .contains("id=\"back-to-now\" href=\"/\"", "/guest?name=mail&amp;at=2026-01-01T03%3A12%3A15Z")
                .doesNotContain("data-stream", "href=\"/act");
    }

    @Test
    void markupInAnErrorOrASearchIsText() {
        Site site = new Site(failing(MARKUP));

        assertThat(site.everything()).noneMatch(answer -> answer.contains("<img"));
        assertThat(site.page("/")).contains("&lt;img src=x");
        assertThat(site.page("/guests", "q", "\">" + MARKUP)).doesNotContain("\">" + MARKUP);
        assertThat(site.page("/guest", "name", MARKUP)).doesNotContain("<h1>Guest <img");
    }

    @Test
    void noSecretIsShownEvenIfAnErrorRepeatsIt() {
        Site site = new Site(failing("bad licence " + SampleReadings.SECRET + ", password=unlisted"));

        assertThat(site.everything())
                .noneMatch(answer -> answer.contains(SampleReadings.SECRET) || answer.contains("unlisted"));
        assertThat(site.page("/guest", "name", "billing")).contains("LICENCE", "bad licence (masked)");
        assertThat(site.page("/events", "q", "bad licence")).contains("id=\"event-999\"");
        assertThat(site.page("/events", "q", "licence marked")).doesNotContain("id=\"event-999\"");
    }

    @Test
    void of500GuestsAPageHolds50AndTheSameTroubleIsOneEntry() {
        Site site = new Site(SampleReadings.with500Guests(SampleReadings.guestWaits()));
        String first = site.page("/");

        assertThat(Site.all(GUEST, first)).hasSize(50);
        assertThat(Site.text(first)).contains("500 guests are down and wait, and no other", "All 500 guests");
        assertThat(Site.all("data-need=\"(\\w+)\"", first)).containsExactly("guest", "node");
        assertThat(Site.all(GUEST, site.page("/guests", "page", "10")))
                .startsWith("guest-451")
                .endsWith("guest-500");
        assertThat(Site.all(GUEST, site.page("/guests", "page", "99"))).endsWith("guest-500");
    }

    @Test
    void guestsAreFoundByNameNodeAndState() {
        Site site = new Site(SampleReadings.guestWaits());

        assertThat(Site.all(GUEST, site.page("/guests", "q", "SHOP"))).containsExactly("shop-db");
        assertThat(Site.all(GUEST, site.page("/guests", "show", "Trouble"))).containsExactly("billing");
        assertThat(Site.all("data-on=\"(\\w+)\"", site.page("/guests", "q", "b")))
                .containsOnly("b");
        assertThat(site.page("/guests", "q", "a")).contains("No guest fits");
    }

    @Test
    void aBadParameterIsRefusedWithItsRemedyAndAnUnknownNameIsNotFound() {
        Site site = new Site(SampleReadings.well());

        assertThatThrownBy(() -> site.get("/guests", "page", "0")).hasMessageContaining("page=0");
        assertThatThrownBy(() -> site.get("/guests", "show", "x")).hasMessageContaining("Use all, trouble");
        assertThatThrownBy(() -> site.get("/guest")).hasMessageContaining("/guest?name=NAME");
        assertThatThrownBy(() -> site.stream("of", "/act")).hasMessageContaining("of=/act");
        assertThat(site.get("/node", "name", "x").code()).isEqualTo(404);
    }

    @Test
    void noPageUsesAnIdTwice() {
        assertThat(new Site(SampleReadings.guestWaits()).everything())
                .allSatisfy(answer ->
                        assertThat(Site.all("\\sid=\"([^\"]+)\"", answer)).doesNotHaveDuplicates());
    }

    /** Billing waits, and its program has printed that. */
    private static Reading failing(String error) {
        Reading waits = SampleReadings.guestWaits();
        Overview was = waits.overview();
        Cause cause =
                ((Occurrence.Decided) waits.events().getFirst()).decision().cause();
        Decision said = new Decision(999, cause, new GuestEvent.GuestUnanswering("billing", "a", 1, error));
        return new Reading(
                waits.at(),
                new Overview(
                        was.state(),
                        was.beats(),
                        Duration.ZERO,
                        Duration.ZERO,
                        Map.of(),
                        Map.of("billing", new HealthFacts.Failure("a", error, true)),
                        List.of()),
                List.of(new Occurrence.Decided(waits.at(), 999, said)),
                "");
    }
}
