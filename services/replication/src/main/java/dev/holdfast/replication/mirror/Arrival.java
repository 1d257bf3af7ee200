package dev.holdfast.replication.mirror;

import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.node.Runner;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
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
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The target's part of one live migration. It lets the machine run only on the source's word that its own has ended (rule L2). */
final class Arrival implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Arrival.class);
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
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
            TwinVolume twin = prepare();
            channel.say(MigrationChannel.Word.PREPARED, "");
            MachineMirror mirror = await("its start is not ordered", () -> mirrors.of(hello.volume(), epoch));
            await(
                    "QEMU does not start",
                    () -> Optional.of(mirror.machine())
                            .filter(machine -> machine.isThere().getAsBoolean()
                                    && Files.exists(machine.sockets().memory())));
            mirror.mirrorToSource();
            receive(mirror, twin);
        } catch (IOException | InterruptedException | RuntimeException failed) {
            LOG.warn("the live migration of {} to this node failed: {}", hello.guest(), failed.toString());
            refuse(hello.target() + ": " + MirrorNode.reason(failed));
        } finally {
            channel.close();
            ended.countDown();
        }
    }

    private TwinVolume prepare() throws IOException, InterruptedException {
        await(
                "the log does not show it",
                () -> node.migration(hello.guest(), epoch)
                        .filter(open -> open.stage() == Migration.Stage.PREPARING
                                && open.source()
                                        .equals(new Runner(hello.source(), hello.sourceIncarnation(), hello.epoch()))
                                && open.target().node().equals(hello.target())));
        MirrorSession session = mirrors.session(hello.volume(), hello.epoch());
        Snapshot base = node.driver()
                .find(hello.volume(), hello.snapshot())
                .orElseThrow(() -> new IOException("its snapshot has not arrived; see 'replicas'"))
                .snapshot();
        if (node.driver().hasLive(hello.volume())) {
            throw new IOException("another volume of it is in the way");
        }
        TwinVolume twin = mirrors.twin(hello.guest(), hello.volume(), epoch, base);
        node.driver().promote(hello.volume(), new LiveOrigin(epoch, hello.targetIncarnation(), base.id()));
        twin.differsIn(Map.of());
        WriteLogReader log = node.store(hello.volume()).reader(session.request().number(), base);
        for (int round = 1; twin.catchUp(log) > SHORT_ROUND && round < MOST_ROUNDS; round++) {
            LOG.debug("{} has written more meanwhile", hello.guest());
        }
        session.feed(twin, log);
        return twin;
    }

    private void receive(MachineMirror mirror, TwinVolume twin) throws IOException {
        LocalMachine machine = mirror.machine();
        String address = machine.address().get();
        try (MonitorDialog dialog = machine.monitor()) {
            MigrationMonitor qemu = new MigrationMonitor(dialog);
            for (String device : node.driver().isAtomic()
                    ? List.<String>of()
                    : machine.disks().values()) {
                dialog.ask("transaction", "{\"actions\":[" + new DirtyBitmaps(dialog, device).adding(MARK) + "]}");
            }
            channel.say(
                    MigrationChannel.Word.READY,
                    qemu.version() + "\n" + Files.readString(machine.sockets().likeness()) + "\n" + qemu.processor());
            try (SocketChannel memory = SocketChannel.open(
                    UnixDomainSocketAddress.of(machine.sockets().memory()))) {
                channel.receiveMemory(Channels.newOutputStream(memory));
            }
            if (!qemu.awaitEnd().equals("paused")) {
                throw new IOException("QEMU has not taken the memory; see the guest's log");
            }
            channel.say(MigrationChannel.Word.LOADED, "");
            channel.expect(MigrationChannel.Word.RUN);
            Map<String, BitSet> written = twin.takeOver();
            // No snapshot begins before the driver knows what was written.
            synchronized (mirror) {
                Files.createFile(machine.sockets().arrived());
                mirror.includeFirmware();
                try {
                    resume(machine, qemu, address);
                } finally {
                    mirror.announce();
                }
                for (String disk : machine.disks().keySet()) {
                    node.driver()
                            .machineArrived(
                                    hello.volume(),
                                    disk,
                                    MARK,
                                    hello.snapshot(),
                                    written.getOrDefault(disk, new BitSet()));
                }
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
        try {
            channel.say(MigrationChannel.Word.FAILED, why);
            channel.awaitEnd();
        } catch (IOException gone) {
            LOG.debug("its source is gone: {}", gone.toString());
        }
    }

    private <T> T await(String otherwise, Supplier<Optional<T>> found) throws IOException, InterruptedException {
        for (long begun = System.nanoTime();
                !channel.isClosed() && System.nanoTime() - begun < PATIENCE.toNanos();
                Thread.sleep(LOOK)) {
            Optional<T> now = found.get();
            if (now.isPresent()) {
                return now.get();
            }
        }
        throw new IOException(otherwise);
    }

    /** Cuts it; whether it touches the volume no more by then. */
    boolean end(Duration within) throws InterruptedException {
        tunnel.close();
        return ended.await(within.toNanos(), TimeUnit.NANOSECONDS);
    }
}
