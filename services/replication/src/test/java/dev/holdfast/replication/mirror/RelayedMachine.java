package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.command.Tpm;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.datapath.RelayStatus;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.mirror.MirrorStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The disk of a real QEMU, which is told what to write, and its mirror on a second store, through two real mirror processes. */
@NullMarked
abstract class RelayedMachine {
    static final Duration PATIENCE = Duration.ofMinutes(1);
    /** Long enough for a write that does not wait. */
    static final long MOMENT_MILLIS = 300;

    static final int KIB = 16 << 10;
    static final List<String> FILES = List.of("system.raw", "uefi-variables.fd", "tpm/" + Tpm.STATE);

    @TempDir
    Path folder;

    Store owner;
    Store target;
    Process qemu;
    MonitorDialog monitor;
    ReplicaServer server;
    LocalMachine machine;
    RelayedDisks disks;
    MirrorProcess here;
    Mirrors there;

    @BeforeEach
    void start() throws Exception {
        Assumptions.assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        owner = Store.open(folder.resolve("a"));
        target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        Files.createDirectory(owner.live().resolve("tpm"));
        Files.write(owner.live().resolve(FILES.get(0)), new byte[KIB << 10]);
        Files.write(owner.live().resolve(FILES.get(1)), new byte[20_000]);
        machine = new LocalMachine(
                order(),
                owner.live(),
                new MachineSockets(Files.createDirectories(folder.resolve("vm/db"))),
                null,
                () -> true);
        List<String> command = new ArrayList<>(List.of(
                "qemu-system-x86_64",
                "-nodefaults",
                "-S",
                "-m",
                "16",
                "-display",
                "none",
                "-drive",
                "if=none,id=disk0,format=raw,discard=unmap,node-name=raw-disk0,file="
                        + owner.live().resolve(FILES.getFirst()),
                "-device",
                "virtio-blk-pci,drive=disk0"));
        Stream.of(
                        machine.sockets().mirror(),
                        machine.sockets().copies(),
                        machine.sockets().people(),
                        machine.sockets().monitor())
                .forEach(socket -> command.addAll(List.of("-qmp", "unix:" + socket + ",server=on,wait=off")));
        qemu = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        while (qemu.isAlive() && Files.notExists(machine.sockets().monitor())) {
            Thread.sleep(10);
        }
        monitor = new MonitorDialog(machine.sockets().people(), PATIENCE);
        there = new Mirrors(node(target, Optional.empty(), _ -> {}), process("b", Store.LIFE));
        server = ReplicaServer.start(
                new ReplicaServer.Config(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "b", Store.LIFE, PATIENCE),
                target.driver,
                target.floors,
                new InFlightReceives(),
                there,
                _ -> {});
        here = process("a", Store.LIFE);
        disks = new RelayedDisks(machine, here);
        disks.attach();
        connect(1);
    }

    MirrorProcess process(String node, Incarnation incarnation) throws IOException {
        return new MirrorProcess(new MirrorLaunch(runFolder(node), incarnation, Optional.empty(), _ -> {}));
    }

    Path runFolder(String node) throws IOException {
        return Files.createDirectories(folder.resolve("run-" + node));
    }

    ProcessIdentity identity(String node) throws IOException {
        return new PidFile(runFolder(node), PidFile.MIRROR).alive().orElseThrow();
    }

    MirrorNode node(Store store, Optional<GuestState> guest, Consumer<ReplicaReport> reports) {
        Peers peers = new Peers(
                List::of,
                List::of,
                _ -> fail("No replica is sent."),
                _ -> fail("The test opens each link."),
                PATIENCE,
                0);
        return new MirrorNode(
                "b", store.driver, () -> folder, peers, _ -> guest, reports, _ -> true, () -> false, () -> PATIENCE);
    }

    @AfterEach
    void end() throws IOException {
        try (MonitorDialog _ = monitor;
                ReplicaServer _ = server;
                Mirrors _ = there) {
            Optional.ofNullable(qemu)
                    .ifPresent(process -> process.destroyForcibly().onExit().join());
            for (String node : List.of("a", "b")) {
                new PidFile(runFolder(node), PidFile.MIRROR).alive().ifPresent(ProcessIdentity::kill);
            }
        }
    }

    Snapshot replicate(long sequence) throws IOException {
        disks.cut(sequence);
        return target.receiveWhole(owner.stream(
                        Optional.empty(), owner.snapshot(1, sequence).snapshot().id()))
                .snapshot();
    }

    void assertReplays(long generation, Snapshot replica) throws Exception {
        qemu.destroyForcibly().waitFor();
        target.promote(2);
        store().complete(new Mirror(1, generation, Mirror.Stage.IN_SYNC, "b", replica, null, 1), replica, 2);
        FILES.forEach(file -> assertThat(target.live().resolve(file))
                .hasSameBinaryContentAs(owner.live().resolve(file)));
    }

    RelayStatus.Link link(long generation) throws IOException {
        return disks.status().orElseThrow().link(generation).orElseThrow();
    }

    static Future<?> waiting(Callable<?> work) {
        FutureTask<?> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        assertThatThrownBy(() -> task.get(MOMENT_MILLIS, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        return task;
    }

    void write(Random random) throws IOException {
        for (int i = 0; i < 20; i++) {
            String how = List.of(
                            "write -P " + random.nextInt(256),
                            "write -f -P " + random.nextInt(256),
                            "write -z -u",
                            "discard")
                    .get(random.nextInt(4));
            io("%s -q %dk %dk".formatted(how, random.nextInt(KIB - 1500), 1 + random.nextInt(1500)));
        }
        try (RandomAccessFile variables =
                new RandomAccessFile(owner.live().resolve(FILES.get(1)).toFile(), "rw")) {
            variables.seek(random.nextInt(19_000));
            variables.writeLong(random.nextLong());
        }
        AtomicFile.replace(owner.live().resolve(FILES.get(2)), "sealed " + random.nextLong());
        io("write -f -q 0 512");
    }

    QemuMessage io(String command) throws IOException {
        return monitor.ask(
                "human-monitor-command",
                "{\"command-line\":" + MonitorDialog.quoted("qemu-io disk0 \"" + command + "\"") + "}");
    }

    void connect(long generation) throws IOException {
        disks.connect(
                new MirrorState.Link("b", Store.LIFE, generation),
                new MirrorRoute(
                        InetAddress.getLoopbackAddress().getHostAddress(), null, server.port(), null, false, PATIENCE));
        disks.includeFirmware(generation);
    }

    MirrorStore store() {
        return new MirrorStore(target.driver, Store.GUEST);
    }

    static GuestEvent.StartGuest order() {
        return new GuestEvent.StartGuest(
                Store.GUEST,
                1,
                "a",
                Store.LIFE,
                false,
                GuestSpec.builder()
                        .set(GuestSpec::name, Store.GUEST)
                        .set(GuestSpec::port, 80)
                        .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                        .set(
                                GuestSpec::machine,
                                MachineSpec.builder()
                                        .set(MachineSpec::memoryBytes, 1L << 30)
                                        .set(MachineSpec::firmware, MachineSpec.Firmware.UEFI)
                                        .set(MachineSpec::tpm, true)
                                        .set(
                                                MachineSpec::disks,
                                                List.of(MachineDisk.builder()
                                                        .set(MachineDisk::file, FILES.getFirst())
                                                        .build()))
                                        .build())
                        .build());
    }
}
