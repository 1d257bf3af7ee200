package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.FolderInUse;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.replication.OwnedProcess.State;
import dev.holdfast.replication.mirror.RunSnapshots;
import dev.holdfast.storage.volume.CheckedPause;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one run of a guest that this node owns: snapshots by the plan while the guest runs under that epoch, and
 * whenever a person asks for one, each offered to every target. One snapshot at a time: nothing is taken while another
 * is.
 */
final class OwnedGuest implements AutoCloseable, RunSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedGuest.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    /** A machine that brings its memory writes soon after its start, and its disks must be tracked by then. */
    private static final Duration QUICK_LOOK = Duration.ofMillis(20);
    private static final int QUICK_LOOKS = 500;

    /** Longer than a storage takes for a snapshot that nobody waits for. */
    private static final Duration WITHOUT_PAUSE = Duration.ofHours(1);

    /** Each is answered with a snapshot of its own; who asks faster than they can be taken is told so. */
    private static final int MOST_ASKED = 8;

    /** However long nothing is to be done, that the run is over is noticed by then. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /**
     * What is next.
     *
     * @param takes whether a snapshot is to be taken; otherwise it was only time to look whether the guest still runs
     * @param command id of the command that asks for it; null if it is due
     */
    private record Turn(boolean takes, String command) {

        private static final Turn DUE = new Turn(true, null);
        private static final Turn LOOK = new Turn(false, null);
    }

    private record Request(String node, boolean isLast, CompletableFuture<Snapshot> taken) {}

    private final StartGuest start;
    private final Owner owner;
    private final OwnedProcess process;
    private final VolumeDriver driver;
    private final Supplier<Duration> clock;
    private final Consumer<ReplicaReport> reports;
    private final Function<String, TargetFeed> feeds;
    private final Runnable retention;
    private final FolderInUse folder;
    private final Map<String, TargetFeed> targets = new LinkedHashMap<>();
    private final Deque<String> asked = new ArrayDeque<>();
    /** Those of the mirror that wait for the next snapshot, and those that the one under way answers. */
    private final List<Request> requests = new ArrayList<>();
    private final List<Request> served = new ArrayList<>();
    private volatile Listener listener = _ -> { };
    /** Offers the newest snapshot, if there was no target for it: a node that has just started knows none yet. Otherwise null. */
    private Consumer<TargetFeed> openOffer;
    private boolean suspended;
    private SnapshotPlan plan;
    private boolean held;
    private boolean resumed;
    /** The run is over; what was taken of it is still sent. */
    private boolean ended;
    private boolean closed;
    private final Thread thread;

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
            VolumeDriver driver,
            Supplier<Duration> clock,
            Consumer<ReplicaReport> reports,
            Function<String, TargetFeed> feeds,
            Runnable retention) {
        this.start = start;
        this.owner = owner;
        this.process = process;
        this.driver = driver;
        this.clock = clock;
        this.reports = reports;
        this.feeds = feeds;
        this.retention = retention;
        this.folder = new FolderInUse(driver.livePath(volume()));
        this.suspended = start.incoming() != null;
        this.thread = Thread.ofPlatform().name("snapshots-" + start.guest()).daemon().start(this::run);
    }

    private void run() {
        try {
            if (awaitRunning()) {
                // A restore, a rollback or a promotion may just have set the volume before it aside.
                new FoundBranches(owner, driver, reports).tellAll(volume());
                // As long as it is not known to have ended: a guard that is silent once must not end its copies for ever.
                for (Turn turn = awaitTurn(); turn != null && process.state() != State.DO_NOT_RUN; turn = awaitTurn()) {
                    if (turn.takes()) {
                        takeOne(turn.command());
                    }
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            process.letGo();
            end();
        }
    }

    private synchronized void end() {
        ended = true;
        List.copyOf(asked).forEach(command -> dropped(Duration.ZERO, "it does not run here any more", command));
    }

    private String volume() {
        return start.spec().storageName();
    }

    private ReplicationPolicy policy() {
        return start.spec().replication();
    }

    private boolean awaitRunning() throws InterruptedException {
        long looks = 0;
        while (!closedWithin(start.spec().machine() == null || ++looks > QUICK_LOOKS ? LOOK : QUICK_LOOK)) {
            if (!isSuspended() && process.state() == State.RUN) {
                // The first look tells which folder and disks are its own.
                damage();
                trackDisks();
                process.takeUp();
                beginPlan();
                return true;
            }
        }
        return false;
    }

    private void trackDisks() {
        try {
            if (process.disks() != null) {
                driver.machineStarted(volume(), process.disks());
            }
        } catch (IOException | RuntimeException failed) {
            LOG.info("the first snapshot of {} reads its disks whole: {}", start.guest(), Failure.describe(failed));
        }
    }

    private synchronized boolean closedWithin(Duration atMost) throws InterruptedException {
        if (!closed) {
            wait(atMost.toMillis());
        }
        return closed;
    }

    private synchronized void beginPlan() {
        plan = new SnapshotPlan(start.guest(), policy().interval(), clock.get());
    }

    /**
     * Waits until a snapshot is wanted, or for a while. Waiting, not sleeping: an interrupt could close a file in the
     * middle of a snapshot.
     *
     * @return null once this is closed
     */
    private synchronized Turn awaitTurn() throws InterruptedException {
        Turn turn = turn();
        if (turn == Turn.LOOK && !closed) {
            long rest = held || suspended ? LONGEST_WAIT.toMillis() : plan.due().minus(clock.get()).toMillis() + 1;
            wait(Math.clamp(Math.max(rest, process.rest().toMillis() + 1), 1, LONGEST_WAIT.toMillis()));
            turn = turn();
        }
        return closed ? null : turn;
    }

    private Turn turn() {
        if (suspended) {
            return Turn.LOOK;
        }
        if (!asked.isEmpty()) {
            return new Turn(true, asked.peek());
        }
        if (!requests.isEmpty()) {
            served.addAll(requests);
            requests.clear();
            suspended = served.stream().anyMatch(Request::isLast);
            return Turn.DUE;
        }
        Duration now = clock.get();
        if (held || !resumed && (plan.due().compareTo(now) > 0 || process.rest().isPositive())) {
            return Turn.LOOK;
        }
        resumed = false;
        plan.take(now);
        return Turn.DUE;
    }

    /** Takes one snapshot and offers it to the targets. */
    private void takeOne(String command) {
        if (isDroppedForDamage(Duration.ZERO, command)) {
            return;
        }
        boolean paused = !driver.isAtomic();
        Pause pause = paused ? process.pause() : process.withoutPause();
        SnapshotOutcome outcome;
        try {
            long sequence = driver.nextSequence(volume(), start.epoch());
            listener.before(sequence);
            outcome = driver.snapshot(new SnapshotRequest(
                    volume(), start.epoch(), sequence, owner.node(), owner.incarnation(), clock,
                    new CheckedPause(pause, () -> damage().isEmpty()),
                    paused ? policy().maxPause() : WITHOUT_PAUSE, paused ? process.disks() : null,
                    LongTransfer.ofReading(start.guest(), owner, start.epoch(), sequence, reports, clock)));
        } catch (IOException | RuntimeException unreadable) {
            // Whatever it is, the next one may well succeed: a guest must not go uncopied for ever because of it.
            dropped(Duration.ZERO, Failure.describe(unreadable), command);
            return;
        }
        if (isDroppedForDamage(paused ? outcome.pause() : Duration.ZERO, command)) {
            return;
        }
        switch (outcome) {
            case SnapshotOutcome.Taken taken -> {
                String hookFailure = pause instanceof HookedPause hooked ? hooked.failure() : null;
                taken(taken.snapshot().snapshot(), paused ? taken.pause() : Duration.ZERO, command,
                        problem(taken.leftOut(), hookFailure));
                retention.run();
            }
            case SnapshotOutcome.Dropped drop -> {
                dropped(paused ? drop.pause() : Duration.ZERO, drop.detail(), command);
                if (drop.reason() == SnapshotOutcome.Reason.NO_SPACE) {
                    retention.run();
                }
            }
        }
    }

    /** Rule R12: what is left of a damaged volume must not take the place of good copies. */
    private boolean isDroppedForDamage(Duration pause, String command) {
        Optional<String> damage = damage();
        damage.ifPresent(why -> dropped(pause, why, command));
        return damage.isPresent();
    }

    /** Why the volume may not be the one that the guest writes to. */
    private Optional<String> damage() {
        try {
            RunningDisks disks = process.disks();
            MachineFiles files = MachineFiles.of(start.spec().machine());
            folder.requirePresent(disks == null ? files.disks() : disks.files(), files.firmware());
            if (disks instanceof QemuDisks running) {
                running.requireSameFiles(driver.livePath(volume()));
            }
            return Optional.empty();
        } catch (IOException damaged) {
            return Optional.of(Failure.describe(damaged));
        }
    }

    /** What files are not in it comes first: a reader tells the two by how the sentence begins. */
    private static String problem(String leftOut, String hookFailure) {
        if (leftOut == null) {
            return hookFailure;
        }
        return hookFailure == null ? leftOut : leftOut + "; freeze hook: " + hookFailure;
    }

    private synchronized void taken(Snapshot snapshot, Duration pause, String command, String problem) {
        reports.accept(new ReplicaReport.SnapshotTaken(
                start.guest(), owner.node(), owner.incarnation(), snapshot, pause.toMillis(), false,
                plan.missed(), next(), problem, command));
        asked.remove(command);
        // A pause that was asked for meanwhile holds for what was taken by the plan.
        if (!held || command != null) {
            Consumer<TargetFeed> offer = target -> target.offer(snapshot, command != null);
            targets.values().forEach(offer);
            openOffer = targets.isEmpty() ? offer : null;
        }
        for (Request request : served) {
            Optional.ofNullable(targets.get(request.node())).ifPresent(target -> target.offer(snapshot, true));
            if (problem != null && problem.startsWith(ReplicaReport.SnapshotTaken.NOT_COPIED)) {
                request.taken().completeExceptionally(new IOException(problem));
            } else {
                request.taken().complete(snapshot);
            }
        }
        served.clear();
    }

    private Duration next() {
        return held || ended || plan == null ? null : plan.due();
    }

    private synchronized void dropped(Duration pause, String reason, String command) {
        LOG.warn("snapshot of {} dropped: {}", start.guest(), reason);
        asked.remove(command);
        served.forEach(request -> request.taken().completeExceptionally(new IOException("its snapshot was dropped: " + reason)));
        served.clear();
        reports.accept(new ReplicaReport.SnapshotDropped(
                start.guest(), owner.node(), owner.incarnation(), start.epoch(), pause.toMillis(), reason, next(),
                command));
    }

    @Override
    public void listen(Listener next) {
        listener = next;
    }

    @Override
    public synchronized CompletableFuture<Snapshot> take(String node, boolean isLast) {
        requests.add(new Request(node, isLast, new CompletableFuture<>()));
        notifyAll();
        return requests.getLast().taken();
    }

    @Override
    public synchronized void resume() {
        requests.removeIf(Request::isLast);
        if (suspended) {
            suspended = false;
            notifyAll();
        }
    }

    private synchronized boolean isSuspended() {
        return suspended;
    }

    @Override
    public synchronized Optional<Snapshot> arrived(String node) {
        return Optional.ofNullable(targets.get(node)).map(TargetFeed::newestArrived);
    }

    @Override
    public synchronized int failures(String node) {
        return Optional.ofNullable(targets.get(node)).map(target -> target.status().failures()).orElse(0);
    }

    @Override
    public synchronized boolean isDropped(String node, Snapshot snapshot) {
        return !targets.containsKey(node) || targets.get(node).hasDropped(snapshot);
    }

    long epoch() {
        return start.epoch();
    }

    /** Sends what is taken from now on to these nodes and to no others. */
    synchronized void replicateTo(List<String> nodes) {
        if (closed) {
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
                feed.hold(held);
                targets.put(node, feed);
            }
        }
        if (openOffer != null && !ended && !targets.isEmpty()) {
            targets.values().forEach(openOffer);
            openOffer = null;
        }
    }

    /** Takes one more snapshot as soon as none is under way, held or not; what comes of it names that command. */
    synchronized void replicateNow(String command) {
        boolean over = closed || ended;
        if (over || asked.size() >= MOST_ASKED) {
            dropped(Duration.ZERO, over ? "it does not run here any more" : "too many snapshots were requested", command);
            return;
        }
        asked.add(command);
        notifyAll();
    }

    /** Follows the plan no more, or does so again: then with one snapshot at once. */
    synchronized void hold(boolean hold) {
        resumed = held && !hold;
        if (resumed && plan != null) {
            plan.skip(clock.get());
        }
        held = hold;
        targets.values().forEach(target -> target.hold(hold));
        notifyAll();
    }

    /** How each target stands; none once the run is over. */
    synchronized List<CopyStatus> status() {
        return closed || ended ? List.of() : targets.values().stream().map(TargetFeed::status).toList();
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
        closed = true;
        targets.values().forEach(TargetFeed::close);
        notifyAll();
    }
}
