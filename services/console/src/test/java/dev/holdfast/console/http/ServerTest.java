package dev.holdfast.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.http.Client.Answer;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.view.Failure;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.http.sse.Event;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

class ServerTest {

    private static final String LONG_PAGE = "<p>guest</p>".repeat(500);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Seen SEEN = new Seen(new CopyOnWriteArrayList<>(), new Semaphore(0));

    @TempDir
    static Path folder;

    private static Server server;
    private static Client client;
    private static String token;

    /** The forms that reached the controller, and a permit for each of its streams that has ended. */
    record Seen(List<Request> posted, Semaphore ended) {}

    /** Pages and streams of each kind. */
    @Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
    @Requires(bean = Seen.class)
    static final class Sample {

        private final Seen seen;
        private final EventStreams streams;

        Sample(Seen seen, EventStreams streams) {
            this.seen = seen;
            this.streams = streams;
        }

        @Get
        HttpResponse<String> parameters(@RequestAttribute Request request) {
            return Responses.html(new TreeMap<>(request.parameters()).toString());
        }

        @Get("/long")
        HttpResponse<String> longPage() {
            return Responses.html(LONG_PAGE);
        }

        @Get("/own")
        HttpResponse<String> own() {
            return Responses.html("page").header("Content-Security-Policy", "own");
        }

        @Get("/silent")
        HttpResponse<String> silent() {
            throw Failure.noAnswer("no <b>answer</b> from postgres://app:hunter2@db");
        }

        @Get("/bug")
        HttpResponse<String> bug() {
            throw new IllegalStateException("inner detail");
        }

        @Get(uri = "/stream/{kind}", produces = MediaType.TEXT_EVENT_STREAM)
        HttpResponse<Publisher<Event<String>>> stream(String kind, @RequestAttribute Request request) {
            List<Event<String>> events = switch (kind) {
                case "lines" -> List.of(Feed.event("changed", "one\rtwo\r\n\nthree"));
                case "flood" -> List.of(Feed.event("changed", "x".repeat(8 << 20)));
                default -> List.of();
            };
            HttpResponse<Publisher<Event<String>>> stream = streams.open(() -> events, request.visitor());
            return stream.toMutableResponse()
                    .body(Flux.from(stream.body()).doFinally(_ -> seen.ended().release()));
        }

        @Post("/act")
        HttpResponse<String> act(@RequestAttribute Request request) {
            seen.posted().add(request);
            return Responses.seeOther("/");
        }
    }

    @BeforeAll
    static void start() {
        server = Server.bind(TestServer.LOOPBACK, Optional.empty(), SEEN, SampleReadings.CONFIG);
        client = TestServer.loggedIn(server, folder);
        token = client.get("/nowhere").field("token");
    }

