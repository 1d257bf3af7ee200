package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.VolumeDriver;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the storage takes a snapshot of one moment by itself, as ZFS does, the guest runs on. */
class AtomicSnapshotTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path folder;

    @Test
    void theGuestIsNotPausedAndTheHooksOfItsOwnerRun() throws Exception {
        Store store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        BlockingQueue<String> done = new LinkedBlockingQueue<>();
        BlockingQueue<ReplicaReport> reports = new LinkedBlockingQueue<>();
        Owner owner = new Owner("a", Store.LIFE);
        OwnedProcess process = running(done);
        SnapshotTaker taker = new SnapshotTaker(start(), owner, process, atomic(store.driver), () -> HOUR, reports::add, Optional::empty);
        try (OwnedGuest guest = new OwnedGuest(start(), owner, process, taker, () -> HOUR, reports::add, peer -> null, () -> { })) {
            guest.replicateNow("command-1");

            ReplicaReport.SnapshotTaken taken = (ReplicaReport.SnapshotTaken) reports.poll(1, TimeUnit.MINUTES);
            guest.endSchedule(Duration.ofMinutes(1));
            assertThat(taken.pauseMs()).isZero();
            assertThat(done).containsExactly("freeze", "thaw");
        }
    }

    private OwnedProcess running(BlockingQueue<String> done) {
        return new OwnedProcess() {
            @Override
            public State state() {
                return State.RUN;
            }

            @Override
            public FolderNote folderNote() {
                return new FolderNote(folder, Store.GUEST, 1);
            }

            @Override
            public Pause pause() {
                throw new AssertionError("the guest would have stood still");
            }

            @Override
            public Pause withoutPause() {
                return atMost -> {
                    done.add("freeze");
                    return () -> done.add("thaw");
                };
            }
        };
    }

    /** The storage of a folder, which says of itself what ZFS says. */
    private static VolumeDriver atomic(VolumeDriver driver) {
        return (VolumeDriver) Proxy.newProxyInstance(
                VolumeDriver.class.getClassLoader(), new Class<?>[] {VolumeDriver.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("isAtomic") ? true : method.invoke(driver, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }

    private static StartGuest start() {
        return new StartGuest(Store.GUEST, 1, "a", Store.LIFE, false, GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.ZFS)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::replication, ReplicationPolicy.DEFAULT
                        .with(ReplicationPolicy::interval, HOUR))
                .build());
    }
}
