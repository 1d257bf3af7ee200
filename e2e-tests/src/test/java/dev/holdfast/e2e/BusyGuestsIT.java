package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.local.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Twelve guests take all processors and the disk. {@code -Dholdfast.busy.seconds=N} says for how long. Run it under {@code nice} to
 * see the same without priority.
 */
@Tag("release")
class BusyGuestsIT {
    private static final int GUESTS = 12;
    private static final int LOOPS = 1 + Runtime.getRuntime().availableProcessors() / 6;
    private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("holdfast.busy.seconds", 600));
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(12);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern ACK_BUCKET =
            Pattern.compile("holdfast_heartbeat_ack_seconds_bucket\\{.*le=\"([^\"]+)\".*} (\\S+)");

    /** Its parameters: the file that says when to be busy, the number of loops, the file to write. */
    private static final String BUSY = "until [ -e $0 ]; do sleep 1; done;"
            + " for loop in $(seq $1); do while [ -e $0 ]; do :; done & done;"
            + " while [ -e $0 ]; do dd if=/dev/urandom of=$2 bs=1M count=8 conv=fsync,notrunc status=none; done;"
            + " exec sleep infinity";

    @Test
    @Timeout(25 * 60)
    void noLeaseIsLostWhileTheControllerChanges() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("quiet", Duration.ofSeconds(10))) {
            cluster.keepFromOthers();
            Path busy = cluster.folder().resolve("busy");
            addGuests(cluster, busy);
            Map<String, Long> epochs = answeringEpochs(cluster);
            Leaders leaders = new Leaders(cluster);
            int[] changes = {0};
            requirePriorityOfNodesOnly(cluster);
            // The first answers load classes.
            measure(cluster, "without load", () -> Waiting.pause(Duration.ofSeconds(3)));

            Files.createFile(busy);
            try {
                measure(cluster, "with one controller", () -> Waiting.pause(LENGTH.dividedBy(3)));
                measure(
                        cluster,
                        "while it changes",
                        () -> changes[0] =
                                changeController(leaders, LENGTH.multipliedBy(2).dividedBy(3)));
            } finally {
                Files.delete(busy);
            }

            cluster.awaitCalm();
            System.out.printf(
                    "%d changes of the controller, %d lost leases%n",
                    changes[0], cluster.events(NodeLapsed.class).size());
            assertThat(cluster.events(NodeLapsed.class)).isEmpty();
            cluster.proveNobodyFencedBut();
            assertThat(answeringEpochs(cluster)).as("no guest has restarted").isEqualTo(epochs);
            assertThat(changes[0]).isGreaterThanOrEqualTo(2);
            cluster.proveSafety();
        }
    }

    private static void addGuests(TestCluster cluster, Path busy) {
        Operator operator = new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE);
        ProbeTiming patient = ProbeTiming.builder()
                .set(ProbeTiming::timeout, Duration.ofSeconds(5))
                .set(ProbeTiming::failuresBeforeDown, 5)
                .build();
        List<CompletableFuture<?>> added = new ArrayList<>();
        for (int guest = 1; guest <= GUESTS; guest++) {
            GuestSpec spec = GuestSpec.builder()
                    .set(GuestSpec::name, "busy-" + guest)
                    .set(
                            GuestSpec::command,
                            List.of("/bin/sh", "-c", BUSY, busy.toString(), Integer.toString(LOOPS), "${volume}/data"))
                    .set(GuestSpec::port, 20_000 + guest)
                    .set(GuestSpec::probe, new ProbeSpec.Command(List.of("true"), patient))
                    .build();
            added.add(CompletableFuture.runAsync(() -> operator.declare(spec).orFailed(), Thread::startVirtualThread));
        }
        added.forEach(CompletableFuture::join);
        cluster.await(
                "all guests answer", PATIENCE, () -> answeringEpochs(cluster).size() == GUESTS + 1);
    }

    private static Map<String, Long> answeringEpochs(TestCluster cluster) {
        Map<String, Long> epochs = new TreeMap<>();
        cluster.state()
                .ifPresent(state -> state.guests().forEach((name, guest) -> {
                    if (guest.phase() instanceof GuestPhase.Running running && running.answering()) {
                        epochs.put(name, running.runner().epoch());
                    }
                }));
        return epochs;
    }

    private static int changeController(Leaders leaders, Duration length) {
        int changes = 0;
        long end = System.nanoTime() + length.toNanos();
        try {
            while (System.nanoTime() < end) {
                String before = leaders.awaitController();
                leaders.stall(before);
                Waiting.pause(BETWEEN_CHANGES);
                changes += leaders.awaitController().equals(before) ? 0 : 1;
            }
        } catch (InterruptedException ending) {
            throw new AssertionError(ending);
        }
        return changes;
    }

    /** Promises hide a slow log from the guests, so the waits for the log are what shows priority alone. */
    private static void measure(TestCluster cluster, String when, Runnable meanwhile) throws Exception {
        TreeMap<Double, Double> before = acknowledgements(cluster);
        AtomicBoolean asking = new AtomicBoolean(true);
        FutureTask<Duration> silence = new FutureTask<>(() -> longestSilence(cluster, asking));
        Thread.ofPlatform().daemon().start(silence);
        try {
            meanwhile.run();
        } finally {
            asking.set(false);
        }
        TreeMap<Double, Double> within = acknowledgements(cluster);
        within.replaceAll((seconds, count) -> count - before.get(seconds));
        double all = within.lastEntry().getValue();
        System.out.printf(
                "%s: of %.0f heartbeats, half were acknowledged within %s s, 99 %% within %s s, and all within %s s;"
                        + " the quiet guest was silent for %d ms at most%n",
                when,
                all,
                bound(within, all / 2),
                bound(within, all * 0.99),
                bound(within, all),
                silence.get().toMillis());
    }

    private static double bound(TreeMap<Double, Double> within, double count) {
        return within.entrySet().stream()
                .filter(bucket -> bucket.getValue() >= count)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** How many heartbeats of all nodes were acknowledged within so many seconds. */
    private static TreeMap<Double, Double> acknowledgements(TestCluster cluster) {
        TreeMap<Double, Double> within = new TreeMap<>();
        for (String node : cluster.machines().config().nodes()) {
            List<MatchResult> buckets = new ArrayList<>();
            cluster.await(
                    "the metrics of " + node,
                    PATIENCE,
                    () -> buckets.addAll(ACK_BUCKET
                            .matcher(Compose.answer(cluster.httpOf(node), "/metrics"))
                            .results()
                            .toList()));
            buckets.forEach(bucket -> within.merge(
                    Double.valueOf(bucket.group(1).replace("Inf", "Infinity")),
                    Double.valueOf(bucket.group(2)),
                    Double::sum));
        }
        return within;
    }

    /** The longest time between two answers to a client that asks 20 times a second. */
    private static Duration longestSilence(TestCluster cluster, AtomicBoolean asking) throws InterruptedException {
        long longest = 0;
        long answered = System.nanoTime();
        while (asking.get()) {
            try (Connection database = DriverManager.getConnection(cluster.url(), "shop", "shop");
                    Statement query = database.createStatement()) {
                while (asking.get() && query.execute("VALUES 1")) {
                    longest = Math.max(longest, System.nanoTime() - answered);
                    answered = System.nanoTime();
                    Thread.sleep(50);
                }
            } catch (SQLException silent) {
                Thread.sleep(50);
            }
        }
        return Duration.ofNanos(Math.max(longest, System.nanoTime() - answered));
    }

    private static void requirePriorityOfNodesOnly(TestCluster cluster) {
        if (!dev.holdfast.host.process.Command.of("/bin/sh", "-c", "[ $(nice) = 0 ] && [ $(nice -n -1 nice) = -1 ]")
                .attempt()
                .succeeded()) {
            return;
        }
        String owner = cluster.owner();
        Map<String, Integer> threads =
                niceOfThreads(cluster.processes().node(owner).process(NodeProcess.Role.NODE));
        assertThat(threads)
                .containsEntry("agent", -10)
                .containsEntry("replicate-quiet", 0)
                .containsEntry("scrub", 0);
        for (NodeProcess guest : cluster.guestProcesses(owner)) {
            assertThat(niceOfThreads(guest).values()).as("%s", guest).allMatch(nice -> nice == 0);
        }
        String installed = Compose.answer(cluster.httpOf(owner), "/installed");
        assertThat(installed).contains("priority\ton\tcpu\t");
    }

    /** By their names, which Linux cuts to 15 characters. */
    private static Map<String, Integer> niceOfThreads(NodeProcess process) {
        Map<String, Integer> threads = new TreeMap<>();
        File[] folders = new File("/proc/" + process.identity().pid() + "/task").listFiles();
        for (File thread : folders == null ? new File[0] : folders) {
            try {
                String line = Files.readString(thread.toPath().resolve("stat"));
                int end = line.lastIndexOf(')');
                threads.merge(
                        line.substring(line.indexOf('(') + 1, end),
                        Integer.valueOf(line.substring(end + 2).split(" ")[16]),
                        Math::max);
            } catch (IOException ended) {
                // It needs no priority any more.
            }
        }
        return threads;
    }
}