    @BeforeEach
    void forget() {
        SEEN.posted().clear();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Server strict(Duration requestWithin, Duration writeWithin) {
        return Server.bind(
                new ConnectionLimits(requestWithin, writeWithin), TestServer.LOOPBACK, Optional.empty(), SEEN);
    }

    private static void assertStreamsEnd(int count) throws InterruptedException {
        assertThat(SEEN.ended().tryAcquire(count, PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    private static Socket connect(Server to) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/nowhere", "/bug", "/assets/console.css"})
    void everyAnswerHasTheSecurityHeaders(String path) {
        assertThat(client.get(path).headers())
                .containsEntry(
                        "content-security-policy",
                        "default-src 'none'; script-src 'self'; style-src 'self'; "
                                + "img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'")
                .containsEntry("x-content-type-options", "nosniff")
                .containsEntry("referrer-policy", "no-referrer")
                .containsEntry("cache-control", "no-store")
                .doesNotContainKey("access-control-allow-origin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "text/html", "application/json", "text/event-stream"})
    void pagesAndErrorsAreHtmlWhateverIsAccepted(String accepted) {
        assertThat(client.get("/long", "Accept: " + accepted).body()).isEqualTo(LONG_PAGE);
        assertThat(client.get("/nowhere", "Accept: " + accepted).body()).contains("<html", "There is no such page.");
    }

    @Test
    void aRouteMayReplaceAHeader() {
        assertThat(client.get("/own").headers()).containsEntry("content-security-policy", "own");
    }

    @Test
    void parametersAreDecoded() {
        assertThat(client.get("/?name=a+b%26%C3%A4&empty&name=second").body()).isEqualTo("{empty=, name=a b&ä}");
        assertThat(client.post("/act", "token=" + token + "&why=100%").status()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:1, 200",
        "LOCALHOST, 200",
        "[::1]:19100, 200",
        "other.example:19100, 421",
        "127.0.0.1.other.example, 421",
        "192.0.2.1, 421"
    })
    void onlyItsOwnNamesAreAnswered(String host, int status) {
        Answer answer = client.get("/assets/icon.svg", "Host: " + host);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.body()).doesNotContain(SampleReadings.CONFIG.name());
    }

    @Test
    void anAddressThatCannotBeParsedIsRefused() {
        assertThat(client.get("/?name=100%").status()).isEqualTo(400);
    }

    @Test
    void onAnotherAddressItAnswersToTheGivenNamesAndToAnyAddress() {
        Endpoint endpoint = Endpoint.of("0.0.0.0:8443", List.of("Console.Example"));

        assertThat(List.of("console.example:8443", "192.0.2.1:8443", "localhost:8443"))
                .allMatch(endpoint::serves);
        assertThat(endpoint.serves("other.example:8443")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"8443", ":8443", "127.0.0.1:65536", "https://127.0.0.1:1", "::1:8443"})
    void aWrongAddressIsRefusedWithExamples(String listen) {
        assertThatThrownBy(() -> Endpoint.of(listen, List.of()))
                .hasMessageContaining(listen)
                .hasMessageContaining("HOST:PORT");
    }

    @Test
    void anotherAddressIsRefusedWithoutTls() {
        assertThatThrownBy(() -> Server.bind(Endpoint.of("0.0.0.0:0", List.of()), Optional.empty()))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("without TLS")
                .hasMessageContaining("--self-signed");
    }

    @Test
    void aPortThatIsTakenIsNamed() {
        assertThatThrownBy(() -> Server.bind(Endpoint.of("127.0.0.1:" + server.port(), List.of()), Optional.empty()))
                .hasMessageContaining("cannot listen on 127.0.0.1:" + server.port());
    }

    @ParameterizedTest
    @CsvSource({
        "same-origin, token=right, 303",
        "same-origin, token=wrong, 403",
        "same-origin, why=none, 403",
        "same-site, token=right, 403",
        "cross-site, token=right, 403",
        "none, token=right, 403",
        ", token=right, 403"
    })
    void aPostNeedsTheTokenAndAPageOfThisConsole(String site, String form, int status) {
        Answer answer = client.ask(
                "POST",
                "/act?token=" + token,
                form.replace("right", token),
                "Origin: null",
                site == null ? "Accept: */*" : "Sec-Fetch-Site: " + site);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(SEEN.posted()).hasSize(status == 303 ? 1 : 0);
    }

    @Test
    void aFormAboveTheLimitIsRefused() {
        String start = "token=" + token + "&why=";
        String full = start + "x".repeat(Call.MOST_BODY_BYTES - start.length());

        assertThat(client.post("/act", full).status()).isEqualTo(303);
        assertThat(client.post("/act", full + "x").status()).isEqualTo(413);
    }

    @Test
    void anUnknownPathOrMethodGetsAPage() {
        assertThat(client.get("/nowhere").status()).isEqualTo(404);
        assertThat(client.get("/nowhere").body()).contains("<html", "There is no such page.");
        assertThat(client.ask("DELETE", "/", "").status()).isEqualTo(405);
        assertThat(client.get("/act").headers()).containsEntry("allow", "POST");
        assertThat(SEEN.posted()).isEmpty();
    }

    @Test
    void aFailureIsShownAsTextWithoutPasswordsAndABugWithoutDetails() {
        Answer failure = client.get("/silent");
        Answer bug = client.get("/bug");

        assertThat(failure.status()).isEqualTo(503);
        assertThat(failure.body()).contains("no &lt;b&gt;answer").doesNotContain("hunter2");
        assertThat(bug.status()).isEqualTo(500);
        assertThat(bug.body()).doesNotContain("inner detail", "Exception");
    }

    @Test
    void pagesAreCompressedForThoseWhoAsk() throws IOException {
        byte[] packed = client.get("/long", "Accept-Encoding: br, gzip, zstd").bytes();

        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed))).hasContent(LONG_PAGE);
        assertThat(client.get("/long").body()).isEqualTo(LONG_PAGE);
    }

    @Test
    void everyFileThatTheLayoutNamesIsServed() {
        List<String> files = Pattern.compile("\"(/(?:assets|webjars)/[^\"]+)\"")
                .matcher(client.get("/nowhere").body())
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(files).anyMatch(file -> file.startsWith("/webjars/")).contains("/assets/console.css");
        assertThat(files)
                .allSatisfy(
                        file -> assertThat(client.get(file).status()).as(file).isEqualTo(200));
        assertThat(files)
                .allSatisfy(file -> assertThat(client.get(file).headers())
                        .containsEntry("cache-control", file.startsWith("/webjars/") ? "max-age=604800" : "no-store"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/assets/../assets/console.css",
                "/assets/%2e%2e/assets/console.css",
                "/assets/",
                "/webjars/../../../assets/console.css",
                "/assets/..%2fdev/holdfast/console/Console.class",
                "/assets/none.css"
            })
    void noPathLeavesTheFoldersOfFiles(String path) {
        assertThat(client.get(path).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/event-stream", "*/*", "text/html", "application/json"})
    void everyLineOfAnEventIsDataAndAStreamIsNotCompressed(String accepted) throws Exception {
        try (Socket socket = client.open("GET", "/stream/lines", "", "Accept-Encoding: gzip", "Accept: " + accepted)) {
            assertThat(Client.readUntil(socket, "three\n\n"))
                    .contains("text/event-stream", "retry: 1000\n")
                    .endsWith("event: changed\ndata: one\ndata: two\ndata: \ndata: three\n\n");
        }
        assertStreamsEnd(1);
    }

    @Test
    void aQuietStreamEndsWhenTheBrowserHasLeft() throws Exception {
        try (Socket socket = client.open("GET", "/stream/quiet", "")) {
            Client.readUntil(socket, "retry");
            socket.setSoLinger(true, 0);
        }

        assertStreamsEnd(1);
    }

    @Test
    void aStreamThatIsNotReadIsEnded() throws Exception {
        try (Server strict = strict(Duration.ofHours(1), Duration.ofMillis(500));
                Socket _ = TestServer.loggedIn(strict, folder).open("GET", "/stream/flood", "")) {
            assertStreamsEnd(1);
        }
    }

    @Test
    void aRequestThatIsNotFinishedIsEndedButAStreamGoesOn() throws Exception {
        try (Server strict = strict(Duration.ofSeconds(1), Duration.ofHours(1));
                Socket stream = TestServer.loggedIn(strict, folder).open("GET", "/stream/lines", "")) {
            Client.readUntil(stream, "retry");
            String first = "HEAD /assets/icon.svg HTTP/1.1\r\nHost: localhost\r\n\r\n";
            try (Socket head = connect(strict);
                    Socket body = connect(strict);
                    Socket second = connect(strict)) {
                send(head, "GET / HT");
                send(body, "POST /act HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\ntoken");
                send(second, first + "GET / HT");

                assertThat(head.getInputStream().readAllBytes()).isEmpty();
                assertThat(body.getInputStream().readAllBytes()).isEmpty();
                assertThat(second.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 200");
            }
            stream.getInputStream().skipNBytes(stream.getInputStream().available());
            Client.readUntil(stream, "three");
        }
        assertStreamsEnd(1);
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void oneConnectionTooManyClosesTheOldest() throws IOException {
        List<Socket> open = new ArrayList<>();
        try (Server strict = strict(Duration.ofHours(1), Duration.ofHours(1))) {
            TestServer.serve(strict, folder);
            while (open.size() < ConnectionLimits.MOST_CONNECTIONS) {
                open.add(connect(strict));
                send(open.getLast(), "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
                Client.readUntil(open.getLast(), "303");
            }
            open.add(connect(strict));
            send(open.getLast(), "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");

            Client.readUntil(open.getLast(), "303");
            assertThat(open.getFirst().getInputStream().readAllBytes())
                    .asString()
                    .doesNotContain("HTTP/1.1");
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void streamsAreLimitedAndNeitherTheyNorAStalledRequestHoldUpPages() throws Exception {
        List<Socket> open = new ArrayList<>(List.of(connect(server)));
        try {
            send(open.getFirst(), "GET / HT");
            client.open("HEAD", "/stream/quiet", "").close();
            while (open.size() <= EventStreams.MOST_STREAMS) {
                open.add(client.open("GET", "/stream/quiet", ""));
                Client.readUntil(open.getLast(), "retry");
            }

            assertThat(client.get("/stream/quiet").status()).isEqualTo(503);
            assertThat(client.get("/").status()).isEqualTo(200);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
        assertStreamsEnd(EventStreams.MOST_STREAMS);
    }
}
