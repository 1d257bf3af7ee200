package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.OwnedProcess.State;
import dev.holdfast.replication.mirror.RunSnapshots;
import dev.holdfast.replication.schedule.SnapshotPlan;
import dev.holdfast.replication.schedule.SnapshotSchedule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one run of a guest that this node owns. Its thread takes one snapshot at a time, by the plan or on request, and offers
 * each to every target. {@link SnapshotSchedule} holds its state, and {@link SnapshotTaker} works on the volume.
 */
@NullMarked
final class OwnedGuest implements AutoCloseable, RunSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedGuest.class);
    private static final Duration POLL = Duration.ofMillis(200);
    /** A VM that brings its memory writes soon after its start, and its disks must be tracked by then. */
    private static final Duration QUICK_POLL = Duration.ofMillis(20);

    private static final int QUICK_POLLS = 500;

    /** Each command gets a snapshot of its own. Further commands are refused while so many wait. */
    private static final int MOST_COMMANDS = 8;

    /** The end of the run is noticed within this time, also if no snapshot is due. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private static final String NOT_RUNNING = "it does not run here any more";

    /** @param command id of the command that asks for the snapshot; null if the plan or the mirror does */
    private record Job(@Nullable String command) {}

    private record MirrorRequest(String node, boolean isLast, CompletableFuture<Snapshot> taken) {}

    private final StartGuest start;
    private final Owner owner;
    private final OwnedProcess process;
    private final Supplier<Duration> clock;
    private final Consumer<ReplicaReport> reports;
    private final Function<String, TargetFeed> feeds;
    private final Runnable retention;
    private final SnapshotTaker taker;
    private final SnapshotSchedule schedule;
    private final Map<String, TargetFeed> targets = new LinkedHashMap<>();
    private final Deque<String> commands = new ArrayDeque<>();
    /** The requests that wait for the next snapshot. */
    private final List<MirrorRequest> requests = new ArrayList<>();
    /** The requests that the snapshot under way answers. */
    private final List<MirrorRequest> served = new ArrayList<>();

    private final Thread thread;
    /** Null until the mirror of a VM listens. An earlier process may have left it a write log, which each snapshot must cut (rule M10). */
    private volatile @Nullable Listener listener;
    /** Offers the newest snapshot, if there was no target for it. A node that has just started knows no targets yet. */
    private @Nullable Consumer<TargetFeed> openOffer;

    /**
     * For no target yet; see {@link #replicateTo}.
     *
     * @param clock the node's witness clock
     * @param feeds makes what sends to a target
     * @param retention deletes old snapshots
     */
    OwnedGuest(
            StartGuest start,
            Owner owner,
            OwnedProcess process,
            SnapshotTaker taker,
            Supplier<Duration> clock,
            Consumer<ReplicaReport> reports,
            Function<String, TargetFeed> feeds,
            Runnable retention) {
        this.start = start;
        this.owner = owner;
        this.process = process;
        this.clock = clock;
        this.reports = reports;
        this.feeds = feeds;
        this.retention = retention;
        this.taker = taker;
        this.schedule = new SnapshotSchedule(start.incoming() != null);
        this.listener = start.spec().machine() == null ? _ -> {} : null;
        this.thread =
                Thread.ofPlatform().name("snapshots-" + start.guest()).daemon().start(this::run);
    }

    private void run() {
        try {
            if (awaitRunning()) {
                taker.reportBranches();
                takeSnapshots();
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            process.letGo();
            end();
        }
    }

    private boolean awaitRunning() throws InterruptedException {
        long polls = 0;
        while (!isClosedWithin(start.spec().machine() == null || ++polls > QUICK_POLLS ? POLL : QUICK_POLL)) {
            if (state() instanceof SnapshotSchedule.Starting && listener != null && process.state() == State.RUN) {
                taker.prepare();
                begin();
                return true;
            }
        }
        return false;
    }

    private void takeSnapshots() throws InterruptedException {
        while (true) {
            Optional<Job> job = awaitJob();
            // Only a known end counts: a guard that is silent once must not end the replication.
            if (isClosed() || process.state() == State.DO_NOT_RUN) {
                return;
            }
            job.ifPresent(this::carryOut);
        }
    }

    private synchronized SnapshotSchedule.State state() {
        return schedule.state();
    }

    private synchronized boolean isClosed() {
        return schedule.isClosed();
    }

    private synchronized boolean isClosedWithin(Duration timeout) throws InterruptedException {
        if (!schedule.isClosed()) {
            wait(timeout.toMillis());
        }
        return schedule.isClosed();
    }

    private synchronized void begin() {
        schedule.begin(
                new SnapshotPlan(start.guest(), start.spec().replication().interval(), clock.get()));
    }

    private synchronized void end() {
        schedule.end();
        List.copyOf(commands).forEach(command -> dropped(Duration.ZERO, NOT_RUNNING, command));
    }

    /** Waits for a job, or for a while. It is woken and never interrupted: an interrupt could close a file during a snapshot. */
    private synchronized Optional<Job> awaitJob() throws InterruptedException {
        Optional<Job> job = nextJob();
        if (job.isPresent() || schedule.isClosed()) {
            return job;
        }
        long untilDueMillis = schedule.due()
                .filter(_ -> schedule.state() instanceof SnapshotSchedule.Active)
                .map(due -> due.minus(clock.get()).toMillis() + 1)
                .orElse(LONGEST_WAIT.toMillis());
        wait(Math.clamp(Math.max(untilDueMillis, process.rest().toMillis() + 1), 1, LONGEST_WAIT.toMillis()));
        return nextJob();
    }

    /** Commands come first, then the mirror's requests, and then the plan. */
    private Optional<Job> nextJob() {
        if (!(schedule.state() instanceof SnapshotSchedule.Active)) {
            return Optional.empty();
        }
        if (!commands.isEmpty()) {
            return Optional.of(new Job(commands.peek()));
        }
        if (!requests.isEmpty()) {
            served.addAll(requests);
            requests.clear();
            if (served.stream().anyMatch(MirrorRequest::isLast)) {
                schedule.suspend();
            }
            return Optional.of(new Job(null));
        }
        return schedule.poll(clock.get(), process.rest()) ? Optional.of(new Job(null)) : Optional.empty();
    }

    private void carryOut(Job job) {
        switch (taker.take(sequence -> Objects.requireNonNull(listener).before(sequence))) {
            case SnapshotTaker.Taken taken -> {
                taken(taken.snapshot(), taken.pause(), job.command(), taken.problem());
                retention.run();
            }
            case SnapshotTaker.Dropped drop -> {
                dropped(drop.pause(), drop.reason(), job.command());
                if (drop.lacksSpace()) {
                    retention.run();
                }
            }
        }
    }

    private synchronized void taken(
            Snapshot snapshot, Duration pause, @Nullable String command, @Nullable String problem) {
        reports.accept(new ReplicaReport.SnapshotTaken(
                start.guest(),
                owner.node(),
                owner.incarnation(),
                snapshot,
                pause.toMillis(),
                false,
                schedule.missed(),
                schedule.due().orElse(null),
                problem,
                command));
        commands.remove(command);
        // A hold that began during a snapshot of the plan also holds its transfer.
        if (!schedule.isHeld() || command != null) {
            Consumer<TargetFeed> offer = target -> target.offer(snapshot, command != null);
            targets.values().forEach(offer);
            openOffer = targets.isEmpty() ? offer : null;
        }
        for (MirrorRequest request : served) {
            Optional.ofNullable(targets.get(request.node())).ifPresent(target -> target.offer(snapshot, true));
            if (problem != null && problem.startsWith(ReplicaReport.SnapshotTaken.NOT_COPIED)) {
                request.taken().completeExceptionally(new IOException(problem));
            } else {
                request.taken().complete(snapshot);
            }
        }
        served.clear();
    }

    private synchronized void dropped(Duration pause, String reason, @Nullable String command) {
        LOG.warn("snapshot of {} dropped: {}", start.guest(), reason);
        commands.remove(command);
        served.forEach(request ->
                request.taken().completeExceptionally(new IOException("its snapshot was dropped: " + reason)));
        served.clear();
        reports.accept(new ReplicaReport.SnapshotDropped(
                start.guest(),
                owner.node(),
                owner.incarnation(),
                start.epoch(),
                pause.toMillis(),
                reason,
                schedule.due().orElse(null),
                command));
    }

    @Override
    public void listen(Listener next) {
        listener = next;
    }

    @Override
    public synchronized CompletableFuture<Snapshot> take(String node, boolean isLast) {
        requests.add(new MirrorRequest(node, isLast, new CompletableFuture<>()));
        notifyAll();
        return requests.getLast().taken();
    }

    @Override
    public synchronized void resume() {
        requests.removeIf(MirrorRequest::isLast);
        if (schedule.resume()) {
            notifyAll();
        }
    }

    @Override
    public synchronized Optional<Snapshot> arrived(String node) {
        return Optional.ofNullable(targets.get(node)).map(TargetFeed::newestArrived);
    }

    @Override
    public synchronized int failures(String node) {
        return Optional.ofNullable(targets.get(node))
                .map(target -> target.status().failures())
                .orElse(0);
    }

    @Override
    public synchronized boolean isDropped(String node, Snapshot snapshot) {
        return !targets.containsKey(node) || targets.get(node).hasDropped(snapshot);
    }

    long epoch() {
        return start.epoch();
    }

    /** Sends further snapshots to these nodes only. */
    synchronized void replicateTo(List<String> nodes) {
        if (schedule.isClosed()) {
            return;
        }
        targets.entrySet().removeIf(target -> {
            boolean gone = !nodes.contains(target.getKey());
            if (gone) {
                target.getValue().close();
            }
            return gone;
        });
        for (String node : nodes) {
            if (!targets.containsKey(node)) {
                TargetFeed feed = feeds.apply(node);
                feed.hold(schedule.isHeld());
                targets.put(node, feed);
            }
        }
        if (openOffer != null && !schedule.isOver() && !targets.isEmpty()) {
            targets.values().forEach(openOffer);
            openOffer = null;
        }
    }

    /** Takes one more snapshot as soon as none is under way, also during a hold. Its report names that command. */
    synchronized void replicateNow(String command) {
        if (schedule.isOver() || commands.size() >= MOST_COMMANDS) {
            dropped(Duration.ZERO, schedule.isOver() ? NOT_RUNNING : "too many snapshots were requested", command);
            return;
        }
        commands.add(command);
        notifyAll();
    }

    /** Holds the plan and the transfers, or releases them and takes one snapshot at once. */
    synchronized void hold(boolean hold) {
        if (hold) {
            schedule.hold();
        } else {
            schedule.release(clock.get());
        }
        targets.values().forEach(target -> target.hold(hold));
        notifyAll();
    }

    /** The status of each target; empty once the run is over. */
    synchronized List<CopyStatus> status() {
        return schedule.isOver()
                ? List.of()
                : targets.values().stream().map(TargetFeed::status).toList();
    }

    /** Takes no further snapshot by itself and lets the transfers under way end. */
    void endSchedule(Duration atMost) throws InterruptedException {
        close();
        thread.join(atMost);
        for (TargetFeed target : targets.values()) {
            target.awaitEnd(atMost);
        }
    }

    @Override
    public synchronized void close() {
        schedule.close();
        targets.values().forEach(TargetFeed::close);
        notifyAll();
    }
}
