package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QuorumDrive;
import dev.holdfast.replication.datapath.DiskRelay;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks of a real QEMU, without a machine around them: it is told what to write to them. */
@Tag("long")
class MachineDisksTest {

    private static final int MIB = 1 << 20;
    /** No test writes beyond it, and reading holes takes time. */
    private static final long WRITTEN = 600L * MIB;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private Store store;
    private MachineSockets sockets;
    private Process qemu;
    private MonitorDialog machine;
    private volatile boolean writes;
    private int pauses;
    private final Pause pause = atMost -> {
        pauses++;
        return () -> true;
    };

    @BeforeEach
    void switchOn() throws IOException, InterruptedException {
        store = Store.open(folder.resolve("a"));
        Assumptions.assumeFalse(store.clones(), "this file system clones files, so no machine copies its disks");
        store.driver.create(Store.GUEST);
        for (String disk : List.of("system.raw", "data.raw")) {
            try (RandomAccessFile empty = new RandomAccessFile(store.live().resolve(disk).toFile(), "rw")) {
                empty.setLength(disk.equals("data.raw") ? 2048L * MIB : 64 * MIB);
            }
        }
        Files.writeString(store.live().resolve("variables"), "as UEFI keeps them");
        sockets = new MachineSockets(Files.createDirectories(folder.resolve("vm")));
        start();
    }

