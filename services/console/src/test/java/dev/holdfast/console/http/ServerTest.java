package dev.holdfast.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.http.Client.Answer;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerTest {

    private static final String LONG_PAGE = "<p>guest</p>".repeat(500);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final List<Request> posted = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Thread> streaming = new CompletableFuture<>();
    private final List<Route> routes = List.of(
            Route.get("/", request -> Response.html(new TreeMap<>(request.parameters()).toString())),
            Route.get("/long", _ -> Response.html(LONG_PAGE)),
            Route.get(
                    "/own",
                    _ -> new Response.Content(200, "text/html", new byte[1], Map.of("Content-Security-Policy", "own"))),
            Route.get("/silent", _ -> {
                throw Failure.noAnswer("no <b>answer</b> from postgres://app:hunter2@db");
            }),
            Route.get("/bug", _ -> {
                throw new IllegalStateException("inner detail");
            }),
            Route.get("/stream", _ -> stream(List.of(new Response.Event("changed", "one\rtwo\r\n\nthree")))),
            Route.get("/quiet", _ -> stream(List.of())),
            Route.get("/flood", _ -> stream(List.of(new Response.Event("changed", "x".repeat(8 << 20))))),
            Route.post("/act", request -> {
                posted.add(request);
                return new Response.Redirect("/");
            }));
    private final Server server = Server.forVisitor(routes, new Anybody("nightshift", Role.OPERATE, "right"));
    private final Client client = new Client(server.port());

    private record Anybody(String name, Role role, String token) implements Visitor {
        @Override
        public ClusterAccess connect() {
            throw Failure.failed("there is no cluster");
        }
    }

    private Response stream(List<Response.Event> events) {
        streaming.complete(Thread.currentThread());
        return new Response.Stream(() -> events);
    }

    @AfterEach
    void stop() {
        server.close();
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

    @Test
    void aRouteMayReplaceAHeader() {
        assertThat(client.get("/own").headers()).containsEntry("content-security-policy", "own");
    }

    @Test
    void parametersAreDecoded() {
        assertThat(client.get("/?name=a+b%26%C3%A4&empty&name=second").body()).isEqualTo("{empty=, name=a b&ä}");
        assertThat(client.post("/act", "token=right&why=100%").status()).isEqualTo(400);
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
        assertThat(client.get("/", "Host: " + host).status()).isEqualTo(status);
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
        Answer answer =
                client.ask("POST", "/act?token=right", form, site == null ? "Origin: null" : "Sec-Fetch-Site: " + site);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(posted).hasSize(status == 303 ? 1 : 0);
    }

    @Test
    void aFormAboveTheLimitIsRefused() {
        String full = "token=right&why=" + "x".repeat(Call.MOST_BODY_BYTES - 16);

        assertThat(client.post("/act", full).status()).isEqualTo(303);
        assertThat(client.post("/act", full + "x").status()).isEqualTo(413);
    }

    @Test
    void anUnknownPathOrMethodGetsAPage() {
        assertThat(client.get("/nowhere").status()).isEqualTo(404);
        assertThat(client.get("/nowhere").body()).contains("<html", "There is no such page.");
        assertThat(client.ask("DELETE", "/", "").status()).isEqualTo(405);
        assertThat(client.get("/act").headers()).containsEntry("allow", "POST");
        assertThat(posted).isEmpty();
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
        byte[] packed = client.get("/long", "Accept-Encoding: br, gzip").bytes();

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

    @Test
    void everyLineOfAnEventIsData() throws IOException {
        try (Socket socket = client.open("GET", "/stream", "")) {
            assertThat(Client.readUntil(socket, "three\n\n"))
                    .contains("text/event-stream")
                    .endsWith("event: changed\ndata: one\ndata: two\ndata: \ndata: three\n\n");
        }
    }

    @Test
    void aQuietStreamEndsWhenTheBrowserHasLeft() throws Exception {
        try (Socket socket = client.open("GET", "/quiet", "")) {
            Client.readUntil(socket, "retry");
            socket.setSoLinger(true, 0);
        }

        assertThat(streaming.get().join(PATIENCE)).isTrue();
    }

    @Test
    void aStreamThatIsNotReadIsEnded() throws Exception {
        Gate open = (_, behind) -> behind.apply(new Anybody("", Role.LOOK, "right"));
        try (Server strict = Server.bind(
                                Endpoint.of("127.0.0.1:0", List.of()), Optional.empty(), Duration.ofMillis(100))
                        .serve("clinic", routes, open);
                Socket _ = new Client(strict.port()).open("GET", "/flood", "")) {
            assertThat(streaming.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).join(PATIENCE))
                    .isTrue();
        }
    }

    @Test
    void streamsAreLimitedAndNeitherTheyNorAStalledRequestHoldUpPages() throws IOException {
        List<Socket> open = new ArrayList<>(List.of(new Socket(InetAddress.getLoopbackAddress(), server.port())));
        try {
            open.getFirst().getOutputStream().write("GET / HT".getBytes(StandardCharsets.UTF_8));
            while (open.size() <= Router.MOST_STREAMS) {
                open.add(client.open("GET", "/quiet", ""));
                Client.readUntil(open.getLast(), "retry");
            }

            assertThat(client.get("/quiet").status()).isEqualTo(503);
            assertThat(client.get("/").status()).isEqualTo(200);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }
}
