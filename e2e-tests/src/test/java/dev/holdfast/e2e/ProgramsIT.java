package dev.holdfast.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.TopicTail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Programs use a cluster that requires the second factor, with clients that are none of ours. Each test builds on the one before. */
@NullMarked
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProgramsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Path EXAMPLES = Path.of("../infra/examples").toAbsolutePath();
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java") + " -Xmx256m -XX:TieredStopAtLevel=1";
    private static final String PASSWORD = "correct-horse";
    private static final String VM = "'name':'web-vm','port':80,'requestedState':'stopped','probe':{'kind':'http'},"
            + "'machine':{'memory':'128MiB','accelerator':'emulated','disks':[{'file':'a.raw','size':'8MiB'}]}";

    private final TestCluster cluster;
    private final OutsidePrograms outside;
    private final KcatProgram ci;

    ProgramsIT() throws Exception {
        OutsidePrograms.orSkip();
        Authenticator.orSkip();
        cluster = TestCluster.withoutGuests("programs", Blueprint.of(3, "fast").secured(true));
        cluster.keepFromOthers();
        outside = new OutsidePrograms(cluster.processes().config(), cluster.folder());
        ci = new KcatProgram(cluster, outside, "ci", "--role administrate --guests web-* --expires 90d");
    }

    @BeforeAll
    void requireTheSecondFactorAndAddGuests() throws Exception {
        cluster.holdfast(ExitCode.OK, "security", "user", "add", "oncall", "--role", "administrate");
        Authenticator app = Authenticator.scan(
                cluster.holdfast(ExitCode.OK, "security", "user", "factor", "oncall"), cluster.folder());
        Command.run(
                0,
                Path.of(".."),
                List.of(
                        "env",
                        "HOLDFAST_NO_BUILD=1",
                        "HOLDFAST_USER=oncall",
                        "./holdfast",
                        "login",
                        "--code",
                        app.next(),
                        "--data",
                        cluster.machines().data().toString()));
        cluster.holdfast(ExitCode.OK, "security", "factor", "required");
        for (String name : List.of("web-1", "payroll")) {
            Path file = Files.writeString(
                    cluster.folder().resolve(name + ".yaml"),
                    Files.readString(EXAMPLES.resolve("web-server.yaml")).replace("name: files", "name: " + name)
                            + "environment: {DB_PASSWORD: " + PASSWORD + "}\n");
            cluster.holdfast(ExitCode.OK, "guest", "add", file.toString());
            awaitAnswering(name);
        }
    }

    @AfterAll
    void stop() {
        try (cluster) {
            ci.close();
        }
    }

    @Test
    @Order(1)
    void kcatStopsAndStartsItsGuestAndTheJournalHasItsName() throws Exception {
        assertThat(result(ci.ask("{'request':'RequestStop','guest':'web-1','why':'deploy 42'}")))
                .isEqualTo("accepted");
        cluster.await("web-1 has stopped", SOON, () -> guest("web-1").phase() instanceof GuestPhase.Idle);
        assertThat(result(ci.ask("{'request':'RequestStart','guest':'web-1'}"))).isEqualTo("accepted");
        awaitAnswering("web-1");

        List<String> authors = new ArrayList<>();
        try (TopicTail journal =
                cluster.access().tail(TopicCatalogue.AUDIT_JOURNAL).fromBeginning()) {
            journal.valuesToEnd().forEachRemaining(value -> authors.add(new String(value, UTF_8)));
        }
        assertThat(authors)
                .anyMatch(entry -> entry.contains("ci (proven; a program) asks RequestStop web-1: deploy 42"));
        assertThat(cluster.holdfast(ExitCode.OK, "security", "user", "list"))
                .containsPattern("ci +administrate +proven +none, a program for web-\\*, until 20")
                .contains("all voters enforce it");
    }

    @Test
    @Order(2)
    void anotherGuestAHookAndOtherTopicsAreRefused() throws Exception {
        assertThat(ci.ask("{'request':'RequestStop','guest':'payroll'}")
                        .path("answer")
                        .asText())
                .contains("only the guests web-*");
        JsonNode hook = ci.ask("{'request':'DeclareGuest','spec':{" + VM + ",'replication':{'freeze':['/bin/true']}}}");
        assertThat(result(hook) + " " + hook.path("field").asText()).isEqualTo("refused spec.replication.freeze");
        assertThat(cluster.state().orElseThrow().guests()).containsOnlyKeys("web-1", "payroll");
        assertThat(guest("payroll").isWanted()).isTrue();

        assertThat(ci.ask("{'" + PASSWORD + "':}").path("field").asText())
                .as("a guess is not confirmed by a mask")
                .isEqualTo(PASSWORD);
        KcatProgram.add(cluster, "other", "--role operate --guests payroll");
        for (String use : List.of(
                "-P -t requests.other -l ci.conf",
                "-P -t operator.commands -l ci.conf",
                "-P -t cluster.feed -l ci.conf",
                "-C -e -t guest.specs",
                "-C -e -t cluster.events")) {
            assertThat(outside.run(ci.kcat(use)).complaints()).as(use).content().contains("Topic authorization failed");
        }
    }

    @Test
    @Order(3)
    void badRequestsAreAnsweredAndHoldNothingUp() throws Exception {
        ci.send(
                "{'request':'RequestStop','guest':web-1}",
                "{'request':'RequestStop','gest':'web-1'}",
                "stop it",
                "{'request':'Switchover','guest':'web-1','to':'z'}",
                "{'request':'RequestStart','guest':'web-1'}");

        assertThat(ci.nextAnswer().path("field").asText()).isEqualTo("guest");
        assertThat(ci.nextAnswer().path("answer").asText()).contains("gest is not a known field. Did you mean guest?");
        assertThat(ci.nextAnswer().path("answer").asText()).contains("not valid JSON");
        assertThat(result(ci.nextAnswer())).isEqualTo("refused");
        assertThat(result(ci.nextAnswer())).isEqualTo("accepted");
    }

    @Test
    @Order(4)
    void aDeclarationGetsTheDefaultsAndADrainTheWarningsOfTheCommandLine() throws Exception {
        String declaration = "{'request':'DeclareGuest','spec':{" + VM + "}}";
        assertThat(result(ci.ask(declaration))).isEqualTo("accepted");
        assertThat(guest("web-vm").spec().machine().uuid()).isNotNull();
        assertThat(guest("web-vm").spec().address()).isNotNull();
        assertThat(ci.ask(declaration).path("answer").asText()).contains("is already as the request says");

        String node = guest("payroll").runners().getFirst().node();
        cluster.holdfast(ExitCode.OK, "guest", "set", "payroll", "nodes.allowed=[" + node + "]");
        try (KcatProgram patch = new KcatProgram(cluster, outside, "patch", "--role operate --guests *")) {
            String byHand = cluster.holdfast(ExitCode.OK, "node", "maintenance", "on", node);
            cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", node);
            JsonNode answer = patch.ask("{'request':'BeginMaintenance','node':'" + node + "'}");
            assertThat(answer.at("/warnings/0").asText()).contains("payroll cannot move now");
            assertThat(byHand)
                    .contains(answer.at("/warnings/0").asText())
                    .containsIgnoringCase(answer.path("answer").asText());
            assertThat(result(patch.ask("{'request':'EndMaintenance','node':'" + node + "'}")))
                    .isEqualTo("accepted");
        }
        cluster.holdfast(ExitCode.OK, "guest", "set", "payroll", "nodes.allowed=");
    }

    @Test
    @Order(5)
    void anExpiredAccountIsRefusedAndARemovedOneDoesNotComeBackWithItsName() throws Exception {
        Path late = KcatProgram.add(cluster, "late", "--role operate --guests web-*");
        Path old = Files.copy(late.resolve("late.pem"), cluster.folder().resolve("old.pem"));
        cluster.holdfast(ExitCode.OK, "security", "user", "renew", "late", "--expires", "1s");
        cluster.await(
                "it has expired",
                SOON,
                () -> cluster.holdfast("security", "user", "list").text().contains("EXPIRED"));
        String send = "echo '{\"request\":\"RequestStop\",\"guest\":\"web-1\"}'"
                + " | kcat -F late.conf -P -t requests.late -X message.timeout.ms=5000";
        String withOld = send + " -X ssl.key.location=" + old + " -X ssl.certificate.location=" + old;

        assertThat(outside.run(OutsidePrograms.shell(late, send)).status())
                .as("with the expired certificate")
                .isNotZero();
        assertThat(outside.run(OutsidePrograms.shell(late, withOld)).status())
                .as("with the one before")
                .isZero();
        cluster.await("the refusal", SOON, () -> !ci.answers("late").isEmpty());
        assertThat(ci.answers("late").getFirst().path("answer").asText()).contains("the account late expired");

        cluster.holdfast(ExitCode.OK, "security", "user", "remove", "late");
        KcatProgram.add(cluster, "late", "--role operate --guests payroll");
        assertThat(outside.run(OutsidePrograms.shell(late, withOld)).complaints())
                .content()
                .contains("Topic authorization failed");
        assertThat(outside.run(OutsidePrograms.shell(late, send)).status()).isZero();
        cluster.await(
                "the new account's first request is answered",
                SOON,
                () -> ci.answers("late").size() == 2);
        assertThat(guest("web-1").isWanted()).isTrue();
    }

    @Test
    @Order(6)
    void theFeedAndTheRequestsOutliveTheNodeThatServesThem() throws Exception {
        String once = "{'id':'deploy-43','request':'RequestStop','guest':'web-1'}";
        assertThat(result(ci.ask(once))).isEqualTo("accepted");
        assertThat(result(ci.ask("{'request':'RequestStart','guest':'web-1'}"))).isEqualTo("accepted");
        awaitAnswering("web-1");
        String victim = decider();
        if (!guest("web-1").runners().getFirst().node().equals(victim)) {
            cluster.holdfast(ExitCode.OK, "guest", "switchover", "web-1", "--to", victim, "--wait");
        }
        awaitAnswering("web-1");
        long epoch = guest("web-1").lastWriter().epoch();
        cluster.await(
                "the run has a replica",
                SOON,
                () -> guest("web-1").replicas().values().stream().anyMatch(copy -> copy.epoch() == epoch));
        Path archive = KcatProgram.add(cluster, "archive", "");
        Path sink = archive.resolve("holdfast-events.txt");

        try (OutsidePrograms.Running connect = startConnect(archive);
                OutsidePrograms.Running follower = startFollower()) {
            cluster.await(
                    "both clients read",
                    SOON,
                    () -> !connect.process().isAlive()
                            || !text(sink).isEmpty() && text(follower.written()).contains("Waiting"));
            assertThat(connect.process().isAlive())
                    .as("Connect runs; see %s", connect.complaints())
                    .isTrue();
            int burst = 12;
            ci.send(IntStream.range(0, burst)
                    .mapToObj(_ -> "{'request':'RequestStart','guest':'web-1'}")
                    .toArray(String[]::new));
            List<JsonNode> answers = new ArrayList<>(List.of(ci.nextAnswer()));
            cluster.silenceAndKill(victim);
            IntStream.range(1, burst).forEach(_ -> answers.add(ci.nextAnswer()));
            assertThat(answers)
                    .map(answer -> answer.path("offset").asLong())
                    .isSorted()
                    .doesNotHaveDuplicates();
            assertThat(answers).map(ProgramsIT::result).containsOnly("accepted");
            cluster.awaitLiveness(victim, Liveness.FENCED);
            awaitAnswering("web-1");

            assertThat(ci.ask(once).path("repeated").asBoolean()).isTrue();
            assertThat(guest("web-1").isWanted())
                    .as("the stop was not carried out again")
                    .isTrue();
            cluster.await(
                    "the example has seen the failover",
                    SOON,
                    () -> text(follower.written())
                            .matches("(?s).*NodeFenced: " + victim + ".*StartGuest: web-1.*GuestRecovered: web-1.*"));
            long decisions = cluster.state().orElseThrow().decisions();
            cluster.await(
                    "the sink and kcat have all",
                    SOON,
                    () -> numbersIn(text(sink)).contains(decisions)
                            && numbersOnFeed().contains(decisions));
            assertThat(List.of(numbersIn(text(sink)), numbersOnFeed()))
                    .allSatisfy(numbers -> assertThat(numbers)
                            .isEqualTo(LongStream.rangeClosed(1, numbers.size())
                                    .boxed()
                                    .toList()));
            assertThat(text(sink)).contains("dev.holdfast.NodeFenced");
            assertThat(text(sink).lines().filter(line -> line.contains(PASSWORD)))
                    .as("only the program's own guess")
                    .hasSize(1);
            assertThat(ci.events().stream()
                            .filter(event -> event.path("type").asText().endsWith("CommandAnswered")))
                    .map(event -> event.at("/data/commandId").asText())
                    .containsOnlyOnceElementsOf(answers.stream()
                            .map(answer -> answer.path("commandId").asText())
                            .toList());
            System.out.println("measured: " + numbersIn(text(sink)).size() + " decisions in the sink's file");
        }
    }

    @Test
    @Order(7)
    void theJavaExampleStopsAGuest() throws Exception {
        OutsidePrograms.Ended ended = outside.run(example(ci.folder(), "stop ci.properties ci web-1"));

        assertThat(ended.status())
                .as(text(ended.written()) + text(ended.complaints()))
                .isZero();
        assertThat(result(ci.nextAnswer())).isEqualTo("accepted");
        assertThat(guest("web-1").isWanted()).isFalse();
    }

    @Test
    @Order(8)
    void aProgramRemovesItsVmButNeitherRemovesNorInheritsAPersonsProcess() throws Exception {
        assertThat(result(ci.ask("{'request':'RemoveGuest','guest':'web-1'}"))).isEqualTo("refused");
        assertThat(result(ci.ask("{'request':'RemoveGuest','guest':'web-vm'}"))).isEqualTo("accepted");
        cluster.holdfast(ExitCode.OK, "guest", "remove", "web-1");
        cluster.await(
                "both are forgotten",
                SOON,
                () -> cluster.state().orElseThrow().guests().size() == 1);

        assertThat(ci.ask("{'request':'DeclareGuest','spec':{" + VM.replace("web-vm", "web-1") + "}}")
                        .path("answer")
                        .asText())
                .contains("a person has declared web-1 with command");
        assertThat(result(ci.ask("{'request':'DeclareGuest','spec':{" + VM + "}}")))
                .isEqualTo("accepted");
    }

    @Test
    @Order(9)
    void requestsWaitThroughAStallOfTheLogAndKeepTheirOrder() throws Exception {
        cluster.healLinks();
        cluster.bringUp();
        List<String> requests = IntStream.range(0, 20)
                .mapToObj(number -> "{'id':'stall-" + number + "','request':'Request"
                        + (number % 2 == 0 ? "Stop" : "Disable") + "','guest':'web-vm'}")
                .toList();
        ci.send(requests.toArray(String[]::new));
        List<JsonNode> answers = new ArrayList<>(List.of(ci.nextAnswer()));

        cluster.stallAll();

        requests.stream().skip(1).forEach(_ -> answers.add(ci.nextAnswer()));
        assertThat(answers)
                .map(answer -> answer.path("requestId").asText() + " " + result(answer))
                .containsExactlyElementsOf(IntStream.range(0, 20)
                        .mapToObj(number -> "stall-" + number + " accepted")
                        .toList());
        assertThat(guest("web-vm").requested()).isEqualTo(RequestedState.DISABLED);
        cluster.proveSafety();
    }

    private OutsidePrograms.Running startConnect(Path folder) throws Exception {
        Path classPath = folder.resolve("connect.classpath");
        Command.run(
                0,
                Path.of("connect"),
                List.of(
                        "mvn",
                        "-B",
                        "-q",
                        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                        "-Dmdep.outputFile=" + classPath));
        Files.writeString(
                folder.resolve("worker.properties"),
                Files.readString(EXAMPLES.resolve("connect/worker.properties")).replace(":8083", ":0")
                        + "plugin.discovery=service_load\n");
        return outside.start(OutsidePrograms.shell(
                folder,
                "exec " + JAVA + " -cp " + text(classPath)
                        + " org.apache.kafka.connect.cli.ConnectStandalone worker.properties "
                        + EXAMPLES.resolve("connect/file-sink.properties")));
    }

    private OutsidePrograms.Running startFollower() throws IOException {
        Path certificate = ci.folder().resolve("auditor.pem");
        cluster.holdfast(ExitCode.OK, "security", "certificate", "auditor", "--file", certificate.toString());
        Files.writeString(
                ci.folder().resolve("auditor.properties"),
                text(ci.folder().resolve("ci.properties")).replace("ci.pem", "auditor.pem")
                        + "schema.registry.url=http://a.holdfast:19095,http://b.holdfast:19095,http://c.holdfast:19095\n");
        return outside.start(example(ci.folder(), "follow auditor.properties"));
    }

    private static List<String> example(Path folder, String arguments) {
        Path libraries = Path.of("../services/cli/target/lib").toAbsolutePath();
        return OutsidePrograms.shell(
                folder,
                "exec " + JAVA + " -cp '" + libraries + "/*' " + EXAMPLES.resolve("Failovers.java") + " " + arguments);
    }

    private String decider() {
        return cluster.processes().config().voters().stream()
                .filter(node -> Compose.answer(cluster.httpOf(node), "/metrics")
                        .contains("holdfast_decision_maker{node=\"" + node + "\"} 1"))
                .findFirst()
                .orElseThrow();
    }

    /** The file sink prints each event as Java prints a map. */
    private static List<Long> numbersIn(String sink) {
        return Pattern.compile("[{ ]decision=(\\d+)[,}]")
                .matcher(sink)
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
    }

    private List<Long> numbersOnFeed() {
        return ci.events().stream()
                .filter(event -> event.path("data").has("decision"))
                .map(event -> event.path("id").asLong())
                .toList();
    }

    private static String result(JsonNode answer) {
        return answer.path("result").asText();
    }

    private GuestState guest(String name) {
        return Objects.requireNonNull(cluster.state().orElseThrow().guests().get(name));
    }

    private void awaitAnswering(String name) {
        cluster.await(
                name + " answers",
                SOON,
                () -> guest(name).phase() instanceof GuestPhase.Running running && running.answering());
    }

    private static String text(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