    private void start() throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                "qemu-system-x86_64", "-no-user-config", "-nodefaults", "-machine", "none", "-display", "none",
                "-sandbox", "on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny",
                "-drive", drive(0, "system.raw"), "-drive", drive(2, "data.raw"),
                "-qmp", "unix:" + sockets.people() + ",server=on,wait=off", "-qmp", "unix:" + sockets.copies() + ",server=on,wait=off");
        try {
            qemu = command.redirectErrorStream(true).redirectOutput(folder.resolve("qemu.log").toFile()).start();
        } catch (IOException missing) {
            Assumptions.abort("QEMU is not installed; infra/ci/prepare installs it (apt-get install qemu-system-x86)");
        }
        while (machine == null) {
            assertThat(qemu.isAlive()).as(Files.readString(folder.resolve("qemu.log"))).isTrue();
            try {
                machine = new MonitorDialog(sockets.people(), PATIENCE);
            } catch (IOException notYet) {
                Thread.sleep(10);
            }
        }
    }

    private String drive(int number, String file) {
        return "if=none,id=disk%d,node-name=raw-disk%1$d,format=raw,file=%2$s,cache=writeback,aio=threads,discard=unmap"
                .formatted(number, store.live().resolve(file));
    }

    @AfterEach
    void end() throws IOException {
        if (machine != null) {
            machine.close();
            machine = null;
        }
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
        }
    }

    @Test
    void theyAreCopiedAsOfOneMomentWhileTheyAreWrittenAndThenOnlyWhatChanged() throws Exception {
        write(0, "write -P 7 2M 4M");
        write(0, "write -P 7 7M 1M");
        write(0, "write -P 250 9M 512");
        write(2, "write -P 250 590M 64k");
        writes = true;
        Thread writing = Thread.ofPlatform().start(this::countUp);
        taken(1);
        StoredSnapshot second = taken(2).snapshot();
        writes = false;
        writing.join();
        assertThat(counters(copyOf(second))).satisfies(MachineDisksTest::areOfOneMoment);

        taken(3);
        assertThat(pauses).as("for the file that is no disk").isBetween(1, 2);
        pauses = 0;
        write(0, "write -P 9 3M 4k");
        write(0, "write -P 0 4M 64k");
        write(0, "write -z 5M 1M");
        write(0, "discard 7M 1M");
        write(2, "write -P 7 300M 1k");
        SnapshotOutcome.Taken fourth = taken(4);
        assertThat(fourth.changedBytes()).hasValue(2 * 64 * 1024);
        assertIsWhole(fourth);

        end();
        start();
        write(2, "write -P 6 1M 4k");
        SnapshotOutcome.Taken fifth = taken(5);
        assertThat(pauses).isZero();
        assertThat(List.of(fourth.pause(), fifth.pause())).containsOnly(Duration.ZERO);
        assertThat(fifth.changedBytes()).as("a new QEMU does not know what changed").hasValue(64 * 1024);
        assertIsWhole(fifth);
        assertThat(store.guestFolder().resolve("disks")).doesNotExist();
    }

    @Test
    void forOlderNodesTheyAreCopiedAsFilesAndLaterAsImages() throws Exception {
        AtomicBoolean upgraded = new AtomicBoolean();
        store = Store.of(store.folder, ((DirectoryDriver) store.driver).withImagesOnce(upgraded::get));
        write(0, "write -P 7 2M 1M");
        taken(1);
        write(0, "write -P 8 3M 4k");
        assertIsWhole(taken(2));
        assertThat(store.guestFolder().resolve("images")).doesNotExist();

        upgraded.set(true);
        write(0, "write -P 9 4M 4k");
        assertIsWhole(taken(3));
        assertThat(store.guestFolder().resolve("images")).exists();
    }

    @Test
    void afterAnOrderlyRestartOnlyWhatWasWrittenIsRead() throws Exception {
        write(0, "write -P 7 2M 4M");
        taken(1);
        write(0, "write -P 8 3M 4k");
        write(0, "discard 4M 1M");
        stopInOrder();
        // A reading of the whole disk would find this block too.
        Path disk = store.live().resolve("system.raw");
        FileTime stopped = Files.getLastModifiedTime(disk);
        Files.setLastModifiedTime(Files.write(disk, new byte[] {1}, StandardOpenOption.WRITE), stopped);
        start();
        store.driver.machineStarted(Store.GUEST, disks());
        write(0, "write -P 9 9M 4k");

        SnapshotOutcome.Taken second = taken(2);

        assertThat(second.changedBytes()).hasValue(2 * 64 * 1024);
        Files.write(disk, new byte[1], StandardOpenOption.WRITE);
        assertIsWhole(second);
    }

    @Test
    void aWriteBeforeTheMarkOrAfterTheLastSnapshotIsNotMissed() throws Exception {
        taken(1);
        stopInOrder();
        start();
        write(0, "write -P 9 9M 4k");
        store.driver.machineStarted(Store.GUEST, disks());
        assertIsWhole(taken(2));

        write(0, "write -P 5 63M 1M");
        stopInOrder();
        assertIsWhole((SnapshotOutcome.Taken) store.trySnapshot(1, 3));
    }

    @Test
    void underAMirrorZeroesFreeRoomEverywhereAndATrimMakesNoSnapshotReadHoles() throws Exception {
        Store target = Store.open(folder.resolve("b"));
        MirrorStore mirror = new MirrorStore(target.driver, Store.GUEST);
        Path disk = store.live().resolve("data.raw");
        write(2, "write -P 7 0 17M");
        StoredSnapshot first = target.receiveWhole(store.stream(Optional.empty(), taken(1).snapshot().id()));
        try (WriteLog log = mirror.begin(1, 1);
                DiskRelay _ = new DiskRelay(sockets, Map.of("data", new DiskRelay.Export("data.raw", 2048L * MIB)), logIn(log))) {
            log.append(new Change().set(Change.Kind.CUT, 1));
            new QuorumDrive(machine, "disk2", disk).attach(sockets.relay(), "data");

            write(2, "discard 0 1G");
            assertThat(allocatedBytes(disk)).as("quorum drops a discard").isGreaterThanOrEqualTo(17 * MIB);
            write(2, "write -z -u 1M 16M");
            assertThat(allocatedBytes(disk)).as("on the owner").isBetween((long) MIB, 2L * MIB);

            long before = bytesReadByQemu();
            assertIsWhole(taken(2));
            assertThat(bytesReadByQemu() - before).isLessThan(8 * MIB);
        }
        target.promote(2);
        mirror.complete(new Mirror(1, 1, Mirror.Stage.IN_SYNC, "b", first.snapshot(), null, 1), first.snapshot(), 2);
        assertThat(allocatedBytes(target.live().resolve("data.raw"))).as("on the mirror").isBetween((long) MIB, 2L * MIB);
    }

    private static BiConsumer<Change, Runnable> logIn(WriteLog log) {
        return (change, done) -> {
            try {
                log.append(change);
                done.run();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        };
    }

    private long bytesReadByQemu() throws IOException {
        return Long.parseLong(Files.readAllLines(Path.of("/proc/" + qemu.pid() + "/io")).getFirst().split(" ")[1]);
    }

    private void stopInOrder() throws IOException {
        store.driver.machineStopped(Store.GUEST, "system.raw", new DirtyBitmaps(machine, "disk0").read(sockets.bitmaps()));
        end();
    }

    @Test
    void aDiskGrowsWhileItIsOpenAndNeverShrinksAndTheCopiesFollow() throws Exception {
        write(0, "write -P 7 4M 1M");
        StoredSnapshot first = taken(1).snapshot();
        Store replica = Store.open(folder.resolve("b"));
        replica.receiveWhole(store.stream(Optional.empty(), first.id()));
        StartGuest start = new StartGuest(Store.GUEST, 1, "a", Store.LIFE, false, guest(null, null));

        new DiskGrowth(start, store.live(), sockets, () -> false, _ -> { }, _ -> true).grow(guest(200L * MIB, null));
        assertThat(store.live().resolve("system.raw")).as("in another run").hasSize(64 * MIB);
        new DiskGrowth(start, store.live(), sockets, () -> true, _ -> { }, _ -> true).grow(guest(100L * MIB, 1024L * MIB));

        write(0, "write -P 8 90M 64k");
        StoredSnapshot grown = taken(2).snapshot();
        write(0, "write -P 9 99M 64k");
        SnapshotOutcome.Taken next = taken(3);
        replica.receiveWhole(store.stream(Optional.of(first.id()), grown.id()));
        replica.receiveWhole(store.stream(Optional.of(grown.id()), next.snapshot().id()));
        replica.promote(2);
        assertThat(next.changedBytes()).hasValue(64 * 1024);
        assertThat(replica.live().resolve("system.raw")).hasSize(100 * MIB).hasSameBinaryContentAs(store.live().resolve("system.raw"));
        assertThat(store.live().resolve("data.raw")).hasSize(2048L * MIB);
    }

    @Test
    void aDiskThatHasToGrowInTheMiddleOfADetachCanBeMirroredAgain() throws Exception {
        StartGuest start = new StartGuest(Store.GUEST, 1, "a", Store.LIFE, false, guest(null, null));
        DiskGrowth growth = new DiskGrowth(start, store.live(), sockets, () -> true, _ -> { }, _ -> true);
        GuestSpec larger = guest(100L * MIB, null);
        QuorumDrive drive = new QuorumDrive(machine, "disk0", store.live().resolve("system.raw"));
        try (DiskRelay _ = relayOfSystemDisk(64L * MIB)) {
            // A refused attach ends where a detach is half done: QEMU has the file open twice.
            assertThatThrownBy(() -> drive.attach(sockets.relay(), "unknown")).isInstanceOf(MonitorDialog.Refused.class);

            growth.grow(larger);

            drive.detach();
            Files.delete(sockets.relay());
        }
        growth.grow(larger);

        try (DiskRelay _ = relayOfSystemDisk(100L * MIB)) {
            drive.attach(sockets.relay(), "system");
            write(0, "write -P 8 99M 1M");
            assertThat(allocatedBytes(drive.file())).isGreaterThanOrEqualTo(MIB);
        }
    }

    private DiskRelay relayOfSystemDisk(long bytes) throws IOException {
        return new DiskRelay(sockets, Map.of("system", new DiskRelay.Export("system.raw", bytes)), (_, done) -> done.run());
    }

    private static GuestSpec guest(Long system, Long data) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 160L * MIB)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::disks, List.of(MachineDisk.builder()
                        .set(MachineDisk::file, "system.raw")
                        .set(MachineDisk::sizeBytes, system)
                        .build(),
                        disk("/srv/some.iso", MachineDisk.Kind.CDROM),
                        MachineDisk.builder()
                        .set(MachineDisk::file, "data.raw")
                        .set(MachineDisk::sizeBytes, data)
                        .build()))
                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                .build();
        return GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::port, 22)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::stopGrace, Duration.ZERO)
                .set(GuestSpec::machine, machine)
                .build();
    }

    @Test
    void whatAnEarlierServiceLeftInTheMachineIsNoTrouble() throws Exception {
        write(0, "write -P 7 4M 1M");
        taken(1);
        Path left = Files.createFile(folder.resolve("left"));
        try (RandomAccessFile image = new RandomAccessFile(left.toFile(), "rw")) {
            image.setLength(64 * MIB);
        }
        machine.ask("blockdev-add", "{\"driver\":\"file\",\"node-name\":\"holdfast-disk0\",\"filename\":\"%s\"}".formatted(left));
        machine.ask("transaction", """
                {"actions":[{"type":"block-dirty-bitmap-add","data":{"node":"disk0","name":"holdfast-disk0-1-2"}},\
                {"type":"blockdev-backup","data":{"job-id":"holdfast-disk0","device":"disk0","target":"holdfast-disk0",\
                "sync":"full","speed":1,"auto-dismiss":false}}]}""");
        write(0, "write -P 8 4M 4k");

        SnapshotOutcome.Taken second = taken(2);

        assertThat(second.changedBytes()).hasValue(64 * 1024);
        assertIsWhole(second);
    }

    private void write(int disk, String what) throws IOException {
        String answer = machine.ask("human-monitor-command",
                "{\"command-line\":%s}".formatted(MonitorDialog.quoted("qemu-io disk%d \"%s\"".formatted(disk, what)))).line();
        assertThat(answer).doesNotContain("rror").doesNotContain("ailed");
    }

    /** To the same place of both disks, one after the other. */
    private void countUp() {
        try {
            for (int count = 1; writes; count = count % 250 + 1) {
                write(0, "write -P %d 9M 512".formatted(count));
                write(2, "write -P %d 590M 512".formatted(count));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static int[] counters(Path live) throws IOException {
        int[] counters = new int[2];
        try (RandomAccessFile system = new RandomAccessFile(live.resolve("system.raw").toFile(), "r");
                RandomAccessFile data = new RandomAccessFile(live.resolve("data.raw").toFile(), "r")) {
            system.seek(9L * MIB);
            data.seek(590L * MIB);
            counters[0] = system.read();
            counters[1] = data.read();
        }
        return counters;
    }

    private static void areOfOneMoment(int[] counters) {
        int ahead = Math.floorMod(counters[0] - counters[1], 250);
        assertThat(ahead).as("%d and %d", counters[0], counters[1]).isBetween(0, 1);
    }

    private SnapshotOutcome.Taken taken(int sequence) throws IOException {
        SnapshotOutcome outcome = store.driver.snapshot(store.request(1, sequence, pause, disks()));
        assertThat(outcome).isInstanceOf(SnapshotOutcome.Taken.class);
        return (SnapshotOutcome.Taken) outcome;
    }

    private QemuDisks disks() throws IOException {
        return new QemuDisks(guest(null, null).machine(), sockets, new PauseLog(folder, "vm", 1));
    }

    private static MachineDisk disk(String file, MachineDisk.Kind kind) {
        return MachineDisk.builder().set(MachineDisk::file, file).set(MachineDisk::kind, kind).build();
    }

    private Path copyOf(StoredSnapshot snapshot) throws IOException {
        Store copy = Store.open(folder.resolve("copy-" + snapshot.snapshot().sequence()));
        copy.receiveWhole(store.stream(Optional.empty(), snapshot.id()));
        copy.promote(1);
        return copy.live();
    }

    /** Nothing is written meanwhile. */
    private void assertIsWhole(SnapshotOutcome.Taken taken) throws IOException {
        Path copy = copyOf(taken.snapshot());
        for (String disk : List.of("system.raw", "data.raw")) {
            assertThat(copy.resolve(disk)).hasSize(Files.size(store.live().resolve(disk)));
            assertThat(written(copy.resolve(disk)).mismatch(written(store.live().resolve(disk)))).as(disk).isEqualTo(-1);
        }
        assertThat(allocatedBytes(copy.resolve("data.raw"))).as("the copy of 2 GiB stays sparse").isLessThan(4 * MIB);
    }

    private static ByteBuffer written(Path disk) throws IOException {
        try (FileChannel file = FileChannel.open(disk)) {
            return file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(file.size(), WRITTEN));
        }
    }

    private static long allocatedBytes(Path file) throws IOException {
        try (BufferedReader blocks = new ProcessBuilder("stat", "-c", "%b", file.toString()).start().inputReader()) {
            return 512 * Long.parseLong(blocks.readLine());
        }
    }
}
