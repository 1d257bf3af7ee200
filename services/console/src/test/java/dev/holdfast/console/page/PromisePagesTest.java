package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.view.read.PromisedGuests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromisePagesTest {

    private static final String CONFIRM = "node is off";

    @Test
    void theGuestOfASilentNodeRunsOnPromisesAndNobodyIsAskedToConfirm() {
        Site site = new Site(SampleReadings.onPromises());

        assertThat(Site.text(site.page("/")))
                .contains(
                        "The guests of node a run on promises", "it cannot reach the log", "billing runs on promises a")
                .contains("1 guest runs on promises.")
                .doesNotContain("not heard of", "not live", CONFIRM);
        assertThat(Site.text(site.page("/node", "name", "a"))).doesNotContain(CONFIRM);
        assertThat(Site.text(new Site(SampleReadings.nodeSilent()).page("/"))).contains(CONFIRM);
    }

    @Test
    void whileTheLogStandsStillThePageSaysWhatTheGuardsSayAlsoIfItNeverReadTheLog() {
        Reading old = SampleReadings.logStandsStill();
        PromisedGuests promised = new PromisedGuests(Map.of("a", List.of("billing")), List.of("c"));
        String read =
                new Site(new Reading(old.at(), old.overview(), old.events(), "", old.secrets(), promised)).page("/");
        String unread = new Site(new Reading(old.at(), null, List.of(), "", old.secrets(), promised)).page("/");

        assertThat(List.of(read, unread))
                .allSatisfy(page -> assertThat(Site.text(page))
                        .contains(
                                "The log stands still, and guests run on promises.", "billing on a. No answer from c.")
                        .doesNotContain("Guests may have stopped"));
        assertThat(read).contains("data-state=\"old\"").doesNotContain("ran on promises", "was on promises");
        assertThat(Site.text(read)).contains("billing runs on promises a", "mail answered");
    }
}
