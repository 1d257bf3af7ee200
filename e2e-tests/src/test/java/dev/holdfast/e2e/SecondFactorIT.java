package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.FactorPeers;
import dev.holdfast.cluster.wire.RequestClient;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.browser.Browser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A cluster turns the second factor on, and lives with it. Each test builds on the one before. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecondFactorIT {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String PERSON = "oncall";

    private TestCluster cluster;
    private ClusterConfig config;
    private ClusterFolder data;
    private Authenticator app;
    private List<String> recovery;

    @BeforeAll
    void start() throws IOException {
        Authenticator.orSkip();
        cluster = TestCluster.withoutGuests("factor", Blueprint.of(3, "default").secured(true));
        cluster.keepFromOthers();
        config = cluster.machines().config();
        data = new ClusterFolder(cluster.machines().data());
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theSwitchWaitsUntilEverybodyHasLoggedInWithACode() throws Exception {
        assertThat(security(ExitCode.FAILED, "factor", "required")).contains("no person has the role administrate");
        security(ExitCode.OK, "user", "add", PERSON, "--role", "administrate");
        assertThat(security(ExitCode.FAILED, "factor", "required")).contains(PERSON + " has no second factor");

        String printed = security(ExitCode.OK, "user", "factor", PERSON);
        app = Authenticator.scan(printed, cluster.folder());
        recovery = printed.lines()
                .map(String::strip)
                .filter(line -> line.matches("(\\w{4}-){3}\\w{4}"))
                .toList();
        assertThat(recovery).hasSize(10).doesNotHaveDuplicates();
        assertThat(security(ExitCode.USAGE, "user", "factor", PERSON)).contains("--replace");
        assertThat(security(ExitCode.FAILED, "factor", "required")).contains("has not logged in with a code yet");

        assertThat(asPerson(ExitCode.OK, "login", "--code", app.next())).contains("is logged in until");
        security(ExitCode.OK, "factor", "required");
        assertThat(security(ExitCode.OK, "user", "list"))
                .containsPattern(PERSON + " +administrate +proven +since .*Z, 10 recovery codes")
                .containsPattern("operator +look")
                .contains("all voters enforce it");
    }

    @Test
    @Order(2)
    void commandsNeedTheTicketExceptThoseOfRoot() throws Exception {
        asPerson(ExitCode.OK, "node", "maintenance", "on", "c");
        asPerson(ExitCode.OK, "logout");
        assertThat(asPerson(ExitCode.FAILED, "node", "maintenance", "off", "c")).contains("holdfast login");
        assertThat(cluster.state().orElseThrow().node("c").maintenance()).isTrue();

        cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", "c");
    }

    @Test
    @Order(3)
    void aStolenPasswordChangesNothingOnAnyPortAndNeitherDoesTheOperator() throws Exception {
        // It brings the brokers' rules up to date.
        cluster.holdfast(ExitCode.OK, "up");
        Path certificate = cluster.folder().resolve("operator.pem");
        security(ExitCode.OK, "certificate", "operator", "--file", certificate.toString());
        Credentials byCertificate =
                new Credentials.Certificate(certificate, data.secrets().authority());
        PortTable table = new PortTable(cluster, "a", user(PERSON));

        assertThat(table.answersTo(List.of())).isEqualTo(PortTable.documented().get("password without its code"));
        assertThat(table.answersTo(List.of(user("operator"), byCertificate)))
                .isEqualTo(PortTable.documented().get("auditor"));
        assertThat(List.of(user(PERSON), byCertificate, data.node("a").secrets().of(ServiceName.RECOVERY)))
                .as("who may not fetch the keys")
                .allSatisfy(caller -> assertThat(new FactorPeers(new PeerTls(caller), config::addressOf, SOON)
                                .exchange(config.voters(), List.of()))
                        .isEmpty());
    }

    @Test
    @Order(4)
    void theConsoleAsksForTheCode() throws Exception {
        Browser.orSkip();
        try (ConsoleProcess console = new ConsoleProcess(
                        cluster.folder(), "--data", data.root().toString());
                Browser browser = Browser.start(cluster.folder().resolve("browser"))) {
            ConsolePage page = new ConsolePage(browser.newTab());
            page.tab().open(console.url("/"));
            logIn(page, PERSON, "");
            page.await("#notice", "Enter the 6 digits");
            assertThat(page.fetch("/stream", "")).startsWith("401");
            logIn(page, PERSON, app.at(Instant.now().minusSeconds(3600)));
            page.await("#notice", "The clock of node a shows");
            page.proveAccessible("login-wrong-code");

            logIn(page, PERSON, app.next());
            page.await("#me", PERSON + " may administrate");
            page.tab().open(console.url("/act?do=maintenance-on&node=c"));
            page.fill("#act-why", "with a code");
            page.use("#act button");
            cluster.await(
                    "the order counts",
                    SOON,
                    () -> cluster.state().orElseThrow().node("c").maintenance());
            page.await("#answer");
            cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", "c");

            page.tab().open(console.url("/"));
            page.use("#logout button");
            logIn(page, "operator", "");
            page.await("#me", "operator may look");
        }
    }

    @Test
    @Order(5)
    void wrongCodesLockUntilTheAdministratorUnlocks() throws Exception {
        String wrong = app.at(Instant.now().minusSeconds(3600));
        for (int tried = 0; tried < FactorUse.MOST_WRONG; tried++) {
            assertThat(logIn(wrong)).contains("Wrong code");
        }
        String right = app.next();
        assertThat(logIn(right)).contains("is locked");
        assertThat(security(ExitCode.OK, "user", "list")).contains("LOCKED");

        security(ExitCode.OK, "user", "factor", PERSON, "--unlock");

        assertThat(logIn(right)).startsWith("a ticket");
        assertThat(logIn(right)).contains("used already");
    }

    @Test
    @Order(6)
    void theSecretsAreInNoTopicLogExportOrSupportFile() throws Exception {
        String key = Files.readString(data.node("a").secrets().factors()).split(" ")[0];
        String[] secrets = {
            app.secret(),
            key.substring(0, 40),
            key.substring(40),
            new String(HexFormat.of().parseHex(key, 0, 40), StandardCharsets.ISO_8859_1),
            recovery.getFirst()
        };
        Path support = cluster.folder().resolve("support.zip");
        cluster.holdfast(ExitCode.OK, "support", support.toString());
        cluster.holdfast(ExitCode.OK, "export", data.root().resolve("journal").toString(), "--with-passwords");

        try (FileSystem zip = FileSystems.newFileSystem(support);
                Stream<Path> files = Stream.concat(Files.walk(zip.getPath("/")), Files.walk(data.root()))) {
            assertThat(files.filter(Files::isRegularFile)
                            // Kafka's indexes hold numbers alone, in files of 10 MB each.
                            .filter(file -> !file.toString().endsWith("index") && holdsAny(file, secrets)))
                    .containsExactlyInAnyOrderElementsOf(config.voters().stream()
                            .map(voter -> data.node(voter).secrets().factors())
                            .toList());
        }
    }

    @Test
    @Order(7)
    void aNewMachineChecksCodesWithoutAQuorumAndForgetsNoneAtARestart() throws Exception {
        assertThat(logIn(recovery.get(0))).startsWith("a ticket");
        cluster.kill("a");
        assertThat(logIn(recovery.get(0))).as("by b").contains("used already");
        cluster.awaitLiveness("a", Liveness.FENCED);
        assertThat(security(ExitCode.OK, "user", "list")).contains("NOT PROVEN: a does not answer");
        cluster.holdfast(ExitCode.OK, "node", "replace", "a", "--why", "the disk is gone");
        assertThat(data.node("a").secrets().factors()).doesNotExist();
        cluster.start("a");
        cluster.awaitLive("a");
        cluster.await(
                "a has the key",
                SOON,
                () -> Files.exists(data.node("a").secrets().factors()));

        cluster.kill("b", "c");
        assertThat(logIn(recovery.get(0))).contains("used already");
        assertThat(asPerson(ExitCode.OK, "login", "--code", app.next())).contains("Recovery codes left: 9");
        assertThat(logIn(recovery.get(1))).startsWith("a ticket");

        cluster.kill("a");
        cluster.start("a");
        // No voter starts alone. This one has not seen that code.
        cluster.start("b");
        FactorPeers voters =
                new FactorPeers(new PeerTls(data.secrets().administrator().orElseThrow()), config::addressOf, SOON);
        cluster.await(
                "a answers",
                SOON,
                () -> !voters.exchange(List.of("a"), List.of()).isEmpty());
        assertThat(logIn(recovery.get(1))).contains("used already");
        assertThat(logIn(recovery.get(2))).startsWith("a ticket");
    }

    private static boolean holdsAny(Path file, String[] texts) {
        try {
            return Stream.of(texts).anyMatch(Files.readString(file, StandardCharsets.ISO_8859_1)::contains);
        } catch (IOException gone) {
            return false;
        }
    }

    private void logIn(ConsolePage page, String name, String code) throws Exception {
        page.fill("#name", name);
        page.fill("#password", Files.readString(data.secrets().passwordOf(name)).strip());
        if (!code.isEmpty()) {
            page.fill("#code", code);
        }
        page.use("form button");
    }

    private String logIn(String code) {
        return new RequestClient(config, user(PERSON)).logIn(code).toString();
    }

    private Credentials user(String name) {
        return new Credentials.NameAndPassword(
                name, data.secrets().passwordOf(name), data.secrets().authority());
    }

    private String security(int expected, String... arguments) {
        return cluster.holdfast(
                expected,
                Stream.concat(Stream.of("security"), Stream.of(arguments)).toArray(String[]::new));
    }

    private String asPerson(int expected, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("env", "HOLDFAST_NO_BUILD=1", "HOLDFAST_USER=" + PERSON, "./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.root().toString()));
        return Command.run(expected, Path.of(".."), command);
    }
}
