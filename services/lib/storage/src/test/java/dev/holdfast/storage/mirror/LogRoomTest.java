package dev.holdfast.storage.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.promotion.MirrorPromotion;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.VolumeGate;
import dev.holdfast.storage.promotion.VolumeRefusal;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SmallDisk;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoppedMachine;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Write logs and their replay on a file system that really fills. */
class LogRoomTest {

    private static final long MIB = 1 << 20;
    private static final String DISK = "system.raw";
    private static final byte[] DATA = new byte[Change.MOST_DATA];

    @TempDir
    private Path folder;

    private SmallDisk disk;
    private Store owner;
    private Store node;
    private MirrorStore store;
    private Snapshot replica;

    /** The first 4 MiB of the machine's disk hold data. */
    @BeforeEach
    void replicate() throws IOException {
        Arrays.fill(DATA, (byte) 7);
        disk = SmallDisk.mount(Files.createDirectory(folder.resolve("small")), "780m");
        owner = Store.open(folder.resolve("a"));
        owner.driver.create(Store.GUEST);
        fill(4 * MIB);
        replica = ((SnapshotOutcome.Taken)
                        owner.driver.snapshot(owner.request(1, 1, Pause.NOT_RUNNING, new StoppedMachine())))
                .snapshot()
                .snapshot();
        node = Store.open(disk.folder().resolve("b"));
        node.receiveWhole(owner.stream(Optional.empty(), replica.id()));
        node.driver.standBy(Store.GUEST);
        store = new MirrorStore(node.driver, Store.GUEST);
    }

    @AfterEach
    void unmount() throws IOException {
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void logsThatGrowTogetherLeaveRoomForAReplicaOfAllThatTheyHold() throws IOException {
        List<WriteLog> growing = new ArrayList<>();
        for (String guest : List.of(Store.GUEST, "mail", "web")) {
            growing.add(new MirrorStore(node.driver, guest).begin(1, 5));
            growing.getLast().append(new Change().set(Change.Kind.CUT, 1));
        }
        long logged = 0;
        while (!growing.isEmpty()) {
            WriteLog log = growing.removeFirst();
            try {
                log.append(write(logged));
                growing.add(log);
            } catch (IOException stopped) {
                log.close();
            }
            logged += DATA.length;
        }
        assertThat(logged).isBetween(24 * MIB, 66 * MIB);

        fill(4 * MIB + logged);
        node.receiveWhole(
                owner.stream(Optional.of(replica.id()), owner.snapshot(1, 2).id()));
    }

    @Test
    void noLogBeginsInTheRoomThatAReplicaNeeds() throws IOException {
        disk.leaveFree(600 * MIB);

        assertThatThrownBy(() -> store.begin(1, 5)).hasMessageContaining("too little room");
    }

    @Test
    void aReplayWithoutRoomKeepsTheStandbyAndSucceedsOnceThereIsRoom() throws IOException {
        log(24 * MIB);
        Path standby = node.guestFolder().resolve("standby/" + DISK + "/raw");
        Object inode = Files.getAttribute(standby, "unix:ino");
        disk.leaveFree(12 * MIB);
        assertThat(node.driver.roomToPromote(Store.GUEST)).isGreaterThan(20 * MIB);

        for (long epoch = 2; epoch <= 3; epoch++) {
            VolumeRefusal refusal = ((Promotion.Outcome.Refused) promote(epoch)).refusal();
            assertThat(refusal.reason()).isEqualTo(VolumeRefusal.Reason.NO_SPACE);
            assertThat(refusal.detail()).contains("needs 40MiB").doesNotContain(Mirror.UNUSABLE);
            assertThat(node.driver.hasLive(Store.GUEST)).isFalse();
            assertThat(Files.getAttribute(standby, "unix:ino")).isEqualTo(inode);
        }
        disk.leaveFree(48 * MIB);

        assertThat(promote(4)).isInstanceOf(Promotion.Outcome.Promoted.class);
        try (RandomAccessFile live =
                new RandomAccessFile(node.live().resolve(DISK).toFile(), "r")) {
            live.seek(24 * MIB - 1);
            assertThat(live.read()).isEqualTo(7);
        }
    }

    @Test
    void aReplayThatOnlyOverwritesNeedsNoRoom() throws IOException {
        log(4 * MIB);
        disk.leaveFree(2 * MIB);

        assertThat(promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
    }

    private void fill(long bytes) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(owner.live().resolve(DISK).toFile(), "rw")) {
            file.setLength(1024 * MIB);
            while (file.getFilePointer() < bytes) {
                file.write(DATA);
            }
        }
    }

    private void log(long bytes) throws IOException {
        try (WriteLog log = store.begin(1, 5)) {
            log.append(new Change().set(Change.Kind.CUT, 1));
            for (long at = 0; at < bytes; at += DATA.length) {
                log.append(write(at));
            }
        }
    }

    private static Change write(long offset) throws IOException {
        return new Change()
                .set(Change.Kind.WRITE, DISK, offset, DATA.length, new DataInputStream(new ByteArrayInputStream(DATA)));
    }

    private Promotion.Outcome promote(long epoch) {
        VolumeGate gate = new VolumeGate(Store.LIFE, node.floors, (_, _) -> true, _ -> Optional.empty(), Steps.NONE);
        return new MirrorPromotion(store, gate)
                .run(
                        new Promotion.Command(Store.GUEST, epoch, Store.LIFE, Optional.of(replica)),
                        new Mirror(1, 5, Mirror.Stage.IN_SYNC, "b", replica, null, 9),
                        true);
    }
}
