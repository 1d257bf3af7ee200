package dev.holdfast.node.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.KnownBeats;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlyAnswersTest {

    @TempDir
    Path machine;

    @Test
    void aNodeThatWaitsTellsWhatItKnowsAndWhyItWaits() throws Exception {
        KnownBeats known = KnownBeats.NONE
                .with("a", new KnownBeat(new Incarnation(1, 2), 30, 90))
                .with("b", new KnownBeat(new Incarnation(4, 1), 7, 91))
                .with("b", new KnownBeat(new Incarnation(3, 9), 800, 20));
        new BeatsFile(machine).write(known);
        GuardAnswer guard = new GuardAnswer("id", true, Duration.ofSeconds(9), List.of("db", "web"));
        EarlyAnswers answers = EarlyAnswers.open(
                "a", new BeatsFile(machine), () -> Optional.of(guard), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (HttpClient client = HttpClient.newHttpClient()) {
            answers.say("no other node answers");

            assertThat(KnownBeats.parse(get(client, answers, "/beats").body())).isEqualTo(known);
            assertThat(known.of("b")).contains(new KnownBeat(new Incarnation(4, 1), 7, 91));
            assertThat(get(client, answers, "/live").statusCode()).isEqualTo(200);
            assertThat(GuardAnswer.parse(get(client, answers, "/promises").body())).contains(guard);
            HttpResponse<String> health = get(client, answers, "/health");
            assertThat(health.statusCode()).isEqualTo(503);
            assertThat(health.body()).contains("a cannot start yet: no other node answers");
        } finally {
            answers.close();
        }
    }

    @Test
    void whereItCannotListenIsSaidWithTheAddress() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), taken.getLocalPort());

            assertThatThrownBy(() -> EarlyAnswers.open("a", new BeatsFile(machine), Optional::empty, address))
                    .hasMessageContainingAll(address.getHostString(), String.valueOf(taken.getLocalPort()), "that address");
        }
    }

    private static HttpResponse<String> get(HttpClient client, EarlyAnswers answers, String path)
            throws IOException, InterruptedException {
        String host = InetAddress.getLoopbackAddress().getHostAddress();
        URI uri = URI.create("http://" + host + ":" + answers.port() + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
}
