package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.directory.Scrubs;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scrub of a disk that a real QEMU has open, and writes to when it is told to. */
@Tag("long")
class LiveScrubTest {
    private static final String DISK = "system.raw";
    private static final int MIB = 1 << 20;

    @TempDir
    private Path folder;

    private Store store;
    private MachineSockets sockets;
    private Process qemu;
    private MonitorDialog machine;
    private long epoch = 1;

    @BeforeEach
    void switchOn() throws IOException, InterruptedException {
        store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        try (RandomAccessFile empty = new RandomAccessFile(disk().toFile(), "rw")) {
            empty.setLength(80 * MIB);
        }
        sockets = new MachineSockets(Files.createDirectories(folder.resolve("vm")));
        start();
        write("write -P 7 0 2M");
        snapshot();
    }

    private void start() throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(("qemu-system-x86_64 -no-user-config -nodefaults -machine none -display none"
                                + " -drive if=none,id=disk0,format=raw,cache=writeback,aio=threads,discard=unmap,file=%s"
                                + " -qmp unix:%s,server=on,wait=off -qmp unix:%s,server=on,wait=off")
                        .formatted(disk(), sockets.copies(), sockets.people())
                        .split(" "));
        try {
            qemu = command.redirectErrorStream(true)
                    .redirectOutput(folder.resolve("qemu.log").toFile())
                    .start();
        } catch (IOException missing) {
            Assumptions.abort("QEMU is not installed; infra/ci/prepare installs it");
        }
        while (machine == null) {
            assertThat(qemu.isAlive()).isTrue();
            try {
                machine = new MonitorDialog(sockets.people(), Duration.ofSeconds(30));
            } catch (IOException notYet) {
                Thread.sleep(10);
            }
        }
    }

    @AfterEach
    void kill() throws IOException {
        if (machine != null) {
            machine.close();
            machine = null;
        }
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
        }
    }

    private void crashAndRestart() throws IOException, InterruptedException {
        kill();
        epoch++;
        start();
    }

    @Test
    void rotIsToldFromWritesAtTheNextSnapshotAndAWholeReadingDoesNotSpreadIt() throws Exception {
        write("write -P 8 0 4k");
        write("write -P 8 70M 4k");
        Scrubs.rot(disk(), MIB);
        Scrubs.ask(store);
        assertThat(Scrubs.live(store)).isEqualTo(CopyCheck.never("node", true));
        snapshot();
        assertThat(goOn().damage()).isEqualTo("disk system.raw is damaged near byte " + MIB);

        crashAndRestart();
        store = Store.open(store.folder);
        Store replica = Store.open(folder.resolve("b"));
        Scrubs.transfer(store, replica, snapshot());
        replica.promote(9);
        write("write -P 7 1M 512");
        assertThat(Files.mismatch(replica.live().resolve(DISK), disk())).isEqualTo(-1);
        Scrubs.ask(store);
        assertThat(Scrubs.live(store)).isEqualTo(new CopyCheck("node", true, Scrubs.NOW, 0, null));
    }

    @Test
    void rotThatAWriteBesideItTakesIntoTheSnapshotsIsNotForgotten() throws Exception {
        Scrubs.rot(disk(), MIB);
        Scrubs.ask(store);
        snapshot();
        assertThat(goOn().hasSpread()).isFalse();
        write("write -P 8 1028k 4k");
        snapshot();
        Scrubs.ask(store);
        assertThat(Scrubs.live(store).hasSpread()).isTrue();
    }

    @Test
    void aBlockThatIsWrittenBackAndForthIsNoRot() throws Exception {
        write("write -P 8 1M 4k");
        Scrubs.ask(store);
        write("write -P 7 1M 4k");
        snapshot();
        write("write -P 8 1M 4k");
        assertThat(goOn()).isEqualTo(new CopyCheck("node", true, Scrubs.NOW, 0, null));
    }

    @Test
    void whatWasOpenAtARestartIsComparedAgain() throws Exception {
        Scrubs.rot(disk(), MIB);
        Scrubs.ask(store);
        store = Store.open(store.folder);
        snapshot();
        assertThat(goOn()).isEqualTo(CopyCheck.never("node", true));
        snapshot();
        assertThat(goOn().damage()).isNotNull();
    }

    @Test
    void writesTrimsAndSnapshotsDuringAPassRaiseNoAlarm() throws Exception {
        AtomicBoolean runs = new AtomicBoolean(true);
        CompletableFuture<Void> writes = repeat(
                runs,
                random -> write(List.of("write -P 7", "write -P 8", "write -z", "discard")
                                .get(random.nextInt(4)) + " " + 64 * random.nextInt(8) + "k 64k"));
        CompletableFuture<Void> snapshots = repeat(runs, _ -> {
            snapshot();
            store.driver.retain(Store.GUEST, 3, Set.of());
            Thread.sleep(20);
        });
        try {
            for (int day = 0; day < 15 && !writes.isDone() && !snapshots.isDone(); ) {
                Instant now = Scrubs.NOW.plus(Duration.ofDays(day));
                assertThat(Scrubs.run(store, now, Pace.NONE))
                        .extracting("damage", "healed")
                        .containsExactly(null, 0L);
                assertThat(Scrubs.live(store).damage()).isNull();
                day += now.equals(Scrubs.live(store).provenAt()) ? 1 : 0;
                Thread.sleep(5);
            }
        } finally {
            runs.set(false);
            CompletableFuture.allOf(writes, snapshots).join();
        }
    }

    private interface Step {
        void run(Random random) throws IOException, InterruptedException;
    }

    private static CompletableFuture<Void> repeat(AtomicBoolean runs, Step step) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (Random random = new Random(8); runs.get(); ) {
                            step.run(random);
                        }
                    } catch (IOException | InterruptedException failed) {
                        throw new IllegalStateException(failed);
                    }
                },
                task -> Thread.ofPlatform().start(task));
    }

    private CopyCheck goOn() throws IOException {
        Scrubs.run(store, Scrubs.NOW, Pace.NONE);
        return Scrubs.live(store);
    }

    private Path disk() {
        return store.live().resolve(DISK);
    }

    private void write(String what) throws IOException {
        String line = MonitorDialog.quoted("qemu-io disk0 \"%s\"".formatted(what));
        assertThat(machine.ask("human-monitor-command", "{\"command-line\":%s}".formatted(line))
                        .line())
                .doesNotContain("rror", "ailed");
    }

    private StoredSnapshot snapshot() throws IOException {
        MachineSpec spec = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 160L * MIB)
                .set(
                        MachineSpec::disks,
                        List.of(MachineDisk.builder()
                                .set(MachineDisk::file, DISK)
                                .build()))
                .build();
        SnapshotOutcome outcome = store.driver.snapshot(store.request(
                epoch,
                store.driver.nextSequence(Store.GUEST, epoch),
                _ -> () -> true,
                new QemuDisks(spec, sockets, new PauseLog(folder, "vm", epoch))));
        assertThat(outcome).isInstanceOf(SnapshotOutcome.Taken.class);
        return ((SnapshotOutcome.Taken) outcome).snapshot();
    }
}
