package dev.holdfast.replication.mirror;

import dev.holdfast.core.migration.ArrivalAction;
import dev.holdfast.core.migration.ArrivalFacts;
import dev.holdfast.core.migration.ArrivalState;
import dev.holdfast.core.migration.ArrivalSteps;
import dev.holdfast.core.migration.TaskResult;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.replication.datapath.DataPath;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.storage.mirror.WriteLogReader;
import dev.holdfast.storage.volume.LiveOrigin;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link ArrivalSteps} for one live migration: gathers its facts, and carries out its actions. */
final class Arrival implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Arrival.class);
    private static final Duration LOOK = Duration.ofMillis(20);
    /** The machine's writes wait for the last round. */
    private static final long SHORT_ROUND = 4L << 20;

    private static final int MOST_ROUNDS = 20;
    private static final String MARK = "arrival";

    private final MirrorNode node;
    private final Mirrors mirrors;
    private final Hello hello;
    private final long epoch;
    private final Tunnel tunnel;
    private final CountDownLatch ended = new CountDownLatch(1);
    private MigrationChannel channel;
    private TwinVolume twin;
    private MachineMirror mirror;
    private ArrivalFacts.Start start = ArrivalFacts.Start.NOT_ORDERED;
    private MonitorDialog dialog;
    private String address;

    Arrival(MirrorNode node, Mirrors mirrors, Tunnel.Request request, Tunnel tunnel) {
        this.node = node;
        this.mirrors = mirrors;
        this.hello = request.hello();
        this.epoch = request.number();
        this.tunnel = tunnel;
    }

    long epoch() {
        return epoch;
    }

    @Override
    public void run() {
        channel = new MigrationChannel(tunnel);
        try {
            ArrivalState state = new ArrivalState.Asked(node.clock().get());
            TaskResult result = TaskResult.PENDING;
            while (!state.isOver()) {
                ArrivalSteps.Step step =
                        ArrivalSteps.decide(state, facts(result), node.clock().get());
                result = take(step, step.state() == state);
                state = step.state();
            }
        } finally {
            closeMonitor();
            channel.close();
            ended.countDown();
        }
    }

    private ArrivalFacts facts(TaskResult result) {
        // The guard is asked no more once QEMU is there, so the paused machine never waits for it.
        if (start != ArrivalFacts.Start.AWAITS_MEMORY) {
            mirror = mirrors.of(hello.volume(), epoch).orElse(null);
            start = mirror == null ? ArrivalFacts.Start.NOT_ORDERED : startOf(mirror.machine());
        }
        return new ArrivalFacts(
                node.known().apply(hello.guest()).orElse(null),
                new Runner(hello.source(), hello.sourceIncarnation(), hello.epoch()),
                new Runner(hello.target(), hello.targetIncarnation(), epoch),
                result,
                start,
                channel.isClosed());
    }

    private static ArrivalFacts.Start startOf(LocalMachine machine) {
        return machine.isThere().getAsBoolean()
                        && Files.exists(machine.sockets().memory())
                ? ArrivalFacts.Start.AWAITS_MEMORY
                : ArrivalFacts.Start.ORDERED;
    }

    private TaskResult take(ArrivalSteps.Step step, boolean waits) {
        try {
            for (ArrivalAction action : step.actions()) {
                carryOut(action, step.state());
            }
            if (waits) {
                Thread.sleep(LOOK);
            }
            return TaskResult.DONE;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            LOG.debug("a step of the live migration of {} failed", hello.guest(), failed);
            return TaskResult.failed(String.valueOf(MirrorNode.reason(failed)));
        }
    }

    private void carryOut(ArrivalAction action, ArrivalState state) throws IOException {
        switch (action) {
            case PREPARE_VOLUME -> prepare();
            case SAY_PREPARED -> channel.say(MigrationChannel.Word.PREPARED, "");
            case MIRROR_TO_SOURCE -> mirror.awaitArrival();
            case LOAD_MEMORY -> load(mirror.machine());
            case AWAIT_WORD -> {
                Files.createFile(mirror.machine().sockets().loaded());
                channel.say(MigrationChannel.Word.LOADED, "");
                channel.expect(MigrationChannel.Word.RUN);
            }
            case RUN_MACHINE -> takeOver(mirror.machine());
            case REFUSE -> refuse(((ArrivalState.Refused) state).reason());
        }
    }

    private void prepare() throws IOException {
        DataPath.Session session = mirrors.session(hello.volume(), hello.epoch());
        Snapshot base = node.driver()
                .find(hello.volume(), hello.snapshot())
                .orElseThrow(() -> new IOException("its snapshot has not arrived; see 'replicas'"))
                .snapshot();
        if (node.driver().hasLive(hello.volume())) {
            throw new IOException("another volume of it is in the way");
        }
        twin = mirrors.twin(hello.guest(), hello.volume(), epoch, base);
        node.driver().promote(hello.volume(), new LiveOrigin(epoch, hello.targetIncarnation(), base.id()));
        twin.differsIn(Map.of());
        WriteLogReader log = node.store(hello.volume()).reader(session.generation(), base);
        for (int round = 1; twin.catchUp(log) > SHORT_ROUND && round < MOST_ROUNDS; round++) {
            LOG.debug("{} has written more meanwhile", hello.guest());
        }
        twin.follow(mirrors.process().feed(session), log);
    }

    private void load(LocalMachine machine) throws IOException {
        address = machine.address().get();
        dialog = machine.monitor();
        MigrationMonitor qemu = new MigrationMonitor(dialog);
        for (String device :
                node.driver().isAtomic() ? List.<String>of() : machine.disks().values()) {
            dialog.ask("transaction", "{\"actions\":[" + new DirtyBitmaps(dialog, device).adding(MARK) + "]}");
        }
        channel.say(
                MigrationChannel.Word.READY,
                String.join(
                        "\n",
                        Long.toString(qemu.version()),
                        Files.readString(machine.sockets().likeness()),
                        qemu.processor(),
                        qemu.processorProperties()));
        try (SocketChannel memory =
                SocketChannel.open(UnixDomainSocketAddress.of(machine.sockets().memory()))) {
            channel.receiveMemory(Channels.newOutputStream(memory));
        }
        if (!qemu.awaitEnd().equals("paused")) {
            throw new IOException("QEMU has not taken the memory; see the guest's log");
        }
    }

    private void takeOver(LocalMachine machine) throws IOException {
        Map<String, BitSet> written = twin.takeOver();
        // No snapshot begins before the driver knows what was written.
        synchronized (mirror) {
            Files.createFile(machine.sockets().arrived());
            mirror.includeFirmware();
            try {
                resume(machine, new MigrationMonitor(dialog), address);
            } finally {
                mirror.arrive();
            }
            for (String disk : machine.disks().keySet()) {
                node.driver()
                        .machineArrived(
                                hello.volume(), disk, MARK, hello.snapshot(), written.getOrDefault(disk, new BitSet()));
            }
        }
    }

    /** The note of the arrival is empty until this is done. */
    private static void resume(LocalMachine machine, MigrationMonitor qemu, String address) throws IOException {
        qemu.run();
        qemu.forwardPorts(machine.start().spec().machine(), address);
        Files.writeString(machine.sockets().arrived(), "resumed");
    }

    /** Resumes a machine that was handed over to an earlier process, unless that has done it. */
    static void finishFor(LocalMachine machine) throws IOException {
        if (Files.exists(machine.sockets().arrived())
                && Files.size(machine.sockets().arrived()) == 0) {
            try (MonitorDialog qemu = machine.monitor()) {
                resume(machine, new MigrationMonitor(qemu), machine.address().get());
            }
        }
    }

    private void refuse(String why) {
        LOG.warn("the live migration of {} to this node failed: {}", hello.guest(), why);
        closeMonitor();
        try {
            channel.say(MigrationChannel.Word.FAILED, hello.target() + ": " + why);
            channel.awaitEnd();
        } catch (IOException gone) {
            LOG.debug("its source is gone: {}", gone.toString());
        }
    }

    private void closeMonitor() {
        try (MonitorDialog _ = dialog) {
            dialog = null;
        } catch (IOException failed) {
            LOG.debug("its monitor is closed: {}", failed.toString());
        }
    }

    /** Cuts it; whether it touches the volume no more by then. */
    boolean end(Duration within) throws InterruptedException {
        tunnel.close();
        return ended.await(within.toNanos(), TimeUnit.NANOSECONDS);
    }
}
