package dev.holdfast.console.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.http.Client;
import dev.holdfast.console.http.Client.Answer;
import dev.holdfast.console.http.EventStreams;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.http.Server;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.console.http.TestServer;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.http.sse.Event;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;

class LoginTest {

    private static final String PASSWORD = "right-password";
    private static final String REACHED = "reached the cluster";

    /** Pages that show who asks. */
    @Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
    @Requires(bean = LoginTest.class)
    @ExecuteOn(TaskExecutors.BLOCKING)
    static final class Sample {

        private final EventStreams streams;

        Sample(EventStreams streams) {
            this.streams = streams;
        }

        @Get
        HttpResponse<String> who(@RequestAttribute Request request) {
            return Responses.html("'" + request.visitor().name() + "' may "
                    + request.visitor().role());
        }

        @Get(uri = "/stream", produces = MediaType.TEXT_EVENT_STREAM)
        HttpResponse<Publisher<Event<String>>> stream(@RequestAttribute Request request) {
            return streams.open(List::of, request.visitor());
        }

        @Get("/act")
        HttpResponse<String> ask() {
            return Responses.html("question");
        }

        @Post("/act")
        HttpResponse<String> act(@RequestAttribute Request request) {
            return Responses.html(request.visitor().connect().user());
        }
    }

    @TempDir
    Path folder;

    private volatile Instant now = Instant.parse("2026-03-01T03:00:00Z");
    /** What the cluster says to the right password. */
    private volatile Proof verdict = new Proof.Proven(Role.OPERATE);

    private final List<Duration> waits = new CopyOnWriteArrayList<>();
    private final Accounts people = new Accounts() {
        @Override
        public Proof prove(String name, String password) {
            return proveHash(name, Tokens.hash(password));
        }

        @Override
        public Proof proveHash(String name, String hash) {
            return name.equals("nightshift") && hash.equals(Tokens.hash(PASSWORD)) ? verdict : new Proof.Refused();
        }

        @Override
        public ClusterAccess connect(String name, String password) {
            throw Failure.failed(REACHED + " as " + name);
        }
    };

    private Sessions sessions;
    private Server server;
    private Client browser;

    @BeforeEach
    void startForPeople() {
        start(LoginMethod.NAME_AND_PASSWORD, people);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The browser keeps its cookies, as if the port were the same. */
    private void start(LoginMethod way, Accounts accounts) {
        Optional.ofNullable(server).ifPresent(Server::close);
        sessions = new Sessions(accounts, () -> now, new StateFolder(folder), "1");
        Attempts attempts = new Attempts(() -> now, wait -> {
            waits.add(wait);
            now = now.plus(wait);
        });
        server = Server.bind(TestServer.LOOPBACK, Optional.empty(), this, SampleReadings.CONFIG)
                .serve(way, sessions, attempts);
        Map<String, String> cookies = browser == null ? Map.of() : browser.cookies();
        browser = new Client(server.port());
        cookies.forEach((name, value) -> browser.cookies().put(name.replaceFirst("\\d+$", "" + server.port()), value));
    }

    private Answer logIn(String name, String password) {
        return logIn(name, password, "/");
    }

    private Answer logIn(String name, String password, String next) {
        String token = browser.get("/login").field("token");
        return browser.post(
                "/login",
                Link.to("", "token", token, "name", name, "password", password, "next", next)
                        .substring(1));
    }

    /** Every page of the layout has the form to log out. */
    private String token() {
        return browser.get("/nowhere").field("token");
    }

    private Answer act() {
        return browser.post("/act", "token=" + token());
    }

    private void pass(Duration time) {
        now = now.plus(time);
        sessions.proveDue();
    }

    private OnePassword secret() {
        return new OnePassword(new StateFolder(folder), "secret", Optional.of(() -> {
            throw Failure.failed(REACHED);
        }));
    }

    @Test
    void withoutALoginPagesLeadToItAndEverythingElseGets401() {
        assertThat(browser.get("/?name=a%26b").headers()).containsEntry("location", "/login?next=%2F%3Fname%3Da%2526b");
        assertThat(browser.get("/nowhere").status()).isEqualTo(303);
        assertThat(browser.get("/stream").status()).isEqualTo(401);
        assertThat(browser.get("/", "HX-Request: true").status()).isEqualTo(401);
        assertThat(browser.get("/", "Sec-Fetch-Mode: cors").status()).isEqualTo(401);
        assertThat(browser.post("/act", "token=").status()).isEqualTo(401);
    }

    @Test
    void aLoginLeadsBackToThePageWithACookieOfThisPort() {
        Answer answer = logIn(" NightShift ", PASSWORD, "/?name=a%26b");

        assertThat(answer.headers()).containsEntry("location", "/?name=a%26b");
        assertThat(answer.headers().get("set-cookie"))
                .startsWith("holdfast-session-" + server.port() + "=")
                .contains("; HttpOnly", "; SameSite=Strict");
        assertThat(browser.get("/").body()).isEqualTo("'nightshift' may operate");
        assertThat(act().body()).contains(REACHED + " as nightshift");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"//other.example", "/\\other.example", "https://other.example", "/\t/other.example", "/\r\nA: b"
            })
    void aLoginLeadsToNoOtherSite(String next) {
        assertThat(logIn("nightshift", PASSWORD, next).headers()).containsEntry("location", "/");
    }

