package dev.holdfast.console.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.view.overview.Overview;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private final Overview well = SampleReadings.well().overview();

    @Test
    void aGuestOnASilentNodeDoesNotCountAsAnswering() {
        assertThat(facts(well).answering()).isEqualTo(4);
        assertThat(facts(SampleReadings.nodeSilent().overview()).answering()).isLessThan(4);
    }

    @Test
    void thereIsNoOldestCopyWhileARunningGuestHasNone() {
        ClusterState state = well.state();
        GuestState was = state.guests().get("mail");
        Map<String, GuestState> guests = new TreeMap<>(state.guests());
        guests.put(
                "mail",
                new GuestState(
                        "mail",
                        was.spec(),
                        was.requested(),
                        false,
                        was.phase(),
                        was.runners(),
                        was.discharged(),
                        was.lastWriter(),
                        Map.of(),
                        was.liveCopies(),
                        was.promotedFrom(),
                        was.asideAsked(),
                        was.move(),
                        was.finalSnapshot(),
                        0,
                        was.attempts(),
                        was.outage(),
                        was.waiting(),
                        false,
                        was.replication()));
        ClusterState without = ClusterView.of(state).with(Progress.of(state), state.nodes(), guests);

        assertThat(facts(well).oldestCopy()).isNotNull();
        assertThat(facts(new Overview(without, well.beats(), Map.of())).oldestCopy())
                .isNull();
    }

    @Test
    void aValueOfAGuestsEnvironmentIsMasked() {
        Reading reading = new Reading(SampleReadings.well().at(), well, List.of(), "bad " + SampleReadings.SECRET);

        assertThat(Summary.of(SampleReadings.CONFIG, reading).problem()).isEqualTo("bad (masked)");
    }

    private static Summary.Facts facts(Overview overview) {
        Reading reading = new Reading(SampleReadings.well().at(), overview, List.of(), "");
        return Summary.of(SampleReadings.CONFIG, reading).facts();
    }
}
