package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedWorkPagesTest {

    @Test
    void everyPageOfADisarmedClusterSaysSoAtItsTopWithTheWholeReason() {
        Site site = new Site(disarmed(SampleReadings.well(), "ticket 12: new <switch>; rack 2"));

        assertThat(Address.PATHS)
                .isNotEmpty()
                .allSatisfy(path -> assertThat(sentence(site, path))
                        .isEqualTo("DISARMED by nightshift (ticket 12: new &lt;switch&gt;; rack 2)."));
        assertThat(Site.text(site.page("/"))).contains("no guest fails over or is restarted", "holdfast arm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ticket 12: new switch (rack 2)", "step 1): cables; step 2 (later", "(on b: new card)"})
    void bracketsInTheReasonDoNotCutIt(String why) {
        Site site = new Site(disarmed(SampleReadings.well(), why));

        assertThat(sentence(site, "/")).isEqualTo("DISARMED by nightshift (" + why + ").");
    }

    @Test
    void aGuestThatIsDownDoesNotPushItAside() {
        Site site = new Site(disarmed(SampleReadings.guestWaits(), "new switch"));

        assertThat(sentence(site, "/")).startsWith("DISARMED by nightshift (new switch)");
    }

    private static String sentence(Site site, String path) {
        String page = site.page(path, "name", path.equals("/node") ? "a" : "billing");
        return Site.all("id=\"sentence\"[^>]*>([^<]*)<", page).getFirst();
    }

    private static Reading disarmed(Reading before, String why) {
        ClusterState state = before.overview().state();
        Disarming disarming =
                new Disarming("nightshift", why, state.clock().now().plus(Duration.ofHours(2)));
        state = Fold.apply(state, new PlanEvent.DisarmingChanged(disarming, why));
        state = Fold.apply(
                state, new ClusterEvent.SettingsApplied(state.settings().nextDisarmed(true, "nightshift", why)));
        return new Reading(before.at(), new Overview(state, before.overview().beats(), Map.of()), before.events(), "");
    }
}