    @Test
    void theLoginFormNeedsItsTokenToo() {
        String form = "name=nightshift&password=" + PASSWORD + "&token=";
        String ofAnotherBrowser = new Client(server.port()).get("/login").field("token");
        assertThat(browser.post("/login", form + ofAnotherBrowser).status()).isEqualTo(403);
        String own = browser.get("/login").field("token");

        assertThat(browser.post("/login", form + ofAnotherBrowser).status()).isEqualTo(403);
        assertThat(browser.ask("POST", "/login", form + own, "Sec-Fetch-Site: cross-site")
                        .status())
                .isEqualTo(403);
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void aWrongNameAndAWrongPasswordGetTheSameAnswer() {
        Answer wrongName = logIn("dayshift", PASSWORD);
        Answer wrongPassword = logIn("nightshift", "wrong");

        assertThat(wrongName.status()).isEqualTo(403).isEqualTo(wrongPassword.status());
        assertThat(wrongName.body().replace("dayshift", "nightshift")).isEqualTo(wrongPassword.body());
        assertThat(wrongName.body()).contains("Wrong name or password.").doesNotContain(PASSWORD);
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void eachFailureDoublesTheWaitOfThatNameUntilALoginWorks() {
        for (int i = 0; i < 7; i++) {
            logIn("nightshift", "wrong");
        }
        logIn("dayshift", "wrong");
        logIn("nightshift", PASSWORD);
        browser.cookies().clear();
        logIn("nightshift", PASSWORD);

        assertThat(waits)
                .extracting(Duration::toMillis)
                .containsExactly(0L, 500L, 1000L, 2000L, 4000L, 8000L, 16_000L, 0L, 16_000L, 0L);
    }

    @Test
    void attemptsThatComeAtOnceAreRefusedWhenTheirWaitIsTooLong() {
        Attempts attempts = new Attempts(() -> now, waits::add);
        for (int i = 0; i < 6; i++) {
            attempts.run("192.0.2.1", "nightshift", Proof.Refused::new);
        }

        assertThatThrownBy(() -> attempts.run("192.0.2.1", "nightshift", () -> verdict))
                .hasMessageContaining("Too many");
        assertThat(attempts.run("192.0.2.2", "nightshift", () -> verdict)).isEqualTo(verdict);
    }

    @Test
    void aClusterThatDoesNotAnswerIsNoWrongPassword() {
        verdict = new Proof.NoAnswer("The cluster does not answer.");

        Answer answer = logIn("nightshift", PASSWORD);

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.body())
                .contains("The cluster does not answer.", "holdfast doctor")
                .doesNotContain("Wrong");
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void withoutAQuorumAPersonLooksUntilTheRoleCanBeRead() {
        verdict = new Proof.RoleUnknown();
        logIn("nightshift", PASSWORD);
        assertThat(browser.get("/").body()).endsWith("may look");
        Answer refused = act();
        assertThat(refused.body()).contains("Nothing was sent").doesNotContain(REACHED);
        assertThat(refused.status())
                .as("a refusal, not a command that may be on the log")
                .isEqualTo(409);

        verdict = new Proof.Proven(Role.ADMINISTRATE);
        pass(Sessions.RETRY_AFTER);

        assertThat(browser.get("/").body()).endsWith("may administrate");
    }

    @Test
    void afterLogoutNeitherPageNorStreamAnswersNotEvenAfterARestart() throws IOException {
        logIn("nightshift", PASSWORD);
        Map<String, String> copied = Map.copyOf(browser.cookies());
        assertThat(browser.post("/logout", "token=wrong").status()).isEqualTo(403);
        try (Socket stream = browser.open("GET", "/stream", "")) {
            Client.readUntil(stream, "retry");

            assertThat(browser.post("/logout", "token=" + token()).status()).isEqualTo(303);

            assertEnds(stream);
        }
        browser.cookies().putAll(copied);
        assertThat(browser.get("/stream").status()).isEqualTo(401);
        start(LoginMethod.NAME_AND_PASSWORD, people);
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void aSessionAndItsStreamEndAfterEightHours() throws IOException {
        logIn("nightshift", PASSWORD);
        pass(Duration.ofHours(8).minusSeconds(1));
        try (Socket stream = browser.open("GET", "/stream", "")) {
            Client.readUntil(stream, "retry");

            now = now.plusSeconds(1);

            assertEnds(stream);
        }
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    /** Of a stream that goes on, the reading times out. */
    private static void assertEnds(Socket stream) throws IOException {
        assertThat(stream.getInputStream().readNBytes(50)).hasSizeLessThan(50);
    }

    @Test
    void thePasswordIsProvenEveryFiveMinutesAndSilenceLogsNobodyOut() {
        logIn("nightshift", PASSWORD);
        verdict = new Proof.Proven(Role.ADMINISTRATE);
        pass(Duration.ofMinutes(4));
        assertThat(browser.get("/").body()).endsWith("may operate");
        pass(Duration.ofMinutes(1));
        assertThat(browser.get("/").body()).endsWith("may administrate");

        verdict = new Proof.NoAnswer("silent");
        pass(Duration.ofHours(1));
        assertThat(browser.get("/").body()).endsWith("may administrate");

        verdict = new Proof.Refused();
        pass(Sessions.RETRY_AFTER);
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void thePasswordAndTheRoleAreProvenBeforeEachAct() {
        logIn("nightshift", PASSWORD);

        verdict = new Proof.Proven(Role.LOOK);
        assertThat(act().body()).contains("You may only look.");
        verdict = new Proof.Refused();
        assertThat(act().body()).contains("Your password no longer works");

        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void afterARestartAPersonGoesOnLookingAndLogsInBeforeActing() {
        logIn("nightshift", PASSWORD);
        assertThat(folder.resolve("sessions-1"))
                .content()
                .doesNotContain(PASSWORD)
                .doesNotContain(browser.cookies().values());

        start(LoginMethod.NAME_AND_PASSWORD, people);
        sessions.proveDue();

        assertThat(browser.get("/").body()).isEqualTo("'nightshift' may operate");
        assertThat(browser.get("/act?do=stop").headers()).containsEntry("location", "/login?next=%2Fact%3Fdo%3Dstop");
        assertThat(act().body()).contains("Log in again").doesNotContain(REACHED);
        logIn("nightshift", PASSWORD);
        assertThat(act().body()).contains(REACHED);
    }

    @Test
    void aPasswordThatWasChangedDuringARestartEndsTheSession() {
        logIn("nightshift", PASSWORD);
        verdict = new Proof.Refused();

        start(LoginMethod.NAME_AND_PASSWORD, people);
        sessions.proveDue();

        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void aDamagedFileOfSessionsKeepsNobodyFromLoggingIn() throws IOException {
        Files.writeString(folder.resolve("sessions-1"), "a b c d e\n");

        start(LoginMethod.NAME_AND_PASSWORD, people);

        assertThat(logIn("nightshift", PASSWORD).status()).isEqualTo(303);
    }

    @Test
    void filesOfSessionsThatAreOverAreRemovedAtTheStart() throws IOException {
        Path old = Files.createFile(folder.resolve("sessions-2"));
        Path young = Files.createFile(folder.resolve("sessions-3"));
        Files.setLastModifiedTime(old, FileTime.from(now.minus(Duration.ofHours(9))));
        Files.setLastModifiedTime(young, FileTime.from(now.minus(Duration.ofHours(7))));

        start(LoginMethod.NAME_AND_PASSWORD, people);

        assertThat(old).doesNotExist();
        assertThat(young).exists();
    }

    @Test
    void oneSessionTooManyEndsTheOldestOfThatName() {
        String other = sessions.begin("dayshift", PASSWORD, Optional.empty(), SecondProof.NONE);
        logIn("nightshift", PASSWORD);
        now = now.plusSeconds(1);
        for (int i = 1; i < Sessions.MOST_OF_A_NAME; i++) {
            sessions.begin("nightshift", PASSWORD, Optional.empty(), SecondProof.NONE);
        }
        assertThat(browser.get("/").status()).isEqualTo(200);

        sessions.begin("nightshift", PASSWORD, Optional.empty(), SecondProof.NONE);

        assertThat(browser.get("/").status()).isEqualTo(303);
        assertThat(LoggedIn.of(sessions, other)).isPresent();
    }

    @Test
    void aLinkFromAnotherSiteIsAskedForOnceMoreSoThatTheCookieComes() {
        String again = "/login?next=%2Fact&again=yes";

        assertThat(browser.get("/login?next=%2Fact", "Sec-Fetch-Site: cross-site")
                        .headers())
                .containsEntry("refresh", "0; url=" + again);
        assertThat(browser.get(again, "Sec-Fetch-Site: cross-site").headers()).doesNotContainKey("refresh");
        logIn("nightshift", PASSWORD);
        assertThat(browser.get(again).headers()).containsEntry("location", "/act");
    }

    @Test
    void onlyTheAddressWithTheSecretLetsIn() throws IOException {
        start(LoginMethod.SECRET_ADDRESS, secret());
        String secret = secret().kept("").orElseThrow();
        assertThat(browser.get("/login").body()).doesNotContain(secret, "<form");
        assertThat(browser.get("/?secret=wrong").status()).isEqualTo(403);
        assertThat(browser.get("/").status()).isEqualTo(303);

        assertThat(browser.get("/?secret=" + secret + "&range=1h").headers()).containsEntry("location", "/?range=1h");

        assertThat(browser.get("/").body()).isEqualTo("'' may administrate");
        assertThat(new Client(server.port())
                        .get("/?secret=" + secret, "Sec-Fetch-Site: cross-site")
                        .headers())
                .containsEntry("refresh", "0; url=/")
                .containsKey("set-cookie");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret().file())))
                .isEqualTo("rw-------");
    }

    @Test
    void aPageOfTheSecretAddressWorksAfterARestartUntilTheSecretIsDeleted() throws IOException {
        start(LoginMethod.SECRET_ADDRESS, secret());
        browser.get("/?secret=" + secret().kept("").orElseThrow());
        String form = "token=" + token();

        start(LoginMethod.SECRET_ADDRESS, secret());
        assertThat(browser.post("/act", form).body()).contains(REACHED);

        Files.delete(secret().file());
        start(LoginMethod.SECRET_ADDRESS, secret());
        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void theConsolesOwnPasswordOnlyReadsAndMayBeWrittenWithAnyEditor() throws IOException {
        Files.writeString(folder.resolve("password"), "a long pass phrase\r\n", StandardCharsets.UTF_16);
        start(LoginMethod.PASSWORD, new OnePassword(new StateFolder(folder), "password", Optional.empty()));

        assertThat(browser.get("/?secret=a+long+pass+phrase").headers()).doesNotContainKey("set-cookie");
        assertThat(logIn("", "wrong").body()).contains("Wrong password.");
        logIn("operator", "a long pass phrase");

        assertThat(browser.get("/").body()).isEqualTo("'' may look");
        assertThat(act().body()).contains("You may only look.");
    }

    @Test
    void aShortPasswordIsRefusedAtTheStart() throws IOException {
        Files.writeString(folder.resolve("secret"), "short\n");

        assertThatThrownBy(this::secret).hasMessageContaining("at least 12 characters");
    }
}
