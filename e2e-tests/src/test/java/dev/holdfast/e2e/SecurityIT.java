package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.OwnCertificates;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.event.NodeEvent.ImpersonationRejected;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestReport.GuestStopped;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.DeadLetter;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.browser.Browser;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A real cluster with access control: who may do what, and what becomes of those who try more. */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class SecurityIT {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration CHECK = Duration.ofSeconds(60);

    private static final TopicPartition BEATS = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
    private static final String PERSON = "nightshift";

    @TempDir
    private Path elsewhere;

    private TestCluster cluster;
    private ClusterConfig config;
    private ClusterSecrets secrets;
    private String replaced;

    @BeforeAll
    void start() {
        cluster = TestCluster.secured("security", Duration.ofSeconds(3));
        config = cluster.machines().config();
        secrets = new ClusterFolder(cluster.machines().data()).secrets();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void nothingIsReadableWithoutCredentials() throws Exception {
        // Kafka's client takes the broker's TLS alert for the length of an answer, and may run out of memory.
        assertThatThrownBy(() -> read(config.brokers(), new Credentials.None()))
                .isInstanceOfAny(KafkaException.class, OutOfMemoryError.class);
        assertThatThrownBy(() -> read(config.brokersForUsers(), new Credentials.None()))
                .isInstanceOfAny(KafkaException.class, OutOfMemoryError.class);
        // A certificate that says the right thing, by somebody else's authority.
        ClusterSecrets foreign = new ClusterSecrets(elsewhere.resolve("foreign"));
        foreign.create(config);
        NodeSecrets made = new NodeSecrets(elsewhere.resolve("foreign-node"));
        foreign.equip(made, config, "a");
        assertThatThrownBy(() -> read(config.brokers(), new Credentials.Certificate(
                        made.identity(ServiceName.BROKER), secrets.authority())))
                .isInstanceOf(SslAuthenticationException.class);
        assertThatThrownBy(() -> read(config.brokersForUsers(), withPassword("operator", "guessed")))
                .isInstanceOf(SaslAuthenticationException.class);
        assertThatThrownBy(() -> read(config.brokersForUsers(), withPassword("nobody", "guessed")))
                .isInstanceOf(SaslAuthenticationException.class);
        assertThat(read(config.brokersForUsers(), user("operator"))).isPositive();
        assertThat(read(config.brokersForUsers(), user("auditor"))).isPositive();
    }

    @Test
    @Order(2)
    void aServiceMayDoWhatItIsForAndNoMore() throws Exception {
        Record command = new OperatorCommand(
                UUID.randomUUID().toString(), "nobody", "", InstantSource.system().instant(),
                new OperatorCommand.RequestStop(cluster.database()));
        for (ServiceName service : List.of(ServiceName.HEARTBEAT, ServiceName.RECOVERY, ServiceName.REPLICATION)) {
            refusedToWrite(service(service), TopicCatalogue.OPERATOR_COMMANDS, cluster.database(), command);
        }
        refusedToWrite(service(ServiceName.QUORUM), TopicCatalogue.NODE_HEARTBEATS, "a", beat("a"));
        Record stop = new StopGuest(cluster.database(), 1, "a", new Incarnation(1, 1), false, "forged");
        for (ServiceName service : List.of(ServiceName.HEARTBEAT, ServiceName.RECOVERY, ServiceName.REPLICATION)) {
            refusedToWrite(service(service), TopicCatalogue.GUEST_COMMANDS, cluster.database(), stop);
        }
    }

    @Test
    @Order(3)
    void anAuditorReadsAndDoesNotWrite() throws Exception {
        Record command = new OperatorCommand(
                UUID.randomUUID().toString(), "nobody", "", InstantSource.system().instant(),
                new OperatorCommand.RequestStop(cluster.database()));
        refusedToWrite(user("auditor"), TopicCatalogue.OPERATOR_COMMANDS, cluster.database(), command);
        try (Admin admin = Admin.create(patient(config.brokersForUsers(), user("auditor")))) {
            Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(BEATS, new OffsetAndMetadata(0));
            assertThatThrownBy(() -> admin.alterConsumerGroupOffsets("holdfast-quorum", offsets).all().get())
                    .hasCauseInstanceOf(AuthorizationException.class);
            admin.alterConsumerGroupOffsets("auditor-dashboard", offsets).all().get();
        }
        refusedToWrite(user("operator"), TopicCatalogue.NODE_HEARTBEATS, "a", beat("a"));
        assertThat(cluster.guest().orElseThrow().requested()).hasToString("STARTED");
    }

    @Test
    @Order(3)
    void aKafkaUiShowsEveryRecordOfEveryTopic() throws Exception {
        KafkaUi.showsEveryRecordOf(cluster);
    }

    /** By another implementation of TLS than Java's. The SCRAM of Debian's librdkafka is refused by Kafka 4. */
    @Test
    @Order(3)
    void aForeignClientIsKnownByACertificate() throws Exception {
        OutsidePrograms.orSkip();
        OutsidePrograms programs = new OutsidePrograms(config, elsewhere);
        Path certificate = elsewhere.resolve("auditor.pem");
        cluster.holdfast(ExitCode.OK, "security", "certificate", "auditor", "--file", certificate.toString());
        String[] login = {
            "--brokers", config.brokers(), "--node", "http://" + config.hostOf("a") + ":" + Ports.HTTP,
            "--certificate", certificate.toString(), "--authority", secrets.authority().toString()
        };
        OutsidePrograms.Ended read = programs.run(example("follow_events.py", login, "--from-beginning", "--to-end"));
        assertThat(read.status()).as(Files.readString(read.complaints())).isZero();
        assertThat(Files.readString(read.written())).contains("settings v1", "signed", cluster.database() + " started on");
        OutsidePrograms.Ended asked = programs.run(example("send_command.py", login, "RequestStop", cluster.database()));
        assertThat(asked.status()).isNotZero();
        assertThat(Files.readString(asked.complaints())).contains("authorization failed");
        assertThat(cluster.guest().orElseThrow().requested()).hasToString("STARTED");
    }

    private static List<String> example(String name, String[] login, String... arguments) {
        return OutsidePrograms.example(name, Stream.concat(Stream.of(arguments), Stream.of(login)).toArray(String[]::new));
    }

    @Test
    @Order(4)
    void oneNodeCannotSpeakForAnother() throws Exception {
        NodeState before = cluster.state().orElseThrow().node("b");
        NodeSecrets a = nodeFolder("a").secrets();
        // With the certificate of a, which may write beats: unsigned, and signed by a's own key. Both are beats that b's next
        // incarnation would send, and that would discharge everything that runs on b.
        Heartbeat forged = beat("b");
        long unsigned = write(a, Optional.empty(), TopicCatalogue.NODE_HEARTBEATS, "b", forged);
        long bySomebodyElse = write(
                a, Optional.of(a.signer(config.clusterId())), TopicCatalogue.NODE_HEARTBEATS, "b", forged);
        // A report that the guest has ended, in the name of its node: it would be started elsewhere beside itself.
        String owner = cluster.owner();
        String other = owner.equals("a") ? "b" : "a";
        NodeState running = cluster.state().orElseThrow().node(owner);
        GuestStopped ended = new GuestStopped(
                cluster.database(), cluster.epoch(), owner, running.incarnation(), running.sentAt(), false, "forged");
        long report = write(
                nodeFolder(other).secrets(), Optional.of(nodeFolder(other).secrets().signer(config.clusterId())),
                TopicCatalogue.GUEST_REPORTS, cluster.database(), ended);

        cluster.await("all three are rejected", SOON, () -> cluster.events(ImpersonationRejected.class).size() == 3);
        assertThat(cluster.events(ImpersonationRejected.class))
                .contains(
                        new ImpersonationRejected("b", "node.heartbeats", unsigned, "it is not signed"),
                        new ImpersonationRejected(
                                "b", "node.heartbeats", bySomebodyElse, "its signature is not by this node's key"),
                        new ImpersonationRejected(
                                owner, "guest.reports", report, "its signature is not by this node's key"));
        assertThat(letters()).contains(
                "node.heartbeats@" + unsigned, "node.heartbeats@" + bySomebodyElse, "guest.reports@" + report);
        assertThat(cluster.state().orElseThrow().node("b").incarnation()).isEqualTo(before.incarnation());
        assertThat(cluster.guest().orElseThrow().runners()).hasSize(1);
        assertThat(cluster.events(StartGuest.class)).hasSize(1);
        assertThat(cluster.events(NodeFenced.class)).isEmpty();
        cluster.proveSafety();
    }

    @Test
    @Order(5)
    @Tag("release")
    void certificatesAreReplacedWhileEverythingGoesOn() throws Exception {
        int lapses = cluster.events(NodeLapsed.class).size();
        BigInteger before = serial("a", ServiceName.HEARTBEAT);
        cluster.beginLoad();
        cluster.holdfast(ExitCode.OK, "security", "renew");
        assertThat(serial("a", ServiceName.HEARTBEAT)).isNotEqualTo(before);
        // What stands goes on. What begins uses the new ones: every connection of a machine that is switched on again.
        String other = config.nodes().stream().filter(node -> !node.equals(cluster.owner())).findFirst().orElseThrow();
        cluster.holdfast(ExitCode.OK, "node", "drain", nodeFolder(other).root().toString(), "--who", "systemd");
        assertThat(cluster.holdfast(ExitCode.OK, "events")).contains("node " + other + " (proven; says systemd) asks ShutdownNode");
        cluster.holdfast(ExitCode.OK, "node", "stop", other);
        cluster.start(other);
        cluster.awaitLive(other);
        assertThat(logOf(cluster.owner())).contains("certificates were read anew");
        LoadReport report = cluster.load().checkAfter(System.nanoTime(), CHECK);
        cluster.load().close();
        assertThat(report.rowsLostLater() + report.rowsCorrupt()).as("rows lost or corrupt").isZero();
        assertThat(cluster.events(NodeFenced.class)).isEmpty();
        assertThat(cluster.events(NodeLapsed.class).stream().skip(lapses)
                        .filter(lapsed -> !lapsed.node().equals(other)))
                .as("lapses of nodes that were not stopped").isEmpty();
    }

    /** StalledClusterIT does so on a busy machine. */
    @Test
    @Order(6)
    @Tag("release")
    void allHandshakesAtOnceCostNoLease() {
        cluster.awaitCalm();
        long epoch = cluster.epoch();
        int lapses = cluster.events(NodeLapsed.class).size();
        cluster.stallAll();
        cluster.awaitCalm();
        assertThat(cluster.events(NodeLapsed.class)).hasSize(lapses);
        assertThat(cluster.epoch()).isEqualTo(epoch);
    }

    @Test
    @Order(6)
    void anExpiredCertificateIsRefusedWithItsSubjectAndDate() throws Exception {
        NodeSecrets expired = new NodeSecrets(elsewhere.resolve("expired"));
        secrets.issue(expired, config, "a", Duration.ofSeconds(-30));
        assertThatThrownBy(() -> read(config.brokers(), expired.of(ServiceName.HEARTBEAT)))
                .isInstanceOf(KafkaException.class);
        String end = Authority.certificate(expired.identity(ServiceName.HEARTBEAT)).getNotAfter().toInstant().toString();
        String said = "a connection was refused: the certificate of CN=heartbeat,OU=a,O=holdfast expired at " + end;
        cluster.await("a broker says so", SOON, () -> config.nodes().stream().anyMatch(node -> logOf(node).contains(said)));
    }

    @Test
    @Order(7)
    @Tag("release")
    void aPasswordChangesWithoutARestart() throws Exception {
        Path before = Files.copy(secrets.passwordOf("auditor"), elsewhere.resolve("before"));
        Credentials old = new Credentials.NameAndPassword("auditor", before, secrets.authority());
        assertThat(read(config.brokersForUsers(), old)).isPositive();
        cluster.holdfast(ExitCode.OK, "security", "password", "auditor");
        assertThat(Files.readString(secrets.passwordOf("auditor"))).isNotEqualTo(Files.readString(before));
        cluster.await("the new one is accepted", SOON, () -> accepts(user("auditor")));
        cluster.await("the old one is not", SOON, () -> !accepts(old));
    }

    @Test
    @Order(8)
    void aPersonMayWhatTheirRoleAllowsAndTheLogHasTheirName() {
        cluster.holdfast(ExitCode.USAGE, "security", "user", "add", "Broker");
        cluster.holdfast(ExitCode.OK, "security", "user", "add", "NightShift");
        // It brings the rules up to date, and leaves those of people.
        cluster.holdfast(ExitCode.OK, "up");
        cluster.await("the brokers know the person", CHECK, () -> accepts(user(PERSON)));
        OperatorCommand.Request start = new OperatorCommand.RequestStart(cluster.database());
        GuestSpec spec = cluster.guest().orElseThrow().spec();
        try (ClusterAccess access = ClusterAccess.as(config, user(PERSON))) {
            Operator person = new Operator(access, "somebody else", "", CHECK);
            assertThatThrownBy(() -> person.ask(start)).hasMessageContaining("has the role look, but this needs the role operate");

            changeAccess("user", "role", PERSON, "administrate");
            assertThat(person.declare(spec).accepted()).isTrue();

            changeAccess("user", "role", PERSON, "Operate");
            person.ask(start);
            assertThatThrownBy(() -> person.declare(spec)).hasMessageContaining("needs the role administrate");
        }
        assertThat(cluster.holdfast(ExitCode.OK, "events")).contains(PERSON + " (proven; says somebody else) asks RequestStart");
        assertThat(cluster.holdfast(ExitCode.OK, "security", "user", "list")).containsPattern(PERSON + " +operate +proven");
    }

    @Test
    @Order(8)
    void aRevokedCertificateLosesTheConnectionThatItHas() throws Exception {
        Credentials.Certificate laptop = certificateOf("operator");
        try (Admin admin = Admin.create(patient(config.brokers(), laptop))) {
            assertThat(admin.listTopics().names().get()).isNotEmpty();
            changeAccess("revoke", laptop.identity().toString());
            cluster.await("it is refused", CHECK, () -> admin.listTopics().names().toCompletionStage()
                    .handle((_, failed) -> failed != null && causes(failed).stream().anyMatch(SslAuthenticationException.class::isInstance))
                    .toCompletableFuture().join());
        }
        assertThat(cluster.holdfast(ExitCode.OK, "security", "list")).containsPattern("user +revoked .*CN=operator");
    }

    @Test
    @Order(10)
    void eachPortAnswersEachCallerAsThePageSays() throws Exception {
        NodeSecrets added = new NodeSecrets(elsewhere.resolve("d"));
        secrets.equip(added, config.with(List.of(new NonVoter("d", 4, null))), "d");
        changeAccess("user", "add", "oncall", "--role", "administrate");
        changeAccess("user", "factor", "oncall");
        cluster.await("the brokers know the person", CHECK, () -> accepts(user("oncall")));
        Map<String, List<Credentials>> callers = Map.of(
                "password without its code", List.of(user("oncall")),
                "nobody", List.of(),
                "auditor", List.of(user("auditor"), certificateOf("auditor")),
                "operator", List.of(user("operator"), certificateOf("operator")),
                "role operate", List.of(user(PERSON)),
                "other voter", allOf(nodeFolder(replaced).secrets(), true),
                "other node", allOf(added, false),
                "removed node", allOf(removedMachine(), true));
        PortTable table = new PortTable(cluster, cluster.owner(), withPassword(PERSON, "guessed"));
        Map<String, Map<Integer, String>> answers = new TreeMap<>();
        for (Map.Entry<String, List<Credentials>> caller : callers.entrySet()) {
            answers.put(caller.getKey(), table.answersTo(caller.getValue()));
        }
        assertThat(answers).isEqualTo(PortTable.documented());
    }

    /** With certificates that it has made since. */
    private NodeSecrets removedMachine() throws IOException {
        try (Stream<Path> files = Files.find(cluster.machines().data(), 5,
                (file, _) -> file.toString().matches(".*replaced.*/security/node.key"))) {
            NodeSecrets removed = new NodeSecrets(files.findFirst().orElseThrow().getParent());
            assertThat(new OwnCertificates(config, replaced, removed).renewDue(Instant.now().plus(Authority.VALID))).isTrue();
            return removed;
        }
    }

    private static List<Credentials> allOf(NodeSecrets node, boolean isVoter) {
        return List.of(node.of(ServiceName.RECOVERY), node.of(ServiceName.REPLICATION), node.localLogin(isVoter).orElseThrow());
    }

    @Test
    @Order(11)
    @Tag("release")
    void theAuthorityIsReplacedWithoutItsKeyWhileTheClusterRuns() throws Exception {
        int fencings = cluster.events(NodeFenced.class).size();
        Credentials old = certificateOf("auditor");
        Files.delete(secrets.folder().resolve("authority.key"));
        changeAccess("authority", "renew");
        cluster.await("doctor says so", CHECK, () -> cluster.holdfast("doctor").text().contains("an old authority is still trusted"));
        assertThat(read(config.brokers(), old)).as("both are trusted").isPositive();

        changeAccess("authority", "retire");
        assertThatThrownBy(() -> read(config.brokers(), old)).isInstanceOf(SslAuthenticationException.class);
        assertThat(read(config.brokers(), certificateOf("auditor"))).isPositive();
        cluster.await("connections under the old one end", CHECK,
                () -> config.nodes().stream().allMatch(node -> logOf(node).contains("a connection was ended: the authority of")));
        cluster.awaitAnswering();
        cluster.await("copies travel under the new one", CHECK,
                () -> cluster.holdfast("replicate", "now", cluster.database()).code() == ExitCode.OK);
        assertThat(cluster.events(NodeFenced.class)).hasSize(fencings);
    }

    @Test
    @Order(10)
    void theConsoleShowsNothingWithoutALoginAndActsUnderTheProvenName() throws Exception {
        Browser.orSkip();
        String password = Files.readString(secrets.passwordOf(PERSON)).strip();
        try (ConsoleProcess console = new ConsoleProcess(cluster.folder(), "--data", cluster.machines().data().toString());
                Browser browser = Browser.start(elsewhere.resolve("browser"))) {
            ConsolePage page = new ConsolePage(browser.newTab());
            page.tab().open(console.url("/guest?name=" + cluster.database()));
            page.fill("#name", PERSON);
            assertThat(page.fetch("/stream", "")).startsWith("401");
            page.fill("#password", "guessed");
            page.use("form button");
            assertThat(page.await("#notice")).containsIgnoringCase("password").doesNotContain("cannot be checked");
            page.fill("#password", password);
            page.use("form button");
            page.await("#me", PERSON + " may operate");
            page.await("#subject", cluster.database());
            page.await(ConsolePage.WELL);

            assertThat(page.fetch("/act", "method: 'POST', body: new URLSearchParams('do=stop&why=x&guest=" + cluster.database() + "')"))
                    .startsWith("403");
            page.tab().open(console.url("/act?do=claim&guest=" + cluster.database()));
            page.fill("#act-why", "from the console");
            page.use("#act button");
            page.await("#answer:not(:has(~ progress))");
            assertThat(cluster.holdfast(ExitCode.OK, "events")).containsPattern(PERSON + " \\(proven.*from the console");

            page.use("#logout button");
            page.await("#password");
            assertThat(page.fetch("/stream", "")).startsWith("401");
            assertThat(page.fetch("/", "")).startsWith("401").doesNotContain(cluster.database());
        }
    }

    @Test
    @Order(12)
    void aPersonWhoWasRemovedIsRefused() throws IOException {
        Credentials before = withPassword(PERSON, Files.readString(secrets.passwordOf(PERSON)));
        changeAccess("user", "remove", PERSON);
        assertThat(new PortTable(cluster, cluster.owner(), before).answersTo(List.of())).isEqualTo(PortTable.documented().get("nobody"));
    }

    /** The command does not wait for a node that is too busy to answer. */
    private void changeAccess(String... arguments) {
        cluster.holdfast(ExitCode.OK, Stream.concat(Stream.of("security"), Stream.of(arguments)).toArray(String[]::new));
        long version = AccessLog.inForce(cluster.access()).version();
        cluster.await("all nodes have the list", CHECK, () -> AccessReports.of(config, config.nodes()).values().stream()
                .filter(report -> report.version() == version).count() == config.nodes().size());
    }

    private Credentials.Certificate certificateOf(String user) {
        Path file = elsewhere.resolve(user + "-" + System.nanoTime() + ".pem");
        cluster.holdfast(ExitCode.OK, "security", "certificate", user, "--file", file.toString());
        return new Credentials.Certificate(file, secrets.authority());
    }

    /** With Kafka's own timeouts. */
    private static Map<String, Object> patient(String brokers, Credentials credentials) {
        Map<String, Object> settings = new HashMap<>(credentials.settings());
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers);
        return settings;
    }

    @Test
    @Order(9)
    void aFailoverIsWhatItIsWithoutAccessControlAndAnotherMachineTakesTheLostOnesPlaceWithAKeyOfItsOwn() {
        String lost = cluster.owner();
        String before = cluster.state().orElseThrow().settings().nodeKeys().get(lost);
        replaced = lost;
        cluster.kill(lost);
        cluster.awaitAnsweringElsewhere(lost);
        cluster.awaitLiveness(lost, Liveness.FENCED);
        cluster.proveNobodyFencedBut(lost);
        cluster.holdfast(ExitCode.OK, "node", "replace", lost, "--why", "the disk is gone");
        assertThat(cluster.state().orElseThrow().settings().nodeKeys().get(lost)).isNotEqualTo(before);
        cluster.start(lost);
        cluster.awaitLive(lost);
        cluster.awaitReplicated();
        cluster.proveSafety();
    }

    @Test
    @Order(13)
    void secretsAppearInNoLogNoRecordAndNoProcessList() throws Exception {
        List<String> all = secretTexts();
        assertThat(all).hasSizeGreaterThan(20);
        try (Stream<Path> files = Files.walk(cluster.machines().data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                // Kafka's indexes hold numbers alone, in files of 10 MB each.
                if (!file.toString().matches(".*/security/.*|.*index")) {
                    assertHoldsNone(file, all);
                }
            }
        }
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            for (Path process : processes.filter(each -> each.getFileName().toString().matches("\\d+")).toList()) {
                for (String list : List.of("cmdline", "environ")) {
                    assertHoldsNone(process.resolve(list), all);
                }
            }
        }
    }

    /** Passwords, and a line of each private key: logs, topics as the brokers keep them, and whatever else lies there. */
    private List<String> secretTexts() throws IOException {
        List<String> texts = new ArrayList<>();
        for (String user : ClusterSecrets.USERS) {
            texts.add(Files.readString(secrets.passwordOf(user)).strip());
        }
        try (Stream<Path> files = Files.walk(cluster.machines().data())) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> each.toString().matches(".*/security/.*\\.(pem|key)")).toList()) {
                List<String> lines = Files.readAllLines(file);
                if (lines.getFirst().contains("PRIVATE")) {
                    // Its end: keys of one kind begin alike.
                    String last = lines.get(lines.indexOf("-----END PRIVATE KEY-----") - 1);
                    texts.add(last.substring(Math.max(0, last.length() - 28)));
                }
            }
        }
        return texts;
    }

    private static void assertHoldsNone(Path file, List<String> secretTexts) {
        try {
            String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            assertThat(secretTexts.stream().filter(content::contains)).as("secrets in %s", file).isEmpty();
        } catch (IOException gone) {
            // A process that has ended, a segment that was deleted.
        }
    }

    private NodeFolder nodeFolder(String node) {
        return new ClusterFolder(cluster.machines().data()).node(node);
    }

    private Credentials service(ServiceName service) {
        return nodeFolder("a").secrets().of(service);
    }

    private Credentials user(String name) {
        return new Credentials.NameAndPassword(name, secrets.passwordOf(name), secrets.authority());
    }

    private Credentials withPassword(String name, String password) {
        try {
            Path file = Files.writeString(elsewhere.resolve("password-" + System.nanoTime()), password);
            return new Credentials.NameAndPassword(name, file, secrets.authority());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean accepts(Credentials credentials) {
        try {
            return read(config.brokersForUsers(), credentials) > 0;
        } catch (SaslAuthenticationException refused) {
            return false;
        }
    }

    /** How many beats stand on the log, as somebody reads it. */
    private long read(String brokers, Credentials credentials) {
        ClientSettings settings = new ClientSettings(brokers, "security-it", credentials);
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.reader("reader"))) {
            TopicPartition log = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
            consumer.assign(List.of(log));
            consumer.seekToBeginning(List.of(log));
            long read = 0;
            long end = System.nanoTime() + SOON.toNanos();
            while (read == 0 && System.nanoTime() < end) {
                read += consumer.poll(Duration.ofMillis(500)).count();
            }
            return read;
        }
    }

    private void refusedToWrite(Credentials credentials, Topic topic, String key, Record body) throws Exception {
        boolean isUser = credentials instanceof Credentials.NameAndPassword;
        ClientSettings settings =
                new ClientSettings(isUser ? config.brokersForUsers() : config.brokers(), "security-it", credentials);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings.producer("writer", SOON))) {
            assertThatThrownBy(() -> producer.send(encoder(Optional.empty()).record(topic, key, body)).get())
                    .as("%s writes to %s", credentials, topic)
                    .satisfies(thrown -> assertThat(causes(thrown)).hasAtLeastOneElementOfType(AuthorizationException.class));
        }
    }

    /** A producer that was refused once says so of all that follows, around the reason. */
    private static List<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).toList();
    }

    /** @return the offset */
    private long write(NodeSecrets as, Optional<RecordSigner> signer, Topic topic, String key, Record body) throws Exception {
        ServiceName service = body instanceof NodeMessage ? ServiceName.HEARTBEAT : ServiceName.RECOVERY;
        ClientSettings settings = new ClientSettings(config.brokers(), "security-it", as.of(service));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings.producer("writer", SOON))) {
            return producer.send(encoder(signer).record(topic, key, body)).get().offset();
        }
    }

    private static RecordEncoder encoder(Optional<RecordSigner> signer) {
        return new RecordEncoder(codecs(), new Source("holdfast", "b", "heartbeat"), InstantSource.system(), signer);
    }

    private static Codecs codecs() {
        return new Codecs(SchemaIds.derived(SchemaCatalogue.load()));
    }

    /** The first beat of a machine that was switched off and on again. */
    private Heartbeat beat(String node) {
        NodeState now = cluster.state().orElseThrow().node(node);
        return new Heartbeat(
                node, cluster.state().orElseThrow().settings().heartbeatTopicId(),
                new Incarnation(now.incarnation().boot() + 1, 1), UUID.randomUUID().toString(), 1, Map.of(), -1, 0,
                Duration.ofSeconds(1), Duration.ofSeconds(7), Duration.ofSeconds(3), "process", 1, Map.of(), null);
    }

    private List<String> letters() {
        List<String> letters = new ArrayList<>();
        ClientSettings settings = new ClientSettings(config.brokersForUsers(), "security-it", user("auditor"));
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.reader("letters"))) {
            TopicPartition partition = new TopicPartition(TopicCatalogue.DEAD_LETTERS.name(), 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            TopicReader reader = new TopicReader(consumer, new RecordDecoder(codecs()));
            while (consumer.position(partition) < end) {
                for (Received received : reader.poll(Duration.ofMillis(500))) {
                    if (received instanceof Received.Message message && message.body() instanceof DeadLetter letter) {
                        letters.add(letter.letterKey());
                    }
                }
            }
        }
        return letters;
    }

    private BigInteger serial(String node, ServiceName service) throws IOException {
        return Authority.certificate(nodeFolder(node).secrets().identity(service)).getSerialNumber();
    }

    private String logOf(String node) {
        try {
            return Files.readString(nodeFolder(node).logs().resolve("node.log"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
