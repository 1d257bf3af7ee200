package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.EmptyPast;
import dev.holdfast.console.http.Server;
import dev.holdfast.console.http.TestServer;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import dev.holdfast.view.read.PromisedGuests;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long Chromium takes to load the first page of a cluster with 500 guests. */
@Tag("bench")
class ManyGuestsIT {

    /** From the start of the navigation to the end of the load event, which is known only after that event. */
    private static final String LOADED = "performance.getEntriesByType('navigation')[0].loadEventEnd";

    @Test
    void theFirstPageLoadsWithinASecond(@TempDir Path folder) throws Exception {
        Browser.orSkip();
        Reading many = SampleReadings.with500Guests(SampleReadings.well());
        Instant begun = Instant.now();
        Readings readings = () -> new Reading(
                many.at().plus(Duration.between(begun, Instant.now())),
                many.overview(),
                many.events(),
                "",
                many.secrets(),
                PromisedGuests.NONE);
        try (Server server = Server.bind(
                        TestServer.LOOPBACK,
                        Optional.empty(),
                        SampleReadings.CONFIG,
                        readings,
                        new EmptyPast(),
                        new Acts());
                Browser browser = Browser.start(folder)) {
            Tab tab = browser.newTab();
            String address = "http://127.0.0.1:" + server.port() + TestServer.serve(server, folder);
            long first = millisToLoad(tab, address);
            long later = millisToLoad(tab, address);
            System.out.println("measured: the first page with 500 guests is loaded in " + first
                    + " ms at the first request, and in " + later + " ms at a later one");

            assertThat(tab.evaluate("document.querySelectorAll('#guest-list tbody tr').length")
                            .asInt())
                    .isEqualTo(50);
            assertThat(tab.evaluate("document.getElementById('all-guests').innerText")
                            .asText())
                    .isEqualTo("All 500 guests");
            assertThat(later).isBetween(1L, 999L);
        }
    }

    private static long millisToLoad(Tab tab, String address) throws Exception {
        tab.open(address);
        for (int looks = 0; looks < 100 && tab.evaluate(LOADED).asLong() == 0; looks++) {
            Thread.sleep(50);
        }
        return tab.evaluate(LOADED).asLong();
    }
}
