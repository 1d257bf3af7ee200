package dev.holdfast.replication.mirror;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.migration.DepartureAction;
import dev.holdfast.core.migration.DepartureFacts;
import dev.holdfast.core.migration.DepartureState;
import dev.holdfast.core.migration.DepartureSteps;
import dev.holdfast.core.migration.TaskResult;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MigrationPause;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.replication.datapath.DataPath;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link DepartureSteps} for one live migration, in a thread of its own: gathers its facts, and carries out its actions. */
final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final Duration RESUME_AGAIN = Duration.ofSeconds(1);
    private static final int BEARABLE_THROTTLE = 80;
    private static final Future<Void> DONE = CompletableFuture.completedFuture(null);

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
    private final MigrationPause pause = new MigrationPause();
    private final Thread thread;
    private volatile String givenUp;
    private volatile long throttle;
    private volatile DepartureState state = new DepartureState.Ordered();
    /** The last action of the state; null if it waits for something else. */
    private Future<?> task;

    private boolean hasTurn;
    private Future<Map<String, BitSet>> settled;
    private Map<Path, String> otherFiles;
    private SnapshotOrder last;
    private MigrationChannel channel;
    private MigrationMonitor qemu;
    private ServerSocketChannel memory;
    private TwinVolume twin;
    private DataPath.Session back;
    private Duration sendingSince;
    private long sentBytes;

    Departure(MirrorNode node, Mirrors mirrors, MachineMirror mirror, RunSnapshots snapshots, GuestState guest) {
        this.node = node;
        this.mirrors = mirrors;
        this.mirror = mirror;
        this.machine = mirror.machine();
        this.snapshots = snapshots;
        this.guest = guest;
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
        return state.needsMirror() && givenUp == null;
    }

    /** Whether the machine is slowed so much that its silence says nothing. */
    boolean holdsMachineBack() {
        return state instanceof DepartureState.Sending && throttle > BEARABLE_THROTTLE;
    }

    void giveUp(String why) {
        givenUp = why;
    }

    private void run() {
        try {
            TaskResult result = TaskResult.PENDING;
            while (!state.isOver()) {
                result = take(
                        DepartureSteps.decide(state, facts(result), node.clock().get()));
            }
        } finally {
            hangUp();
        }
    }

    private DepartureFacts facts(TaskResult result) {
        return new DepartureFacts(
                node.known().apply(guest.name()).orElse(null),
                target(),
                result,
                givenUp,
                mirror.generationTo(target().node()),
                last == null ? Delivery.NOT_ASKED : last.delivery(),
                guest.machineBytes(),
                sentBytes);
    }

    /** Returns as soon as the task is over, so a paused machine waits for no look. */
    private TaskResult take(DepartureSteps.Step step) {
        if (step.state().getClass() != state.getClass()) {
            task = step.actions().isEmpty() ? null : DONE;
        }
        state = step.state();
        try {
            for (DepartureAction action : step.actions()) {
                carryOut(action);
            }
            if (task == null) {
                Thread.sleep(LOOK);
                return TaskResult.PENDING;
            }
            task.get(LOOK.toNanos(), TimeUnit.NANOSECONDS);
            return TaskResult.DONE;
        } catch (TimeoutException notYet) {
            return TaskResult.PENDING;
        } catch (IOException | ExecutionException | InterruptedException | RuntimeException failed) {
            LOG.debug("a step of the live migration of {} failed", guest.name(), failed);
            String why = String.valueOf(MirrorNode.reason(failed));
            boolean isImpossible = failed instanceof Impossible || failed.getCause() instanceof Impossible;
            return isImpossible ? TaskResult.impossible(why) : TaskResult.failed(why);
        }
    }

    private void carryOut(DepartureAction action) throws IOException {
        switch (action) {
            case CHECK_MACHINE -> requirePossible();
            case TAKE_TURN -> {
                hasTurn = mirrors.departures().tryAcquire();
                task = hasTurn ? DONE : null;
            }
            case TAKE_LAST_SNAPSHOT -> takeLastSnapshot();
            case PREPARE_TARGET -> prepareTarget();
            case REPORT_PREPARED -> node.report(machine.start(), target().epoch(), Outcome.PREPARED, null);
            case COMPARE_TARGET -> task = beside(this::compareTarget);
            case SEND_MEMORY -> sendMemory();
            case MEASURE -> measure();
            case SETTLE -> settle();
            case HAND_OVER -> mirror.handOver(target().node(), state.generation());
            case FOLLOW_TARGET -> followTarget();
            case END_MACHINE -> quit(qemu.qemu());
            case SAY_RUN -> {
                channel.say(MigrationChannel.Word.RUN, "");
                channel.awaitEnd();
            }
            case HANG_UP -> hangUp();
            case REPORT_IMPOSSIBLE -> report(Outcome.IMPOSSIBLE, ((DepartureState.Refusing) state).reason());
            case REPORT_FAILURE -> {
                DepartureState.Stays stays = (DepartureState.Stays) state;
                report(stays.outcome(), stays.reason());
            }
            case RESUME_MACHINE -> resume();
            case RESUME_SNAPSHOTS -> snapshots.resume();
        }
    }

    private void requirePossible() throws IOException {
        // Without a type, it is the target's QEMU that chooses one. Then only the comparison with the target tells.
        MachineSpec wanted = guest.spec().machine();
        boolean isUntyped = wanted != null && wanted.type() == null;
        if (isUntyped ? machine.hasToGrow(guest.spec()) : !machine.hasDevicesOf(guest)) {
            throw new Impossible("its devices have changed since it was started");
        }
        try {
            Prerequisites.mirrors(Lookups.fresh());
        } catch (Lack lack) {
            throw new Impossible("the QEMU of " + machine.start().node() + " cannot mirror disks");
        }
    }

    private void takeLastSnapshot() throws IOException {
        mirror.requireLinkTo(target().node(), state.generation());
        otherFiles = machine.otherFiles();
        last = SnapshotOrder.last(snapshots, target().node());
        task = last.taken();
    }

    private void prepareTarget() throws IOException {
        Runner to = target();
        String snapshot = last.taken().resultNow().id();
        channel = new MigrationChannel(node.peers()
                .open(machine.start(), to.node(), to.incarnation(), snapshot, Tunnel.Kind.MIGRATION, to.epoch()));
        qemu = new MigrationMonitor(machine.monitor());
        task = beside(() -> channel.expect(MigrationChannel.Word.PREPARED));
    }

    private Void compareTarget() throws IOException {
        List<String> there = channel.expect(MigrationChannel.Word.READY).lines().toList();
        if (Long.parseLong(there.get(0)) < qemu.version()) {
            throw new Impossible(target().node() + " has an older QEMU");
        }
        if (!there.get(1).equals(Files.readString(machine.sockets().likeness()))) {
            throw new Impossible("it would have other devices on " + target().node());
        }
        // A target of 0.3 names no properties.
        if (!there.get(2).equals(qemu.processor()) || there.size() > 3 && !qemu.keepsProcessorWith(there.get(3))) {
            throw new Impossible("it would have another processor on " + target().node()
                    + "; set machine.cpu to a model that both have");
        }
        if (!qemu.status().equals("running")) {
            throw new IOException("it is paused");
        }
        return null;
    }

    private void sendMemory() throws IOException {
        twin = mirrors.twin(
                guest.name(), machine.volume(), target().epoch(), last.taken().resultNow());
        memory = machine.sockets().listen(machine.sockets().memory());
        task = beside(() -> {
            try (SocketChannel from = memory.accept()) {
                channel.sendMemory(Channels.newInputStream(from));
                return null;
            }
        });
        long asked = guest.move().bytesPerSecond();
        qemu.begin(machine.sockets().memory(), asked > 0 ? asked : node.peers().bytesPerSecond());
        sendingSince = node.clock().get();
    }

    private void measure() throws IOException {
        QemuMessage progress = qemu.progress();
        pause.adjust(qemu, progress);
        throttle = progress.number("cpu-throttle-percentage").orElse(0);
        Duration now = node.clock().get();
        sentBytes = progress.number("transferred").orElse(0);
        node.reports()
                .accept(new ReplicaReport.TransferUnderWay(
                        guest.name(),
                        machine.start().node(),
                        machine.start().incarnation(),
                        target().node(),
                        last.taken().resultNow(),
                        sentBytes,
                        sentBytes + progress.number("remaining").orElse(0),
                        now.minus(sendingSince),
                        now));
    }

    private void settle() throws IOException {
        long generation = state.generation();
        settled = beside(() -> mirror.settle(generation));
        task = settled;
        // In this order: a machine whose write failed is resumed by recovery.
        if (qemu.hasFailedWrite() || !qemu.awaitEnd().equals("postmigrate")) {
            throw new IOException("QEMU could not send its memory: "
                    + qemu.progress().text("error-desc").orElse("a disk has failed"));
        }
        if (!machine.otherFiles().equals(otherFiles)) {
            throw new IOException("another file in its volume has changed meanwhile");
        }
        back = mirrors.session(machine.volume(), target().epoch());
        channel.expect(MigrationChannel.Word.LOADED);
    }

    private void followTarget() throws IOException {
        Map<String, BitSet> written = new HashMap<>(settled.resultNow());
        machine.disks().keySet().forEach(file -> written.putIfAbsent(file, new BitSet()));
        twin.differsIn(written);
        twin.follow(mirrors.process().feed(back), null);
    }

    private void hangUp() {
        Optional.ofNullable(channel).ifPresent(MigrationChannel::close);
        try (MonitorDialog _ = qemu == null ? null : qemu.qemu();
                ServerSocketChannel _ = memory) {
            if (hasTurn) {
                hasTurn = false;
                mirrors.departures().release();
            }
        } catch (IOException failed) {
            LOG.debug("its sockets are closed: {}", failed.toString());
        }
    }

    private void report(Outcome outcome, String reason) {
        LOG.info("the live migration of {} failed: {}", guest.name(), reason);
        node.report(machine.start(), target().epoch(), outcome, reason);
    }

    /** Only the log says that the run is over: a guard may be silent for a moment. */
    private void resume() {
        do {
            try {
                stay(machine);
                return;
            } catch (IOException failed) {
                LOG.warn("{} may still be paused: {}", guest.name(), failed.getMessage());
                LockSupport.parkNanos(RESUME_AGAIN.toNanos());
            }
        } while (!mirror.isClosed());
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

    /** Ends a machine that was handed over, when whoever did that is gone. */
    static void finishFor(LocalMachine machine, RelayedDisks disks) {
        try {
            // QEMU flushes its disks before it ends. The machine itself writes no more.
            disks.listen();
            try (MonitorDialog qemu = machine.monitor()) {
                quit(qemu);
            }
        } catch (IOException ended) {
            LOG.debug("QEMU has ended: {}", ended.toString());
        }
    }

    /** Says RUN once more, for a machine that was handed over and has ended. */
    static void repeatWord(MirrorNode node, LocalMachine machine, Runner target) {
        try {
            node.peers()
                    .open(
                            machine.start(),
                            target.node(),
                            target.incarnation(),
                            "",
                            Tunnel.Kind.HANDOVER,
                            target.epoch())
                    .close();
        } catch (IOException unheard) {
            LOG.debug("{} has not heard of the handover: {}", target.node(), unheard.toString());
        }
    }

    private static <T> Future<T> beside(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("migration").start(task);
        return task;
    }
}
