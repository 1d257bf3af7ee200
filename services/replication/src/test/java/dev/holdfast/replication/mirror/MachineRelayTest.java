package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.relay.RelayStandIns;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.qemu.command.Disks;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk of a real QEMU, which is told what to write, and its mirror on a second store, through two real mirror processes. */
@Tag("long")
class MachineRelayTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** Long enough for a write that does not wait. */
    private static final long MOMENT_MILLIS = 300;

    private static final int KIB = 16 << 10;
    private static final List<String> FILES = List.of("system.raw", "uefi-variables.fd", "tpm/" + Tpm.STATE);

    @TempDir
    private Path folder;

    private Store owner;
    private Store target;
    private Process qemu;
    private MonitorDialog monitor;
    private ReplicaServer server;
    private LocalMachine machine;
    private RelayedDisks disks;
    private MirrorProcess here;
    private Mirrors there;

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

    private MirrorProcess process(String node, Incarnation incarnation) throws IOException {
        return new MirrorProcess(new MirrorLaunch(runFolder(node), incarnation, Optional.empty(), _ -> {}));
    }

    private Path runFolder(String node) throws IOException {
        return Files.createDirectories(folder.resolve("run-" + node));
    }

    private ProcessIdentity identity(String node) throws IOException {
        return new PidFile(runFolder(node), PidFile.MIRROR).alive().orElseThrow();
    }

    private MirrorNode node(Store store, Optional<GuestState> guest, Consumer<ReplicaReport> reports) {
        Peers peers = new Peers(List::of, List::of, _ -> null, _ -> null, PATIENCE, 0);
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

    @Test
    void theNextServiceAdoptsTheLinkAndTheNextIncarnationEndsIt() throws Exception {
        server.close();
        disks = new RelayedDisks(machine, process("a", Store.LIFE));
        io("write -f -q -P 7 0 4k");
        assertThat(link(1).failure()).isNull();
        assertThat(process("b", Store.LIFE).overview().silence()).hasSize(1);

        ProcessIdentity earlier = identity("b");
        assertThat(process("b", new Incarnation(9, 9)).overview().silence()).isEmpty();
        assertThat(earlier.isAlive()).isFalse();
        Future<?> written = waiting(() -> io("write -q -P 8 0 4k"));
        disks.release();
        assertThat(written).succeedsWithin(PATIENCE);
    }

    @Test
    void aPromotionEndsASessionThatAnEarlierServiceHasAdmitted() throws Exception {
        try (Mirrors next = new Mirrors(node(target, Optional.empty(), _ -> {}), process("b", Store.LIFE))) {
            assertThat(next.endBefore(Store.GUEST, 2, PATIENCE)).isTrue();
        }

        waiting(() -> io("write -q -P 7 0 4k"));
        assertThatThrownBy(() -> connect(2)).hasMessageContaining("cut");
    }

    @Test
    void withTwoLinksAWriteWaitsForBothAndEitherLogIsWhole() throws Exception {
        connect(2);
        Snapshot replica = replicate(1);
        write(new Random(75));
        disks.fail(1, "a test");
        Future<?> written = waiting(() -> io("write -f -q -P 7 0 4k"));
        disks.release(1);
        assertThat(written).succeedsWithin(PATIENCE);

        assertReplays(2, replica);
    }

    @Test
    void aMirrorThatIsNotRecognisedByItsFirstBytesIsRelayedThroughTheNode() throws Exception {
        disks.release();
        server.close();
        server = ReplicaServer.start(
                new ReplicaServer.Config(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "b", Store.LIFE, PATIENCE),
                target.driver,
                target.floors,
                new InFlightReceives(),
                there::take,
                _ -> {});
        connect(2);
        Snapshot replica = replicate(1);
        write(new Random(76));

        assertReplays(2, replica);
    }

    private Snapshot replicate(long sequence) throws IOException {
        disks.cut(sequence);
        return target.receiveWhole(owner.stream(
                        Optional.empty(), owner.snapshot(1, sequence).snapshot().id()))
                .snapshot();
    }

    private void assertReplays(long generation, Snapshot replica) throws Exception {
        qemu.destroyForcibly().waitFor();
        target.promote(2);
        store().complete(new Mirror(1, generation, Mirror.Stage.IN_SYNC, "b", replica, null, 1), replica, 2);
        FILES.forEach(file -> assertThat(target.live().resolve(file))
                .hasSameBinaryContentAs(owner.live().resolve(file)));
    }

    private RelayStatus.Link link(long generation) throws IOException {
        return disks.status().orElseThrow().link(generation).orElseThrow();
    }

    @Test
    void theMirrorHasDiskTpmAndUefiVariablesAsOfTheLastFlush() throws Exception {
        Random random = new Random(34);
        Snapshot replica = null;
        for (int sequence = 1; sequence <= 4; sequence++) {
            disks.cut(sequence);
            write(random);
            Snapshot taken = owner.snapshot(1, sequence).snapshot();
            if (sequence <= 2) {
                replica = target.receiveWhole(owner.stream(Optional.empty(), taken.id()))
                        .snapshot();
                store().trim(replica);
            }
            write(random);
        }
        assertReplays(1, replica);
        assertThatThrownBy(() -> connect(2)).as("rule M8").hasMessageContaining("replica floor");
    }

    @Test
    void withoutItsMirrorAWriteAndTheSnapshotBehindItWaitUntilTheyAreReleased() throws Exception {
        assertThatThrownBy(() -> connect(1)).as("rule M5").isInstanceOf(IOException.class);
        disks.fail(1, "a test");
        io("aio_write -q -P 7 0 4k");

        Future<?> drained = waiting(() -> {
            machine.drain();
            return null;
        });
        disks.release();

        assertThat(drained).succeedsWithin(PATIENCE);
    }

    @Test
    void withoutItsRelayAWriteWaitsForTheNextOneAndTheFileStaysLocked() throws Exception {
        assertThatThrownBy(() ->
                        new Disks(owner.live()).prepare(machine.start().spec().machine()))
                .hasMessageContaining("another QEMU");
        disks.close();

        Future<?> written = waiting(() -> io("write -q -P 7 0 4k"));
        disks = new RelayedDisks(machine, here);
        disks.listen();
        assertThat(written).succeedsWithin(PATIENCE);

        disks.detach();
        monitor.ask("block_resize", "{\"device\":\"disk0\",\"size\":" + (32 << 20) + "}");
        assertThat(folder.resolve("log")).isEmptyFile();
        assertThatThrownBy(() ->
                        new Disks(owner.live()).prepare(machine.start().spec().machine()))
                .hasMessageContaining("another QEMU");
    }

    @Test
    void aWriteThatFindsTheStandInIsRepeatedAtOnceWhenTheRelayIsBack() throws Exception {
        for (String event : List.of("nbd_reconnect_attempt", "nbd_connect_thread_sleep")) {
            monitor.ask("trace-event-set-state", "{\"name\":\"" + event + "\",\"enable\":true}");
        }
        RelayStandIns standIns = new RelayStandIns(folder, Assertions::fail);
        for (int restart = 0; restart < 2; restart++) {
            disks.close();
            standIns.takeOver();
            Future<?> written = waiting(() -> io("write -f -q -P 7 0 4k"));
            assertThat(disks.holdWrites()).isTrue();
            disks = new RelayedDisks(machine, here);

            disks.listen();

            assertThat(written).succeedsWithin(PATIENCE);
            assertThat(disks.holdWrites()).isFalse();
        }
        disks.attach();
        io("read -q -P 7 0 4k");
        assertThat(Files.readString(folder.resolve("log")))
                .contains("nbd_reconnect_attempt")
                .doesNotContain("nbd_connect_thread_sleep", "failed");
    }

    @Test
    void aMachineThatAnEarlierProcessHandedOverEndsAlthoughItsRelayWasAway() throws Exception {
        io("write -q -P 7 0 4k");
        disks.close();
        disks = new RelayedDisks(machine, here);

        Departure.finishFor(machine, disks);

        assertThat(qemu.onExit()).succeedsWithin(PATIENCE);
    }

    @Test
    void aSlowMirrorIsKeptUntilTheNodeGivesItUp() throws Exception {
        NativeCalls.signal(identity("b"), NativeCalls.SIGSTOP);
        Future<?> written = waiting(() -> io("write -q -P 7 0 4k"));
        awaitOverdue();
        assertThat(link(1).failure()).isNull();

        NativeCalls.signal(identity("b"), NativeCalls.SIGCONT);
        assertThat(written).succeedsWithin(PATIENCE);
    }

    private void awaitOverdue() throws InterruptedException, IOException {
        while (!disks.holdWrites()) {
            Thread.sleep(50);
        }
    }

    @Test
    void firmwareThatCannotBeReadHoldsFlushesAndKeepsTheLink() throws Exception {
        disks.cut(1);
        Snapshot replica = target.receiveWhole(owner.stream(
                        Optional.empty(), owner.snapshot(1, 1).snapshot().id()))
                .snapshot();
        Path variables = owner.live().resolve(FILES.get(1));
        Files.delete(variables);
        Files.createDirectory(variables);

        Future<?> flushed = waiting(() -> io("write -f -q -P 7 0 4k"));
        assertThat(link(1).failure()).isNull();

        Path mended = Files.writeString(folder.resolve("variables"), "mended".repeat(4000));
        Files.delete(variables);
        Files.move(mended, variables);
        assertThat(flushed).succeedsWithin(PATIENCE);
        target.promote(2);
        store().complete(new Mirror(1, 1, Mirror.Stage.IN_SYNC, "b", replica, null, 1), replica, 2);
        assertThat(target.live().resolve(FILES.get(1))).hasSameBinaryContentAs(variables);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uefi-variables.fd", "system.raw"})
    void aRestartedServiceReportsNoLossWhileAFileOfItsVolumeIsUnusable(String name) throws Exception {
        disks.close();
        Path file = owner.live().resolve(name);
        Path away = Files.move(file, folder.resolve("away"));
        Files.createDirectory(file);
        GuestState guest = Stream.of(
                        new GuestEvent.GuestDeclared(
                                Store.GUEST, machine.start().spec()),
                        machine.start(),
                        new GuestEvent.StartConfirmed(Store.GUEST, machine.runner()))
                .reduce(ClusterState.EMPTY, Fold::apply, (_, last) -> last)
                .guests()
                .get(Store.GUEST);
        BlockingQueue<ReplicaReport> reports = new LinkedBlockingQueue<>();
        MirrorNode node = node(owner, Optional.of(guest), reports::add);
        try (Mirrors mirrors = new Mirrors(node, here)) {
            MachineMirror mirror = new MachineMirror(node, mirrors, machine, new NoSnapshots());
            try {
                Future<?> reported = waiting(reports::take);

                Files.delete(file);
                Files.move(away, file);
                assertThat(reported).succeedsWithin(PATIENCE).asString().contains("restarted");
            } finally {
                mirror.close();
            }
        }
    }

    @Test
    void aDiskThatIsMissingOrCutIsDamagedAndNotOneThatHasToGrow() throws Exception {
        Path disk = owner.live().resolve(FILES.getFirst());
        MachineSpec spec = machine.start().spec().machine();
        GuestSpec sized = machine.start()
                .spec()
                .with(
                        GuestSpec::machine,
                        spec.with(
                                MachineSpec::disks,
                                List.of(spec.disks().getFirst().with(MachineDisk::sizeBytes, Files.size(disk)))));
        machine.requireSoundVolume();
        disks.requireWhole();

        Files.write(disk, new byte[0]);
        assertThatThrownBy(disks::requireWhole).hasMessageContaining("smaller");

        Files.delete(disk);
        assertThatThrownBy(() -> machine.hasToGrow(sized)).isInstanceOf(IOException.class);
        assertThatThrownBy(machine::requireSoundVolume).isInstanceOf(IOException.class);
    }

    /** Of a run that has no other node. */
    private static final class NoSnapshots implements RunSnapshots {
        @Override
        public void listen(Listener listener) {}

        @Override
        public CompletableFuture<Snapshot> take(String node, boolean isLast) {
            return new CompletableFuture<>();
        }

        @Override
        public void resume() {}

        @Override
        public Optional<Snapshot> arrived(String node) {
            return Optional.empty();
        }

        @Override
        public int failures(String node) {
            return 0;
        }

        @Override
        public boolean isDropped(String node, Snapshot snapshot) {
            return true;
        }
    }

    private static Future<?> waiting(Callable<?> work) {
        FutureTask<?> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        assertThatThrownBy(() -> task.get(MOMENT_MILLIS, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        return task;
    }

    private void write(Random random) throws IOException {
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

    private QemuMessage io(String command) throws IOException {
        return monitor.ask(
                "human-monitor-command",
                "{\"command-line\":" + MonitorDialog.quoted("qemu-io disk0 \"" + command + "\"") + "}");
    }

    private void connect(long generation) throws IOException {
        disks.connect(
                new MirrorState.Link("b", Store.LIFE, generation),
                new MirrorRoute(
                        InetAddress.getLoopbackAddress().getHostAddress(), null, server.port(), null, false, PATIENCE));
        disks.includeFirmware(generation);
    }

    private MirrorStore store() {
        return new MirrorStore(target.driver, Store.GUEST);
    }

    private static GuestEvent.StartGuest order() {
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
