package dev.holdfast.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.console.http.Client;
import dev.holdfast.console.http.Client.Answer;
import dev.holdfast.console.http.Server;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.console.http.TestServer;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins of a person with a second factor, on the sample pages of {@link LoginTest}. */
class CodeLoginTest {

    private static final String REACHED = "reached the cluster";

    @TempDir
    Path folder;

    private volatile Instant now = Instant.parse("2026-03-01T03:00:00Z");
    private volatile Proof verdict = new Proof.Proven(Role.OPERATE, "phone");
    private volatile Admission admission = new Admission.Granted("the-ticket", "phone", now, 10);

    private final Accounts people = new Accounts() {
        @Override
        public Proof prove(String name, String password) {
            return verdict;
        }

        @Override
        public Proof proveHash(String name, String hash) {
            return verdict;
        }

        @Override
        public Admission admit(String name, String password, String code) {
            return admission;
        }

        @Override
        public ClusterAccess connect(String name, String password) {
            throw Failure.failed(REACHED);
        }
    };

    private Sessions sessions;
    private Server server;
    private Client browser;

    @BeforeEach
    void start() {
        sessions = restarted();
        server = Server.bind(TestServer.LOOPBACK, Optional.empty(), new LoginTest(), SampleReadings.CONFIG)
                .serve(LoginMethod.NAME_AND_PASSWORD, sessions, new Attempts(() -> now, wait -> now = now.plus(wait)));
        browser = new Client(server.port());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void thePasswordAloneOpensNoSessionEvenIfNoVoterAnswers() {
        admission = new Admission.Refused("Wrong code.");
        assertThat(logIn().body()).contains("Wrong code.");

        admission = new Admission.Unknown("silent");
        assertThat(logIn().status()).isEqualTo(503);

        assertThat(browser.get("/").status()).isEqualTo(303);
    }

    @Test
    void aSessionOutlivesARestartButNotItsFactorAndItsTicketIsNotOnDisk() throws IOException {
        logIn();
        assertThat(act().body()).contains(REACHED);
        String saved = Files.readString(folder.resolve("sessions-1"));
        assertThat(saved).doesNotContain("the-ticket");
        String key = saved.split(" ")[0];

        Sessions next = restarted();
        next.proveDue();
        assertThat(next.find(key).map(Session::name)).contains("nightshift");

        verdict = new Proof.Proven(Role.OPERATE, "new-phone");
        now = now.plus(Sessions.PROVE_EVERY);
        next.proveDue();
        assertThat(next.find(key)).isEmpty();
    }

    @Test
    void aSessionWithoutACodeEndsWhenOneIsRequired() {
        verdict = new Proof.Proven(Role.OPERATE);
        admission = new Admission.NotNeeded();
        logIn();

        verdict = new Proof.Proven(Role.OPERATE, Proof.Proven.MISSING);

        assertThat(act().body()).contains("you need a new code").doesNotContain(REACHED);
    }

    private Sessions restarted() {
        return new Sessions(people, () -> now, new StateFolder(folder), "1");
    }

    private Answer logIn() {
        String token = browser.get("/login").field("token");
        return browser.post("/login", "name=nightshift&password=right&code=123456&token=" + token);
    }

    private Answer act() {
        return browser.post("/act", "token=" + browser.get("/nowhere").field("token"));
    }
}
