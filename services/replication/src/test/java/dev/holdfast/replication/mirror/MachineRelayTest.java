package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.relay.RelayStandIns;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.storage.directory.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What QEMU's writes do while the relay, the mirror or the volume is away. */
@Tag("long")
class MachineRelayTest extends RelayedMachine {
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
}
