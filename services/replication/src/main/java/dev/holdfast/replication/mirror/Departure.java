package dev.holdfast.replication.mirror;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.replication.transfer.Tunnel;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The source's part of one live migration, in a thread of its own. Until it hands over, every failure lets the machine run on. */
final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(1);
    private static final Duration LONGEST_STALL = Duration.ofSeconds(30);
    /** How often its whole memory may be sent. */
    private static final int MOST_ROUNDS = 10;

    /** Another try would end alike. */
    private static final class Impossible extends IOException {
        private static final long serialVersionUID = 1L;

        Impossible(String why) {
            super(why);
        }
    }

    private final MirrorNode node;
    private final Mirrors mirrors;
    private final MachineMirror mirror;
    private final LocalMachine machine;
    private final RunSnapshots snapshots;
    private final GuestState guest;
    private final Thread thread;
    private volatile String givenUp;
    private volatile boolean needsMirror;
    private Map<Path, String> otherFiles;
    private boolean wasSent;

    Departure(MirrorNode node, Mirrors mirrors, MachineMirror mirror, RunSnapshots snapshots, GuestState guest) {
        this.node = node;
        this.mirrors = mirrors;
        this.mirror = mirror;
        this.machine = mirror.machine();
        this.snapshots = snapshots;
        this.guest = guest;
        this.needsMirror = true;
        this.thread =
                Thread.ofPlatform().daemon().name("departure-" + guest.name()).start(this::run);
    }

    Runner target() {
        return guest.migration().target();
    }

    boolean isOver() {
        return !thread.isAlive();
    }

    boolean needsMirror() {
        return needsMirror && givenUp == null;
    }

    void giveUp(String why) {
        givenUp = why;
    }

    private void run() {
        try {
            requirePossible();
            await(mirrors.departures()::tryAcquire);
            try {
                migrate();
            } finally {
                mirrors.departures().release();
            }
        } catch (IOException | ExecutionException | InterruptedException | RuntimeException failed) {
            LOG.info("the live migration of {} failed: {}", guest.name(), failed.toString());
            needsMirror = false;
            if (Files.notExists(machine.sockets().handedOver())) {
                node.report(
                        machine.start(),
                        target().epoch(),
                        failed instanceof Impossible ? Outcome.IMPOSSIBLE : Outcome.FAILED,
                        givenUp == null ? MirrorNode.reason(failed) : givenUp);
                runOn();
            }
        }
    }

    private void requirePossible() throws IOException {
        if (!machine.hasDevicesOf(guest.spec())
                || Files.exists(machine.sockets().addedDisks())) {
            throw new Impossible("its devices have changed since it was started");
        }
        try {
            Prerequisites.mirrors(Lookups.fresh());
        } catch (Lack lack) {
            throw new Impossible("the QEMU of " + machine.start().node() + " cannot mirror disks");
        }
    }

    /** Only the log says that the run is over: a guard may be silent for a moment. */
    private void runOn() {
        boolean mayBePaused = wasSent;
        while (mayBePaused) {
            try {
                stay(machine);
                mayBePaused = false;
            } catch (IOException failed) {
                LOG.warn("{} may still be paused: {}", guest.name(), failed.getMessage());
                LockSupport.parkNanos(PROGRESS_EVERY.toNanos());
                mayBePaused = !mirror.isClosed();
            }
        }
        snapshots.resume();
    }

    private void migrate() throws IOException, ExecutionException, InterruptedException {
        String to = target().node();
        await(() -> mirror.linkTo(to).isPresent());
        MirrorLink link = mirror.linkTo(to).orElseThrow();
        needsMirror = false;
        otherFiles = machine.otherFiles();
        Snapshot last = replicate(to);
        try (MigrationChannel channel = new MigrationChannel(node.peers()
                        .open(
                                machine.start(),
                                to,
                                target().incarnation(),
                                last.id(),
                                Tunnel.Kind.MIGRATION,
                                target().epoch()));
                MonitorDialog dialog = machine.monitor()) {
            MigrationMonitor qemu = new MigrationMonitor(dialog);
            await(beside(() -> channel.expect(MigrationChannel.Word.PREPARED)));
            node.report(machine.start(), target().epoch(), Outcome.PREPARED, null);
            requireAlike(
                    qemu,
                    await(beside(() -> channel.expect(MigrationChannel.Word.READY)))
                            .lines()
                            .toList());
            TwinVolume twin = mirrors.twin(guest.name(), machine.volume(), target().epoch(), last);
            sendMemory(qemu, channel, last);
            handOver(qemu, channel, link, twin);
            channel.awaitEnd();
        }
    }

    /** Returns the last snapshot of this run, once the log shows that the mirror on that node completes it. */
    private Snapshot replicate(String to) throws IOException, ExecutionException, InterruptedException {
        Snapshot last = await(snapshots.take(to, true));
        int failures = snapshots.failures(to);
        BooleanSupplier isThere =
                () -> snapshots.arrived(to).filter(last::equals).isPresent()
                        && node.known()
                                .apply(guest.name())
                                .filter(now -> now.isMirroredOn(to))
                                .isPresent();
        await(() -> isThere.getAsBoolean()
                || snapshots.failures(to) > failures + 2
                || snapshots.isDropped(to, last)
                || mirror.linkTo(to).isEmpty());
        if (!isThere.getAsBoolean()) {
            throw new IOException("its disks do not reach " + to + "; see 'replicas'");
        }
        return last;
    }

    /** @param there version, devices and processor */
    private void requireAlike(MigrationMonitor qemu, List<String> there) throws IOException {
        if (Long.parseLong(there.get(0)) < qemu.version()) {
            throw new Impossible(target().node() + " has an older QEMU");
        }
        if (!there.get(1).equals(Files.readString(machine.sockets().likeness()))) {
            throw new Impossible("it would have other devices on " + target().node());
        }
        if (!there.get(2).equals(qemu.processor())) {
            throw new Impossible("it would have another processor on " + target().node()
                    + "; set machine.cpu to a model that both have");
        }
        if (!qemu.status().equals("running")) {
            throw new IOException("it is paused");
        }
    }

    private void sendMemory(MigrationMonitor qemu, MigrationChannel channel, Snapshot last)
            throws IOException, ExecutionException, InterruptedException {
        long asked = guest.move().bytesPerSecond();
        try (ServerSocketChannel listening =
                machine.sockets().listen(machine.sockets().memory())) {
            Future<Void> sent = beside(() -> {
                try (SocketChannel memory = listening.accept()) {
                    channel.sendMemory(Channels.newInputStream(memory));
                    return null;
                }
            });
            wasSent = true;
            qemu.begin(
                    machine.sockets().memory(), asked > 0 ? asked : node.peers().bytesPerSecond());
            follow(qemu, sent, last);
        }
    }

    private void follow(MigrationMonitor qemu, Future<Void> sent, Snapshot last)
            throws IOException, ExecutionException, InterruptedException {
        Duration begun = node.clock().get();
        Duration moved = begun;
        long before = 0;
        while (!isDoneWithin(sent, PROGRESS_EVERY)) {
            QemuMessage progress = qemu.progress();
            Duration now = node.clock().get();
            long bytes = progress.number("transferred").orElse(0);
            moved = bytes > before ? now : moved;
            before = bytes;
            if (bytes > MOST_ROUNDS * guest.machineBytes()) {
                throw new IOException("it writes to its memory faster than that can be sent");
            }
            if (now.minus(moved).compareTo(LONGEST_STALL) > 0) {
                throw new IOException("its memory does not get through");
            }
            node.reports()
                    .accept(new ReplicaReport.TransferUnderWay(
                            guest.name(),
                            machine.start().node(),
                            machine.start().incarnation(),
                            target().node(),
                            last,
                            bytes,
                            bytes + progress.number("remaining").orElse(0),
                            now.minus(begun),
                            now));
        }
    }

    /** The machine stands still all through this. */
    private void handOver(MigrationMonitor qemu, MigrationChannel channel, MirrorLink link, TwinVolume twin)
            throws IOException, ExecutionException, InterruptedException {
        Future<Void> flushed = link.flush();
        // In this order: a machine whose write failed is resumed by recovery.
        if (qemu.hasFailedWrite() || !qemu.awaitEnd().equals("postmigrate")) {
            throw new IOException("QEMU could not send its memory: "
                    + qemu.progress().text("error-desc").orElse("a disk has failed"));
        }
        if (!machine.otherFiles().equals(otherFiles)) {
            throw new IOException("another file in its volume has changed meanwhile");
        }
        MirrorSession back = mirrors.session(machine.volume(), target().epoch());
        channel.expect(MigrationChannel.Word.LOADED);
        await(flushed);
        mirror.handOver(target().node(), link);
        machine.disks().keySet().forEach(file -> link.written().putIfAbsent(file, new BitSet()));
        twin.differsIn(link.written());
        back.feed(twin, null);
        quit(qemu.qemu());
        channel.say(MigrationChannel.Word.RUN, "");
    }

    /** QEMU may end before it answers. */
    private static void quit(MonitorDialog qemu) throws IOException {
        try {
            qemu.ask("quit", "{}");
        } catch (EOFException | SocketException ended) {
            LOG.debug("QEMU has ended: {}", ended.toString());
        }
    }

    /** Lets a machine run on that was not handed over, whichever process sent its memory. */
    static void stay(LocalMachine machine) throws IOException {
        try (MonitorDialog qemu = machine.monitor()) {
            new MigrationMonitor(qemu).stay();
        }
    }

    /** Ends a machine that was handed over, if whoever did that is gone. The departure is null in a later process. */
    static void finishFor(LocalMachine machine, Departure departure) {
        if (departure == null || departure.isOver()) {
            try (MonitorDialog qemu = machine.monitor()) {
                quit(qemu);
            } catch (IOException ended) {
                LOG.debug("QEMU has ended: {}", ended.toString());
            }
        }
    }

    private static <T> Future<T> beside(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("migration").start(task);
        return task;
    }

    private <T> T await(Future<T> work) throws IOException, ExecutionException, InterruptedException {
        boolean isDone = false;
        while (!isDone) {
            isDone = isDoneWithin(work, LOOK);
        }
        return work.get();
    }

    private boolean isDoneWithin(Future<?> work, Duration time)
            throws IOException, ExecutionException, InterruptedException {
        requireWanted();
        try {
            work.get(time.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }

    private void await(BooleanSupplier condition) throws IOException, InterruptedException {
        while (!condition.getAsBoolean()) {
            requireWanted();
            Thread.sleep(LOOK);
        }
    }

    private void requireWanted() throws IOException {
        if (givenUp != null
                || node.migration(guest.name(), target().epoch())
                        .filter(open -> open.failure() == null)
                        .isEmpty()) {
            throw new IOException("it is given up");
        }
    }
}
