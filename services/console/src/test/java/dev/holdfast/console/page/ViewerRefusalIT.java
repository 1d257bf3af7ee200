package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.EmptyPast;
import dev.holdfast.console.http.Server;
import dev.holdfast.console.http.TestServer;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.manage.Jobs;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.browser.Tab;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser learns why it gets no screen. */
@Tag("long")
class ViewerRefusalIT {

    private static final String REFUSAL = """
            new Promise(done => new WebSocket(`ws://${location.host}/view/socket?of=screen&guest=db&token=other`)
              .onclose = event => done(`${event.code} ${event.reason}`))""";

    @Test
    void aSocketWithAnotherSessionsTokenIsClosedWithTheReason(@TempDir Path folder) throws Exception {
        Browser.orSkip();
        Reading well = SampleReadings.well();
        Readings readings = () -> well;
        try (Server server = Server.bind(
                        TestServer.LOOPBACK,
                        Optional.empty(),
                        SampleReadings.CONFIG,
                        readings,
                        new EmptyPast(),
                        new Acts(),
                        new Jobs(folder));
                Browser browser = Browser.start(folder)) {
            Tab tab = browser.newTab();
            tab.open("http://127.0.0.1:" + server.port() + TestServer.serve(server, folder));

            // Often, because the refusal races with the browser's answer.
            for (int i = 0; i < 200; i++) {
                assertThat(tab.evaluate(REFUSAL).asText()).as("try %d", i).contains("another session");
            }
        }
    }
}
