package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.alerts.Receivers.Endpoint;
import dev.holdfast.core.alert.AlertMessage.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a real HTTP server gets. */
class HttpSenderTest {

    private static final Alert ALERT = new Alert(
            "trouble-7",
            "clinic",
            "a",
            Kind.TROUBLE,
            "db waits",
            List.of("guest/db"),
            "\"db\" <!channel> 1 < 2 password=hunter2");

    private final HookServer server = new HookServer();

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void theWebhookGetsJsonWithoutPasswordsAndMentions() throws IOException {
        Outcome outcome = HttpSender.post(at(server.url(204)), ALERT, Optional.of("https://console/"));

        assertThat(outcome).isEqualTo(Outcome.sent(Channel.WEBHOOK));
        HookServer.Request request = server.requests.getFirst();
        assertThat(request.method()).isEqualTo("POST");
        assertThat(request.headers().getFirst("Content-Type")).isEqualTo("application/json");
        assertThat(new ObjectMapper().readValue(request.body(), Object.class))
                .isEqualTo(Map.of(
                        "text", """
                        [Holdfast clinic] db waits
                        "db" &lt;!channel> 1 < 2 password=(masked)

                        Console: https://console/
                        Sent by node a of cluster clinic.""",
                        "id", "trouble-7",
                        "cluster", "clinic",
                        "node", "a",
                        "state", "trouble",
                        "subjects", List.of("guest/db")));
    }

    @ParameterizedTest
    @CsvSource({"302, redirects", "307, redirects", "401, refused", "404, refused", "503, has an error"})
    void anotherAnswerFailsWithoutASecondRequestAndWithoutTheUrl(int status, String reason) {
        Outcome outcome = HttpSender.post(at(server.url(status)), ALERT, Optional.empty());

        assertThat(outcome.reach()).isEqualTo(Outcome.Reach.NONE);
        assertThat(outcome.detail()).contains(reason, "HTTP " + status).doesNotContain("s3cret", "127.0.0.1");
        assertThat(server.requests).hasSize(1);
    }

    @Test
    void theDeadManSwitchIsAGetWithTheLoginOfItsUrl() {
        Outcome outcome = HttpSender.call(at(server.url(200).replace("//", "//u:p@")));

        assertThat(outcome.reach()).isEqualTo(Outcome.Reach.ALL);
        assertThat(server.requests.getFirst().method()).isEqualTo("GET");
        assertThat(server.requests.getFirst().headers().getFirst("Authorization"))
                .isEqualTo("Basic dTpw");
    }

    private static Endpoint at(String url) {
        return new Endpoint(new Secret.Written("webhook.url", url), Optional.empty());
    }
}
