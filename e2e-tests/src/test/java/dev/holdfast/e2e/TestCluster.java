package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.audit.check.Audit;
import dev.holdfast.audit.check.AuditResult;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadClient;
import dev.holdfast.lab.load.LoadListener;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.JournalEnd;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A real cluster of three nodes on this machine, in the words of an end-to-end test: what is done to it, what is
 * waited for, and what must hold afterwards whatever was done.
 *
 * <p>A test class joins the nodes of the class before it by asking for the same kind of cluster, for example with
 * {@link #withDatabase(String, Duration)}, and closing it at its end. It gets a database of its own, {@link #database()},
 * and sees only events since then. It may kill, cut and freeze whatever it likes: all nodes are brought back for the next
 * class. If it leaves them so that this cannot be done, it says so with {@link #keepFromOthers()}. Classes of one kind
 * stand together by {@code @Order}: 1 to 99 are those of a plain cluster.
 */
final class TestCluster implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration UP = Duration.ofMinutes(3);
    private static final int PORT = 9092;
    private static final int WARNINGS_SHOWN = 5;
    private static final int LONGEST_WARNING = 300;

    private final Path folder;
    private final Machines machines;
    private final String database;
    private final ClusterAccess access;
    private final StateReader states;
    private LoadClient load;
    private volatile AddressRelay clientsGoTo;
    private long decidedBefore;
    private boolean isForOthers;

    private TestCluster(Path folder, Machines machines, String database) {
        this.folder = folder;
        this.machines = machines;
        this.database = database;
        this.access = ClusterAccess.to(machines.config(), new ClusterFolder(machines.data()));
        this.states = new StateReader(access);
    }

    /** Starts three nodes with profile fast and a database under replication, and waits until all of it is well. */
    static TestCluster withDatabase(String name, Duration interval) {
        return withDatabase(name, interval, RestartPolicy.DEFAULT);
    }

    /** As {@link #withDatabase(String, Duration)}, with another restart policy. */
    static TestCluster withDatabase(String name, Duration interval, RestartPolicy restart) {
        return withDatabase(name, interval, restart, Blueprint.of(3, "fast"));
    }

    /** As {@link #withDatabase(String, Duration)}, with a schema registry. */
    static TestCluster withRegistry(String name, Duration interval, URI registry) {
        Blueprint plain = Blueprint.of(3, "fast");
        return withDatabase(name, interval, RestartPolicy.DEFAULT,
                new Blueprint(plain.name(), plain.nodes(), plain.profile(), Optional.of(registry), Optional.empty(), false));
    }

    /** As {@link #withDatabase(String, Duration)}, with volumes on ZFS: {@code {node}} in the dataset is the node's name. */
    static TestCluster withDatabaseOnZfs(String name, Duration interval, String dataset) {
        Blueprint plain = Blueprint.of(3, "fast");
        return withDatabase(name, interval, RestartPolicy.DEFAULT,
                new Blueprint(plain.name(), plain.nodes(), plain.profile(), Optional.empty(), Optional.of(dataset), false));
    }

    /** Starts three nodes with profile fast on data of an older release, with a guest of that name among it. */
    static TestCluster onData(Path data, String guest) {
        return on(SharedMachines.on(data, data.resolveSibling("evidence")), guest);
    }

    /** As {@link #onData}, on nodes of which some may run already. */
    static TestCluster on(LocalMachines machines, String guest) {
        return new TestCluster(machines.data().getParent(), machines, guest).started(_ -> { });
    }

    /** As {@link #withDatabase(String, Duration)}, with access control. */
    static TestCluster secured(String name, Duration interval) {
        return withDatabase(name, interval, RestartPolicy.DEFAULT, Blueprint.of(3, "default").secured(true));
    }

    /** As {@link #withDatabase(String, Duration, RestartPolicy)}, on such nodes. */
    static TestCluster withDatabase(
            String name, Duration interval, RestartPolicy restart, Blueprint blueprint) {
        return withDatabase(shared(name, blueprint), interval, restart);
    }

    /**
     * As {@link #withDatabase(String, Duration)}, on new nodes that no other test class gets.
     *
     * @param beforeStart prepares them
     */
    static TestCluster ofItsOwn(String name, Blueprint blueprint, Consumer<LocalMachines> beforeStart) {
        SharedMachines.end();
        Path folder = newFolder(name);
        LocalMachines machines = SharedMachines.like(blueprint, folder);
        beforeStart.accept(machines);
        TestCluster test = withDatabase(new TestCluster(folder, machines, name), Duration.ofSeconds(3), RestartPolicy.DEFAULT);
        test.keepFromOthers();
        return test;
    }

    /** As {@link #withDatabase(String, Duration)}, each node in a container of its own. */
    static TestCluster inContainers(String name, Duration interval) {
        try {
            SharedMachines.end();
            Path folder = newFolder(name);
            return withDatabase(
                    new TestCluster(folder, ContainerMachines.create(folder, "fast"), name), interval, RestartPolicy.DEFAULT);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Three nodes on machines of their own, for a test that brings the guest of that name by itself. */
    static TestCluster onLabMachines(String name) throws IOException {
        Path folder = newFolder(name);
        TestCluster test = new TestCluster(folder, LabNodes.create(folder), name).started(_ -> { });
        test.keepFromOthers();
        return test;
    }

    /** As {@link #withDatabase(String, Duration)}, with another guest of the demo instead of the database. */
    static TestCluster with(DemoGuest guest, Duration interval) {
        return with(guest, interval, Blueprint.of(3, "fast"));
    }

    static TestCluster with(DemoGuest guest, Duration interval, Blueprint blueprint) {
        return shared(guest.name(), blueprint).started(test -> {
            guest.prepare(test.processes());
            test.add(guest.spec(test.machines.guestAddress(), test.machines.evidence(), interval));
        });
    }

    /** Three nodes with profile fast, for a test that brings the guest of that name by itself. */
    static TestCluster withoutGuests(String name) throws IOException {
        return withoutGuests(name, Blueprint.of(3, "fast"));
    }

    static TestCluster withoutGuests(String name, Blueprint blueprint) throws IOException {
        return shared(name, blueprint).started(_ -> { });
    }

    private static TestCluster shared(String name, Blueprint blueprint) {
        Path folder = newFolder(name);
        return new TestCluster(folder, SharedMachines.like(blueprint, folder), name);
    }

    private static Path newFolder(String name) {
        try {
            return Files.createDirectories(Path.of("target", "e2e", name + "-" + System.nanoTime()).toAbsolutePath());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static TestCluster withDatabase(TestCluster test, Duration interval, RestartPolicy restart) {
        test.started(_ -> test.add(test.databaseSpec(interval, restart)));
        test.isForOthers = test.machines instanceof LocalMachines && !SharedMachines.areOfAnOlderRelease();
        return test;
    }

    /** Brings the nodes up and prepares them. If that fails, nothing of them is left. */
    private TestCluster started(Consumer<TestCluster> preparation) {
        isForOthers = false;
        try {
            bringUp();
            preparation.accept(this);
            isForOthers = true;
            return this;
        } catch (RuntimeException | AssertionError failed) {
            close();
            throw failed;
        }
    }

    /** Adds the guest of this test class, whose events begin here. */
    private void add(GuestSpec guest) {
        decidedBefore = decided().mapToLong(Decision::sequence).max().orElse(0);
        Operator.Answer answer = new Operator(access, "tester", "end-to-end test", Duration.ofSeconds(30)).declare(guest);
        assertThat(answer.accepted()).as(answer.text()).isTrue();
        awaitAnswering();
        awaitReplicated();
    }

    Machines machines() {
        return machines;
    }

    /** Of a cluster whose nodes are processes of this host. */
    LocalCluster processes() {
        return ((LocalMachines) machines).cluster();
    }

    /** Of a cluster that is not in containers. */
    VisibleMachines visible() {
        return (VisibleMachines) machines;
    }

    ClusterAccess access() {
        return access;
    }

    Path folder() {
        return folder;
    }

    /** Name of the database that this test class has to itself. */
    String database() {
        return database;
    }

    /** No other test class gets these nodes: what is done to them cannot be undone. */
    void keepFromOthers() {
        isForOthers = false;
    }

    /** The nodes of an older release all run this one now, so the next test class gets them. */
    void upgraded() {
        isForOthers = true;
    }

    // ---- what is done to it

    /** Starts whatever is off and waits until all nodes have joined. */
    void bringUp() {
        machines.bringUp(UP, this::log);
    }

    void start(String node) {
        log("start " + node);
        machines.start(node);
    }

    /** Power pull; the peers see resets. */
    void kill(String... nodes) {
        log("kill " + List.of(nodes));
        machines.kill(nodes);
    }

    /** Power pull as it really is: first nothing is heard of the node any more, then it is dead. */
    void silenceAndKill(String node) {
        log("silence and kill " + node);
        machines.silenceAndKill(node);
    }

    /** Cuts the node off from all others, in both directions; it lives on. */
    void cutOff(String node) {
        log("cut off " + node);
        machines.cutOff(node);
    }

    /** Two nodes do not reach each other; the others reach both. */
    void cut(String one, String other) {
        log("cut " + one + " and " + other + " from each other");
        visible().cut(one, other);
        visible().cut(other, one);
    }

    /** Has the database moved there, and waits until it answers and every other node has its newest data. */
    void moveTo(String node) {
        // A host that stood still between two tests has cost the nodes their guards.
        awaitLive(node);
        awaitAnswering();
        Operator.Answer answer = ask(new OperatorCommand.Switchover(database, node));
        assertThat(answer.accepted()).as(() -> answer.text() + "; the last events: " + lastEvents()).isTrue();
        await("the database answers on " + node, Duration.ofSeconds(60), () -> runner().filter(node::equals).isPresent());
        awaitReplicated();
    }

    void cutAll() {
        log("cut all links");
        machines.config().nodes().forEach(machines::cutOff);
    }

    void healLinks() {
        log("heal all links");
        machines.heal();
    }

    void signal(NodeProcess process, String signal) {
        log(signal + " to " + process);
        LocalMachines.signal(process, signal);
    }

    /** The services of all nodes stand still for longer than a request may take, so every client connects anew at once. */
    void stallAll() {
        log("stall all nodes");
        machines.config().nodes().forEach(node -> machines.signalServices(node, "STOP"));
        Waiting.pause(Duration.ofSeconds(2));
        machines.config().nodes().forEach(node -> machines.signalServices(node, "CONT"));
    }

    Operator.Answer ask(OperatorCommand.Request request) {
        return new Operator(access, "tester", "end-to-end test", Duration.ofSeconds(30)).ask(request);
    }

    /** The command line as a person has it; returns all that it wrote. */
    String holdfast(int expected, String... arguments) {
        Said said = holdfast(arguments);
        assertThat(said.code()).as("%s: %s", List.of(arguments), said.text()).isEqualTo(expected);
        return said.text();
    }

    /** As {@link #holdfast(int, String...)} with {@code -o json}: its lines as objects. */
    List<JsonNode> json(int expected, String... arguments) {
        String[] all = Arrays.copyOf(arguments, arguments.length + 2);
        all[arguments.length] = "-o";
        all[arguments.length + 1] = "json";
        return holdfast(expected, all).lines().filter(line -> line.startsWith("{")).map(TestCluster::object).toList();
    }

    private static JsonNode object(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException foreign) {
            throw new UncheckedIOException(foreign);
        }
    }

    /** How a command ended, and all that it wrote. */
    record Said(int code, String text) {}

    Said holdfast(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--data", machines.data().toString()));
        StringWriter written = new StringWriter();
        int code = Holdfast.commandLineFor(arguments)
                .setOut(new PrintWriter(written, true))
                .setErr(new PrintWriter(written, true))
                .execute(all.toArray(String[]::new));
        log("holdfast " + String.join(" ", arguments) + "\n" + written);
        return new Said(code, written.toString());
    }

    private GuestSpec databaseSpec(Duration interval, RestartPolicy restart) {
        String address = machines.guestAddress();
        return GuestSpec.builder()
                .set(GuestSpec::name, database)
                .set(GuestSpec::command, List.of("${java}", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx96m",
                        "--enable-native-access=ALL-UNNAMED", "-cp", machines.classPathOfGuests(),
                        DatabaseGuest.class.getName(), "--volume=${volume}", "--address=${address}", "--port=${port}",
                        "--evidence=" + machines.evidenceSeenByGuests(), "--guest=${guest}", "--node=${node}", "--epoch=${epoch}"))
                .set(GuestSpec::volume, machines.config().datasetOf(machines.config().nodes().getFirst()).isPresent()
                        ? VolumeKind.ZFS : VolumeKind.DIRECTORY)
                .set(GuestSpec::address, address)
                .set(GuestSpec::port, PORT)
                .set(GuestSpec::probe, ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, DatabaseGuest.url("${address}", PORT))
                        .set(ProbeSpec.Sql::user, "shop")
                        .set(ProbeSpec.Sql::password, "shop")
                        .set(ProbeSpec.Sql::query, "VALUES 1")
                        .set(ProbeSpec.Sql::timing, ProbeTiming.builder()
                        .set(ProbeTiming::timeout, Duration.ofSeconds(5))
                        .set(ProbeTiming::failuresBeforeDown, 5)
                        .build())
                        .build())
                .set(GuestSpec::restart, restart)
                .set(GuestSpec::replication, ReplicationPolicy.builder()
                        .set(ReplicationPolicy::interval, interval)
                        .set(ReplicationPolicy::maxPause, Duration.ofSeconds(1))
                        .build())
                .set(GuestSpec::stopGrace, Duration.ofSeconds(10))
                .set(GuestSpec::drill, DrillPolicy.PULL)
                .build();
    }

    // ---- load

    void beginLoad() {
        beginLoad(LoadSettings.of(url(), "run" + System.nanoTime()));
    }

    /** Returns once as much is acknowledged as is meant to be in a quarter of a second. */
    void beginLoad(LoadSettings settings) {
        load = LoadClient.start(settings, LoadListener.NONE);
        await("load is acknowledged", Duration.ofSeconds(30), () -> load.rowsAcknowledged() > settings.rowsPerSecond() / 4);
    }

    String url() {
        if (machines.guestAddress() != null) {
            return DatabaseGuest.url(machines.guestAddress(), PORT);
        }
        if (clientsGoTo == null) {
            clientsGoTo = AddressRelay.to(this::runner, PORT);
        }
        return DatabaseGuest.url(AddressRelay.ADDRESS, clientsGoTo.port());
    }

    LoadClient load() {
        return load;
    }

    // ---- what is waited for

    void await(String what, Duration within, java.util.function.BooleanSupplier condition) {
        long begun = System.nanoTime();
        boolean reached = Waiting.until(condition, within, Duration.ofMillis(250));
        isForOthers &= reached;
        log((reached ? "" : "NOT ") + what + " after " + (System.nanoTime() - begun) / 1_000_000 + " ms");
        assertThat(reached).as(() -> "%s within %s; last events:%n%s%s".formatted(what, within, lastEvents(), whatNodesSay()))
                .isTrue();
    }

    /** The nodes' folders are gone when somebody reads of the failure. */
    private String whatNodesSay() {
        StringBuilder text = new StringBuilder();
        for (String node : machines.config().nodes()) {
            text.append(node).append(" at /ready: ").append(Compose.answer(httpOf(node), "/ready").strip()).append('\n');
            try (Stream<String> lines = Files.lines(machines.data().resolve(node).resolve("logs/node.log"))) {
                List<String> warnings = lines.filter(line -> line.contains(" WARN ") || line.contains(" ERROR ")).toList();
                warnings.stream().skip(Math.max(0, warnings.size() - WARNINGS_SHOWN))
                        .forEach(line -> text.append("  ").append(line, 0, Math.min(line.length(), LONGEST_WARNING)).append('\n'));
            } catch (IOException | UncheckedIOException elsewhere) {
                text.append("  (its log cannot be read)\n");
            }
        }
        return text.toString();
    }

    /**
     * What the guest serves at that path. The log may say that it answers while the decision maker is behind, as after a cold
     * start, so only an answer of the guest itself counts.
     */
    String served(int port, String path) {
        AtomicReference<String> body = new AtomicReference<>();
        await("the guest serves " + path, UP, () -> {
            body.set(guest().map(guest -> Compose.answer(guest.spec().address() + ":" + port, path)).orElse(""));
            return !body.get().isEmpty();
        });
        return body.get();
    }

    void awaitAnswering() {
        owner();
    }

    /** The database answers on another node than that one, by the word of the log. */
    void awaitAnsweringElsewhere(String than) {
        await("the database answers elsewhere than on " + than, Duration.ofSeconds(90),
                () -> runner().filter(node -> !node.equals(than)).isPresent());
    }

    /** The epoch under which the database runs, or ran last. */
    long epoch() {
        return guest().map(guest -> guest.lastWriter().epoch()).orElseThrow();
    }

    /** The database answers again, under a later epoch than that one. */
    void awaitAnsweringAgain(long than) {
        await("the database answers under a later epoch than " + than, Duration.ofSeconds(120), () -> guest()
                .filter(guest -> guest.phase() instanceof GuestPhase.Running running
                        && running.answering()
                        && running.runner().epoch() > than)
                .isPresent());
    }

    /** Every other live node holds a replica of the present epoch. */
    void awaitReplicated() {
        await("every other node holds a fresh replica", Duration.ofSeconds(90), () -> guest().filter(guest ->
                guest.phase() instanceof GuestPhase.Running running
                        && machines.config().nodesForGuests().stream()
                                .filter(node -> !node.equals(running.runner().node()))
                                .allMatch(node -> guest.replicas().containsKey(node)
                                        && guest.replicas().get(node).epoch() == running.runner().epoch()))
                .isPresent());
    }

    /**
     * Whatever a trouble caused is decided, and over. The published state alone does not tell that: while the decision maker is
     * behind, it calls a node live whose lease has ended.
     */
    void awaitCalm() {
        awaitCalmNodes();
        awaitAnswering();
        awaitReplicated();
    }

    void awaitCalmNodes() {
        List<String> nodes = machines.config().nodes();
        long[] since = {-1};
        await("new heartbeats of all nodes are decided upon", Duration.ofSeconds(120), () -> {
            try {
                LastBeats beats = LastBeats.read(access);
                List<Long> newest = nodes.stream().map(node -> beats.of(node).map(LastBeats.Beat::offset).orElse(-1L)).toList();
                since[0] = since[0] < 0 ? Collections.max(newest) : since[0];
                // Ready after the heartbeat was read: one that arrived too late to renew a lease does not count.
                return Collections.min(newest) > since[0]
                        && nodes.stream().allMatch(this::isReady)
                        && Waiting.until(() -> JournalEnd.newestBeat(access) >= Collections.max(newest), Duration.ofSeconds(5))
                        && state().filter(state -> nodes.stream().allMatch(node -> state.node(node).isLive()
                                && state.node(node).incarnation().equals(beats.of(node).orElseThrow().beat().incarnation()))).isPresent();
            } catch (RuntimeException noQuorum) {
                return false;
            }
        });
    }

    private boolean isReady(String node) {
        return Compose.answer(httpOf(node), "/ready").startsWith(node + " is ready");
    }

    /** Address and port of a node's health, metrics and schemas. */
    String httpOf(String node) {
        return machines.config().addressOf(node) + ":" + Ports.HTTP;
    }

    void awaitLive(String... nodes) {
        await(List.of(nodes) + " live", Duration.ofSeconds(120), () -> state()
                .filter(state -> List.of(nodes).stream().allMatch(node -> state.node(node).isLive()))
                .isPresent());
    }

    void awaitLiveness(String node, Liveness liveness) {
        await(node + " " + liveness, Duration.ofSeconds(60),
                () -> state().filter(state -> state.node(node).liveness() == liveness).isPresent());
    }

    // ---- what is known

    Optional<ClusterState> state() {
        try {
            return states.read().map(present -> present.state());
        } catch (RuntimeException noQuorum) {
            return Optional.empty();
        }
    }

    Optional<GuestState> guest() {
        return state().map(state -> state.guests().get(database));
    }

    /** The node on which the database runs and answers. */
    Optional<String> runner() {
        Optional<Runner> runner = guest().map(GuestState::phase)
                .filter(phase -> phase instanceof GuestPhase.Running running && running.answering())
                .map(phase -> ((GuestPhase.Running) phase).runner());
        AddressRelay relay = clientsGoTo;
        if (relay != null) {
            runner.ifPresent(now -> relay.follow(machines.addressSeenByClients(now.node()), now.epoch()));
        }
        return runner.map(Runner::node);
    }

    /** As {@link #runner}, after waiting until there is one: where a story begins. */
    String owner() {
        AtomicReference<String> owner = new AtomicReference<>();
        await("the database answers", Duration.ofSeconds(90), () -> {
            runner().ifPresent(owner::set);
            return owner.get() != null;
        });
        return owner.get();
    }

    /** Live processes of the guest on that node, by the machine's process table. */
    List<NodeProcess> guestProcesses(String node) {
        return visible().processes(node, NodeProcess.Role.GUEST);
    }

    /** What was decided since this test class has its database. */
    <E extends Event> List<E> events(Class<E> type) {
        return decided()
                .filter(decision -> decision.sequence() > decidedBefore)
                .map(Decision::event)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private Stream<Decision> decided() {
        try (Timeline timeline = Timeline.fromLast(access, Long.MAX_VALUE / 2)) {
            return timeline.readToEnd().stream()
                    .filter(Occurrence.Decided.class::isInstance)
                    .map(occurrence -> ((Occurrence.Decided) occurrence).decision());
        }
    }

    private String lastEvents() {
        try (Timeline timeline = Timeline.fromLast(access, 20)) {
            StringBuilder text = new StringBuilder();
            timeline.readToEnd().forEach(one -> text.append(one.at()).append("  ").append(one.summary()).append('\n'));
            return text.toString();
        } catch (RuntimeException unreadable) {
            return "(the log cannot be read: " + unreadable.getMessage() + ")";
        }
    }

    // ---- what must hold whatever was done

    /** No guest ran twice, by the guests' own evidence; the journal is as written and folds to the same decisions. */
    void proveSafety() {
        boolean wasForOthers = isForOthers;
        isForOthers = false;
        try {
            assertThat(machines.doubleRuns()).as("double runs").isEmpty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        try (JournalSource journal = journal()) {
            ReplayResult result = new Replay(journal.codecs()).run(journal.values());
            log("replay: " + result);
            assertThat(result.mismatches()).as("replay: %s", result).isZero();
            assertThat(result.decisions()).isPositive();
        }
        try (JournalSource journal = journal()) {
            AuditResult result =
                    new Audit(journal.codecs(), journal.bounds(), List.of()).run(journal.values(), entries -> { });
            log("audit: " + result);
            assertThat(result.isOk()).as("audit: %s", result).isTrue();
        }
        isForOthers = wasForOthers;
    }

    private JournalSource journal() {
        return JournalSource.of(ClusterAccess.to(machines.config(), new ClusterFolder(machines.data())), machines.config().name());
    }

    /** Nobody was fenced but the incarnations of these nodes. */
    void proveNobodyFencedBut(String... nodes) {
        Set<String> allowed = Set.of(nodes);
        Predicate<NodeFenced> wrong = fenced -> !allowed.contains(fenced.node());
        assertThat(events(NodeFenced.class).stream().filter(wrong).toList()).as("false fencings").isEmpty();
    }

    private void log(String line) {
        System.out.printf("%tT.%<tL [%s] %s%n", System.currentTimeMillis(), folder.getFileName(), line);
    }

    @Override
    public void close() {
        if (load != null) {
            load.close();
        }
        if (clientsGoTo != null) {
            clientsGoTo.close();
        }
        if (isForOthers) {
            removeGuests();
        }
        access.close();
        if (machines instanceof LocalMachines && !isForOthers) {
            SharedMachines.end();
        } else if (!isForOthers) {
            machines.close();
        }
    }

    /** Their volumes stay, and disturb nobody. */
    private void removeGuests() {
        try {
            machines.heal();
            bringUp();
            Operator operator = new Operator(access, "tester", "end of a test", Duration.ofSeconds(30));
            state().orElseThrow().guests().keySet().forEach(guest -> operator.remove(guest, false));
            await("no guest is left", Duration.ofSeconds(60),
                    () -> state().filter(state -> state.guests().isEmpty()).isPresent());
        } catch (RuntimeException | AssertionError failed) {
            log("the next class gets other nodes: " + failed);
            isForOthers = false;
        }
    }
}
