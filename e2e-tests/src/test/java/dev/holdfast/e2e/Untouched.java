package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.demo.DatabaseGuest;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.Gap;
import dev.holdfast.lab.load.LoadClient;
import dev.holdfast.lab.load.LoadListener;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.lab.load.LoadSettings;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/**
 * A program and a mirrored machine under load, which must not notice what is done to Holdfast.
 *
 * <pre>
 * try (TestCluster cluster = TestCluster.withDatabase("db", interval); Untouched guests = Untouched.on(cluster)) {
 *     guests.stayUntouched("a stall", () -> ...);
 * }
 * </pre>
 */
final class Untouched implements AutoCloseable {
    static final String MACHINE = "vm";

    static final Duration LONGEST_SILENCE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String NICE_OF_NODES = "-10";
    private static final String NICE_OF_GUESTS = "0";
    private static final String NICE_OF_TRIPLE_WEIGHT = "-5";
    private static final int ROWS_PER_SECOND = 20;

    static {
        // Where the recipe of the machine's disk is.
        System.setProperty(
                "holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    /** The longest that each client has seen; zero for one too short to be noticed. */
    record Silences(Duration program, Duration machine) {}

    /** A client of one guest, and the silences that it has seen. */
    private static final class Client implements LoadListener {
        private final List<Gap> gaps = new CopyOnWriteArrayList<>();
        private final LoadClient load;

        Client(LoadSettings settings) {
            load = LoadClient.start(settings.atMost(ROWS_PER_SECOND), this);
        }

        @Override
        public void lost(long lastAnswerAt) {
            // Its length is known when it ends.
        }

        @Override
        public void answering(Gap gap) {
            gaps.add(gap);
            System.out.printf(
                    "%s a silence of %d ms ends%n",
                    LocalTime.now(ZoneOffset.UTC), gap.length().toMillis());
        }

        /** Zero for one too short to be noticed. */
        Duration longestSilence(ClientPauses ownPauses) {
            return gaps.stream()
                    .map(ownPauses::observedLength)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }
    }

    private final TestCluster cluster;
    private final Client program;
    private final ClientPauses ownPauses = new ClientPauses();
    private final Client machine;

    private Untouched(TestCluster cluster, LoadSettings machineLoad) {
        this.cluster = cluster;
        this.program = new Client(LoadSettings.of(cluster.url(), "run" + System.nanoTime()));
        this.machine = new Client(machineLoad);
    }

    /** The cluster's database, and a new mirrored machine beside it. */
    static Untouched on(TestCluster cluster) {
        DemoGuest kind = DemoGuest.ofKind("vm").orElseThrow().synchronous().named(MACHINE);
        Optional<String> missing = kind.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse("") + "; infra/ci/prepare installs it");
        cluster.keepFromOthers();
        String address = cluster.machines().config().net() + ".100.2";
        kind.prepare(cluster.processes());
        new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE)
                .declare(kind.spec(address, cluster.machines().evidence(), Duration.ofSeconds(10)))
                .orFailed();
        Untouched guests = new Untouched(cluster, kind.load(address, "run" + System.nanoTime()));
        try {
            guests.awaitProtected();
            return guests;
        } catch (RuntimeException | AssertionError failed) {
            guests.close();
            throw failed;
        }
    }

    GuestState machine() {
        return cluster.state().orElseThrow().guests().get(MACHINE);
    }

    /** Waits until all nodes are back, and the machine answers with its mirror in sync. */
    void awaitProtected() {
        cluster.awaitCalm();
        awaitMirror();
    }

    void awaitMirror() {
        cluster.await(
                "the machine answers, and its mirror is in sync",
                PATIENCE,
                () -> cluster.state()
                        .map(state -> state.guests().get(MACHINE))
                        .filter(guest -> guest.completeMirror().isPresent()
                                && guest.phase() instanceof GuestPhase.Running running
                                && running.answering())
                        .isPresent());
    }

    /** Both guests keep their processes and their rows, and neither is silent for over a second. */
    void stayUntouched(String what, Runnable fault) {
        assertThat(outlive(what, fault)).as("the machine's silence in %s", what).isLessThanOrEqualTo(LONGEST_SILENCE);
    }

    /**
     * The same, but the machine's writes may wait. The fault must have been repaired when it returns.
     *
     * @return for how long they waited
     */
    Duration outlive(String what, Runnable fault) {
        Silences silences = keepProcesses(what, fault);
        assertThat(silences.program()).as("the program's silence in %s", what).isLessThanOrEqualTo(LONGEST_SILENCE);
        requireAllRows(what);
        return silences.machine();
    }

