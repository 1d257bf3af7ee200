package dev.holdfast.lab.demo;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.load.LoadClient;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Occurrence.Decided;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Hours of a cluster under load, to which something happens every minute or two. */
public final class Soak implements AutoCloseable {

    /** What happens, in this order again and again. */
    public enum Trouble {
        /** The guest's node loses its power. */
        KILL,
        /** The services and the broker of a node stand still for up to 3 s, while its guard runs: nobody may notice. */
        STALL,
        /** The node that holds most roles falls silent, then loses its power. */
        SILENCE,
        /** The disk of a node's part of the log answers nothing. Its node may be fenced, no other one. */
        HANG;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What one trouble did.
     *
     * @param number 1, 2, … within the soak
     * @param silentMs the longest time without an answer for its clients; null if the guest never fell silent
     * @param lapses leases that a node lost though it was not killed
     * @param falseFencings incarnations fenced without a cause
     * @param fault what must not have happened; null if all is well
     */
    public record Step(int number, Trouble trouble, String node, Long silentMs, Integer rowsLost, long lapses,
                       Integer falseFencings, Integer doubleRuns, String fault) {}

    private static final Duration LOAD_WITHIN = Duration.ofSeconds(60);
    private static final Duration CHECK_WITHIN = Duration.ofMinutes(1);
    private static final Duration HANGS_FOR = Duration.ofSeconds(30);
    /** Once a silence would be proven: whatever a trouble causes is decided by then. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(8);
    private static final int LONGEST_STALL_MS = 3_000;
    /** The database keeps every row, and each failover leaves a branch of it: hours of the demo's load would fill a disk. */
    private static final int ROWS_PER_SECOND = 40;

    private final DemoCluster cluster;
    private final DemoSettings settings;
    private final Rehearsal rehearsal;
    /** By node, the one that is to hang next first. A node gets its disk while it is off. */
    private final SequencedMap<String, HangingDisk> disks = new LinkedHashMap<>();
    private int number;

    public Soak(DemoCluster cluster, DemoSettings settings) {
        this.cluster = cluster;
        this.settings = settings;
        this.rehearsal = new Rehearsal(cluster);
    }

    /**
     * Goes on for that long, and ends with a whole cluster.
     *
     * @param told of each step, once the cluster is whole again
     */
    public void run(Duration length, Consumer<Step> told) {
        ShortRetention.apply(cluster.access().admin());
        cluster.limitLoad(ROWS_PER_SECOND);
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() - end < 0) {
            Trouble trouble = Trouble.values()[number++ % Trouble.values().length];
            cluster.tell("");
            cluster.tell("Fault " + number + ": " + trouble.word());
            switch (trouble) {
                case KILL -> told.accept(pull(trouble, "owner", How.KILL));
                case SILENCE -> told.accept(pull(trouble, "worst", How.SILENCE));
                case STALL -> told.accept(disturb(trouble, someNode(), this::stall));
                case HANG -> {
                    if (!disks.isEmpty()) {
                        told.accept(disturb(trouble, disks.firstEntry().getKey(), this::hang));
                    }
                }
            }
        }
    }

    private Step pull(Trouble trouble, String whom, How how) {
        int before = cluster.log().count();
        RunResult result = rehearsal.run(number, settings.with(Pull.parse(whom), how));
        if (HangingDisk.isPossible()) {
            rehearsal.victim().ifPresent(off ->
                    disks.computeIfAbsent(off, node -> HangingDisk.below(cluster.local().node(node).folder().kafka())));
        }
        RunResult whole = rehearsal.restore().map(result::with).orElse(result);
        return new Step(number, trouble, whole.pulled(), whole.outageMs(), whole.rowsLost(), lapses(before),
                whole.falseFencings(), whole.doubleRuns(), whole.verdict() == Verdict.PASS ? null : whole.reason());
    }

    private Step disturb(Trouble trouble, String node, Consumer<String> disturbance) {
        int before = cluster.log().count();
        try (LoadClient load = LoadClient.start(
                cluster.load("run-" + number + "-" + ThreadLocalRandom.current().nextInt(100_000, 1_000_000)),
                new Story(cluster.narrator()))) {
            if (!Waiting.until(load::answering, LOAD_WITHIN)) {
                throw Failure.failed("the guest does not answer the load client");
            }
            cluster.awaitReplicas(Moment.now());
            Moment begun = Moment.now();
            disturbance.accept(node);
            Waiting.pause(settings.timing().silenceUntilFenced().plus(AFTERWARDS));
            LoadReport rows = load.checkAfter(begun.nanoTime(), CHECK_WITHIN);
            cluster.restore(node);
            return judge(trouble, node, before, rows);
        } catch (TimeoutException | ExecutionException unanswered) {
            throw Failure.failed("the rows cannot be checked after a " + trouble.word() + " of " + node + ": "
                    + unanswered.getMessage(), unanswered);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted");
        }
    }

    private Step judge(Trouble trouble, String node, int before, LoadReport rows) {
        int doubleRuns = rehearsal.newDoubleRuns();
        List<String> fenced = since(before)
                .flatMap(event -> event instanceof NodeEvent.NodeFenced each ? Stream.of(each.node()) : Stream.empty())
                .toList();
        int falseFencings = (int) fenced.stream().filter(each -> trouble != Trouble.HANG || !each.equals(node)).count();
        Long silentMs = rows.gapOfBlow().map(gap -> gap.length().toMillis()).orElse(null);
        long lapses = lapses(before);
        String fault = doubleRuns > 0 ? "a guest ran twice"
                : falseFencings > 0 ? "a healthy node was fenced"
                : trouble == Trouble.STALL && lapses > 0 ? "a short stall made a node lose its lease"
                : rows.rowsCorrupt() > 0 ? "rows are corrupt"
                : rows.rowsLost() > 0 && fenced.isEmpty() ? "rows were lost without a failover"
                : silentMs != null && silentMs > settings.limitInForce().toMillis() ? "clients waited longer than the failover limit"
                : null;
        return new Step(number, trouble, node, silentMs, rows.rowsLost(), lapses, falseFencings, doubleRuns, fault);
    }

    private long lapses(int before) {
        return since(before).filter(NodeEvent.NodeLapsed.class::isInstance).count();
    }

    private Stream<Event> since(int before) {
        List<Decided> all = cluster.log().decisions();
        return all.subList(before, all.size()).stream().map(decided -> decided.decision().event());
    }

    private static String someNode() {
        List<String> nodes = DemoCluster.nodes();
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
    }

    private void stall(String node) {
        ProcessIdentity services = cluster.local().node(node).process(Role.NODE).identity();
        NativeCalls.signal(services, NativeCalls.SIGSTOP);
        try {
            Waiting.pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(1_000, LONGEST_STALL_MS)));
        } finally {
            NativeCalls.signal(services, NativeCalls.SIGCONT);
        }
    }

    private void hang(String node) {
        HangingDisk disk = disks.get(node);
        disks.putLast(node, disk);
        disk.hang();
        try {
            Waiting.pause(HANGS_FOR);
        } finally {
            disk.answer();
        }
    }

    @Override
    public void close() {
        disks.values().forEach(HangingDisk::close);
    }
}
