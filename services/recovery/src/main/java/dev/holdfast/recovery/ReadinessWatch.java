package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.readiness.Needs;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.binding.BindingException;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.facts.NodeFacts;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks every minute which guests this node could not start, and at once after a change of a guest or a refused start.
 * It reports what is new, and repeats itself now and then. It has threads of its own, so nothing waits for it.
 */
public final class ReadinessWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadinessWatch.class);
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration TURN = Duration.ofSeconds(5);

    /** A decision is read a moment before or after the state that follows from it. */
    private static final Duration QUICK_TURN = Duration.ofMillis(100);

    private static final int QUICK_TURNS = 10;

    /** Longer than a check waits for any program. */
    private static final Duration HANGS_AFTER = Duration.ofSeconds(45);

    private final NodeFacts node;
    private final Supplier<Collection<GuestState>> guests;
    private final MemoryForMachines memory;
    private final Log log;
    private final Supplier<Duration> clock;
    private final Lookups lookups;
    private final MigrationCheck migration;
    private final GuestChecks checks = new GuestChecks(HANGS_AFTER);
    private final Thread thread = Thread.ofPlatform().name("readiness").daemon().unstarted(this::run);
    private final Semaphore woken = new Semaphore(0);

    private Map<String, GuestSpec> checkedSpecs = Map.of();
    private List<String> checkedRuns = List.of();
    private List<Long> knownRefusals = List.of();
    private ReadinessReport newest;
    private ReadinessReport filed;
    private boolean isDue;

    /** Where the reports go. */
    @FunctionalInterface
    interface Log {
        /** Returns once it is written; false if it cannot be written now. */
        boolean file(ReadinessReport report) throws InterruptedException;
    }

    ReadinessWatch(
            NodeFacts node,
            Supplier<Collection<GuestState>> guests,
            MemoryForMachines memory,
            Log log,
            Supplier<Duration> clock) {
        this.node = node;
        this.guests = guests;
        this.memory = memory;
        this.log = log;
        this.clock = clock;
        this.lookups = new Lookups(clock);
        this.migration = new MigrationCheck(node, lookups);
    }

    /**
     * Begins to check, for the incarnation of those facts.
     *
     * @param guests as the log shows them by now
     * @param clock the node's witness clock
     */
    public static ReadinessWatch begin(
            NodeFacts node,
            Supplier<Collection<GuestState>> guests,
            GuardClient guard,
            TopicWriter<ReadinessReport> topic,
            Supplier<Duration> clock) {
        ReadinessWatch watch =
                new ReadinessWatch(node, guests, MemoryForMachines.of(guard), report -> write(topic, report), clock);
        watch.thread.start();
        return watch;
    }

    private static boolean write(TopicWriter<ReadinessReport> topic, ReadinessReport report)
            throws InterruptedException {
        try {
            topic.send(report.node(), report).get();
            return true;
        } catch (BindingException | ExecutionException notNow) {
            // The schemas of an older release are in force, or the log does not answer. Others say so.
            LOG.debug("The readiness report is not written yet: {}", notNow.toString());
            return false;
        }
    }

    /** A guest has changed, or was refused. Returns at once. */
    public void wake() {
        woken.release();
    }

    private void run() {
        int quickTurns = 0;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    turn();
                } catch (RuntimeException failed) {
                    LOG.warn("Cannot check which guests this node can start: {}", failed.toString());
                    Thread.sleep(EVERY);
                }
                Duration pause = quickTurns > 0 || newest == null ? QUICK_TURN : TURN;
                boolean isWoken = woken.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                woken.drainPermits();
                quickTurns = isWoken ? QUICK_TURNS : Math.max(0, quickTurns - 1);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns once the log has what is new, or after a few seconds: the check of another guest may hang. */
    void reportNow() {
        try {
            Thread.ofVirtual().name("readiness-now").start(this::extraTurn).join(TURN);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void extraTurn() {
        try {
            turn();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failed) {
            wake();
        }
    }

    /** Checks and reports, if either is due. */
    synchronized void turn() throws InterruptedException {
        if (!hasJoined()) {
            return;
        }
        List<GuestState> allowed =
                guests.get().stream().filter(guest -> guest.allows(node.node())).toList();
        Map<String, GuestSpec> specs = allowed.stream().collect(Collectors.toMap(GuestState::name, GuestState::spec));
        boolean wasRefused = hasNewRefusal(allowed);
        if (wasRefused) {
            lookups.forget();
            isDue = true;
        }
        List<GuestState> running =
                guests.get().stream().filter(migration::runsHere).toList();
        List<String> runs = running.stream().map(migration::stamp).sorted().toList();
        boolean hasChanged = !specs.equals(checkedSpecs) || !runs.equals(checkedRuns);
        if (wasRefused || newest == null || hasChanged || hasPassed(EVERY, newest)) {
            check(allowed, running);
            checkedRuns = runs;
            isDue |= specs.values().stream().anyMatch(spec -> Needs.areNew(checkedSpecs.get(spec.name()), spec));
            checkedSpecs = specs;
        }
        if (isDue && log.file(newest)) {
            filed = newest;
            isDue = false;
        }
    }

    /** Once the log shows this incarnation, all guests have been read, and the report will count. */
    private boolean hasJoined() {
        return newest != null
                || node.nodes().get().stream()
                        .anyMatch(each -> each.name().equals(node.node()) && each.isActing(node.incarnation()));
    }

    private boolean hasNewRefusal(List<GuestState> allowed) {
        List<Long> epochs = allowed.stream()
                .filter(guest -> guest.supervised().passedOver().contains(node.node()))
                .flatMap(guest -> guest.discharged().stream())
                .filter(ended -> ended.runner().node().equals(node.node()))
                .map(ended -> ended.runner().epoch())
                .toList();
        boolean isNew = !knownRefusals.containsAll(epochs);
        knownRefusals = epochs;
        return isNew;
    }

    private boolean hasPassed(Duration time, ReadinessReport since) {
        return clock.get().minus(since.at()).compareTo(time) >= 0;
    }

    private void check(List<GuestState> allowed, List<GuestState> running) throws InterruptedException {
        Map<String, String> lacks =
                checks.run(allowed.stream().map(GuestState::spec).toList(), this::lack);
        sayNews(newest == null ? Map.of() : newest.lacks(), lacks);
        List<GuestState> machines =
                allowed.stream().filter(guest -> guest.machineBytes() > 0).toList();
        long bytes = memory.bytes(node.node(), machines);
        // Each new figure is a decision on the log.
        boolean isNews = filed == null || !machines.isEmpty() && memory.hasLeft(filed.memoryBytes(), bytes);
        long reported = isNews ? memory.rounded(bytes) : filed.memoryBytes();
        newest = new ReadinessReport(
                node.node(),
                node.incarnation(),
                clock.get(),
                reported,
                lacks,
                migration.processor(),
                restarts(running));
        isDue |= isNews
                || !filed.lacks().equals(lacks)
                || !filed.restarts().equals(newest.restarts())
                || !Objects.equals(loggedProcessor(), newest.processor())
                || hasPassed(NodeChecks.REPEATED_AFTER, filed);
    }

    /** Not what was filed: the schemas of 0.3 drop it. */
    private Processor loggedProcessor() {
        return node.nodes().get().stream()
                .filter(each -> each.name().equals(node.node()) && each.readiness() != null)
                .findFirst()
                .map(each -> each.readiness().processor())
                .orElse(null);
    }

    private Map<String, String> restarts(List<GuestState> running) throws InterruptedException {
        Map<String, GuestState> byName = running.stream().collect(Collectors.toMap(GuestState::name, guest -> guest));
        return checks.run(
                running.stream().map(GuestState::spec).toList(), spec -> migration.obstacle(byName.get(spec.name())));
    }

    private Optional<String> lack(GuestSpec spec) {
        StartGuest supposed = new StartGuest(spec.name(), 1, node.node(), node.incarnation(), false, spec);
        return new StartCheck(spec, node.placeholders().apply(supposed), node, lookups).ahead();
    }

    private void sayNews(Map<String, String> before, Map<String, String> now) {
        now.forEach((guest, lack) -> {
            if (!lack.equals(before.get(guest))) {
                LOG.warn("Guest {} could not start here: this node {}", guest, lack);
            }
        });
    }

    @Override
    public void close() {
        thread.interrupt();
        checks.close();
    }
}