    /** Only this much: both guests keep their processes, and take rows afterwards. */
    Silences keepProcesses(String what, Runnable fault) {
        awaitRows(program);
        checkpointDatabase();
        clients().forEach(this::awaitRows);
        giveMachineTheWeightOfANode();
        Set<ProcessIdentity> before = guestProcesses();
        assertThat(before).hasSizeGreaterThanOrEqualTo(clients().size());
        clients().forEach(client -> client.gaps.clear());

        fault.run();

        assertThat(before).as("the guests' processes after %s", what).allMatch(ProcessIdentity::isAlive);
        clients().forEach(this::awaitRows);
        Silences silences = new Silences(program.longestSilence(ownPauses), machine.longestSilence(ownPauses));
        System.out.printf(
                "untouched by %s: the program was silent for %d ms at most, the machine for %d ms%n",
                what, silences.program().toMillis(), silences.machine().toMillis());
        return silences;
    }

    /**
     * For a test that starts all three nodes at once. On a real host a guest competes with one node, and here with three. With three
     * times its weight, the program gets the share of the processors that it would have there.
     */
    void besideThreeStartingNodes(Runnable test) {
        String owner = cluster.owner();
        setNice(cluster.database(), owner, NICE_OF_TRIPLE_WEIGHT);
        try {
            test.run();
        } finally {
            setNice(cluster.database(), owner, NICE_OF_GUESTS);
        }
    }

    void requireAllRows(String what) {
        clients().forEach(client -> requireAllRows(client, what));
    }

    /** For a failover, in which only the mirrored machine loses nothing. */
    void requireAllRowsOfMachine(String what) {
        awaitRows(machine);
        requireAllRows(machine, what);
    }

    /** Returns a node that has neither a guest nor the mirror. The program is moved for that, if need be. */
    String freeOneNode() {
        String mirror = machine().mirror().node();
        String free = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(mirror)
                        && !node.equals(machine().lastWriter().node()))
                .findFirst()
                .orElseThrow();
        if (cluster.owner().equals(free)) {
            cluster.moveTo(mirror);
        }
        return free;
    }

    private List<Client> clients() {
        return List.of(program, machine);
    }

    private Set<ProcessIdentity> guestProcesses() {
        return cluster.machines().config().nodes().stream()
                .flatMap(node -> cluster.guestProcesses(node).stream())
                .map(NodeProcess::identity)
                .collect(Collectors.toSet());
    }

    /**
     * An emulated machine needs half a core for these rows. Beside three busy nodes on two cores, Linux leaves it 8 % of one. Its silence
     * would then measure this host, and not whether its writes wait.
     */
    private void giveMachineTheWeightOfANode() {
        setNice(MACHINE, machine().lastWriter().node(), NICE_OF_NODES);
    }

    /**
     * The database stops for a checkpoint after five minutes of these rows. Here it competes with three nodes and the machine, so that
     * pause is longer than on a real host (see docs/benchmarks.md). A checkpoint made now keeps the next one out of a short fault.
     */
    private void checkpointDatabase() {
        try (Connection database = DriverManager.getConnection(cluster.url(), DatabaseGuest.NAME, DatabaseGuest.NAME);
                Statement statement = database.createStatement()) {
            statement.execute("CHECKPOINT");
        } catch (SQLException failed) {
            throw new AssertionError("the database makes no checkpoint", failed);
        }
    }

    private void setNice(String guest, String node, String nice) {
        for (NodeProcess process : cluster.guestProcesses(node)) {
            try {
                if (guest.equals(process.guest())) {
                    Files.writeString(Path.of("/proc/" + process.pid(), "autogroup"), nice);
                }
            } catch (IOException refused) {
                System.out.println(guest + " keeps its weight: " + refused);
            }
        }
    }

    private void awaitRows(Client client) {
        int before = client.load.rowsAcknowledged();
        cluster.await(
                (client == program ? "the program" : "the machine") + " takes rows",
                PATIENCE,
                () -> client.load.rowsAcknowledged() > before + 1 && client.load.answering());
    }

    private static void requireAllRows(Client client, String what) {
        try {
            LoadReport rows = client.load.check(PATIENCE);
            assertThat(rows.rowsLost() + rows.rowsCorrupt())
                    .as("lost or corrupt rows after %s: %s", what, rows)
                    .isZero();
        } catch (TimeoutException | ExecutionException | InterruptedException failed) {
            throw new AssertionError("the rows cannot be read after " + what, failed);
        }
    }

    @Override
    public void close() {
        ownPauses.close();
        program.load.close();
        machine.load.close();
    }
}
