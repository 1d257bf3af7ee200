package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.e2e.Administrator.Part;
import dev.holdfast.e2e.LedgerGuest.Kind;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A mirrored VM on real nodes, whose disk rots, is mended by a person, or is promoted where it cannot start. */
@NullMarked
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RottingDiskIT {

    private static final String VM = "mirrored";
    private static final String LIVE = "live/ledger.raw";
    private static final int BLOCK = 64 << 10;

    /** More than a node notes one by one. The VM writes to none of them. */
    private static final int BLOCKS = 300;

    private static final byte GOOD = 0x11;
    private static final byte ROT = 0x5a;
    private static final byte MENDED = 0x77;

    private final TestCluster cluster = RandomAdministratorIT.cluster(Optional.empty());
    private final Administrator admin = new Administrator(cluster);

    RottingDiskIT() throws IOException {}

    /** With over 1 GiB of disks, a VM that crashes restarts from its mirror. */
    @BeforeEach
    void theDiskIsLargeAndHasData() throws IOException, InterruptedException {
        admin.require("guest", "set", VM, "machine.disks.1.size=2GiB", "restart.maxRestarts=100");
        admin.facts.forget();
        take(AdminAct.STOP);
        fill(file(owner(), LIVE), 1, BLOCKS, GOOD);
        take(AdminAct.START);
        awaitMirror();
    }

    @AfterAll
    void theLogReplays() {
        try (cluster) {
            cluster.proveSafety();
        }
    }

    /** It comes last, because no VM migrates to a node whose store is known to be damaged. */
    @Test
    @Order(Integer.MAX_VALUE)
    void rotInStoreAndLiveDiskAtOnceReachesNoOtherCopy() throws Exception {
        String failing = owner();
        Path store = file(failing, "images/ledger.raw/0/data");
        rot(store, 0, (int) (Files.size(store) / BLOCK) / 2);
        rot(file(failing, LIVE), BLOCKS, 1);

        scrubUntilItHasLeft(failing);

        assertThat(blocksOtherThan(GOOD, file(owner(), LIVE))).isZero();
    }

    @Test
    void aDiskThatWasFledIsNotBootedWhenTheNextNodeDies() throws Exception {
        String failing = owner();
        rot(file(failing, LIVE), 1, BLOCKS);
        scrubUntilItHasLeft(failing);
        await("its mirror is on the failing node", guest -> guest.isMirroredOn(failing));

        admin.hosts.pullThePlug(owner());
        admin.hosts.plugIn();

        take(AdminAct.START);
        assertThat(owner()).isEqualTo(failing);
        assertThat(blocksOtherThan(GOOD, file(failing, LIVE))).isZero();
    }

    @Test
    void aDiskThatWasMendedInErrorIsBootedAfterGuestClear() throws Exception {
        admin.require("guest", "set", VM, "restart.maxRestarts=0", "restart.maxRelocations=0");
        admin.facts.forget();
        killQemu();
        await("it is in error", guest -> guest.phase() instanceof GuestPhase.Errored);
        fill(file(owner(), LIVE), 1, BLOCKS, MENDED);

        admin.require("guest", "clear", VM);

        take(AdminAct.START);
        assertThat(blocksOtherThan(MENDED, file(owner(), LIVE))).isZero();
    }

    @Test
    void startsThatAreRefusedAfterAFailoverLeaveNoCopiesBehind() throws Exception {
        String mirror = state().mirror().node();
        long branches = branchesOn(mirror);
        long before = promotions();
        String disks = "machine.disks=[{file: %s, kind: cdrom, bus: virtio}, {file: ledger.raw, size: 2GiB}"
                .formatted(cluster.folder().resolve("boot.raw"));
        admin.require("guest", "set", VM, disks + ", {file: missing.raw}]");

        admin.hosts.pullThePlug(owner());
        admin.await("three promotions", () -> promotions() >= before + 3);
        assertThat(branchesOn(mirror)).isEqualTo(branches);

        admin.require("guest", "set", VM, disks + "]");
        await("it runs again", guest -> guest.phase() instanceof GuestPhase.Running);
        admin.hosts.plugIn();
        assertThat(blocksOtherThan(GOOD, file(owner(), LIVE))).isZero();
    }

    @Test
    void aDiskThatHasLostItsEndIsNotBooted() throws Exception {
        take(AdminAct.STOP);
        await("its last copy is made", guest -> guest.onlyHolder().isEmpty());
        try (RandomAccessFile disk = new RandomAccessFile(file(owner(), LIVE).toFile(), "rw")) {
            disk.setLength(2L * BLOCK);
        }

        take(AdminAct.START);

        assertThat(blocksOtherThan(GOOD, file(owner(), LIVE))).isZero();
    }

    /** Only a snapshot tells the scrub that the VM has not written a block which differs. */
    private void scrubUntilItHasLeft(String node) throws IOException {
        Files.write(file(node, "scrub-now"), new byte[0]);
        admin.await("it has left " + node, () -> {
            if (state().move() == null && owner().equals(node)) {
                admin.run("replicate", "now", VM);
            }
            return !owner().equals(node);
        });
        awaitMirror();
    }

    private void killQemu() {
        String volume = state().spec().storageName();
        cluster.guestProcesses(owner()).stream()
                .filter(process -> ProcessHandle.of(process.pid())
                        .flatMap(handle -> handle.info().commandLine())
                        .orElse("")
                        .contains(volume))
                .forEach(qemu -> cluster.signal(qemu, "KILL"));
    }

    private long promotions() {
        return cluster.events(GuestEvent.PromotionCompleted.class).stream()
                .filter(done -> done.guest().equals(VM))
                .count();
    }

    private int branchesOn(String node) {
        String[] names = file(node, "aside").toFile().list();
        return names == null ? 0 : names.length;
    }

    private static void rot(Path file, int first, int count) throws IOException {
        FileTime written = Files.getLastModifiedTime(file);
        fill(file, first, count, ROT);
        Files.setLastModifiedTime(file, written);
    }

    private static void fill(Path file, int first, int count, byte value) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.seek((long) first * BLOCK);
            for (int block = 0; block < count; block++) {
                disk.write(blockOf(value));
            }
        }
    }

    private static int blocksOtherThan(byte value, Path file) throws IOException {
        int others = 0;
        byte[] found = new byte[BLOCK];
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "r")) {
            disk.seek(BLOCK);
            for (int block = 0; block < BLOCKS; block++) {
                disk.readFully(found);
                others += Arrays.equals(found, blockOf(value)) ? 0 : 1;
            }
        }
        return others;
    }

    private static byte[] blockOf(byte value) {
        byte[] block = new byte[BLOCK];
        Arrays.fill(block, value);
        return block;
    }

    private void awaitMirror() {
        await("its mirror is in sync", guest -> guest.completeMirror().isPresent() && AdminCommands.isSettled(guest));
    }

    private void await(String what, Predicate<GuestState> condition) {
        admin.await(what, () -> condition.test(state()));
    }

    private void take(AdminAct act) throws IOException, InterruptedException {
        admin.take(List.of(new Part(act, Kind.MIRRORED, Duration.ZERO, 0)));
    }

    private GuestState state() {
        return admin.guest(VM).orElseThrow();
    }

    private String owner() {
        return state().lastWriter().node();
    }

    private Path file(String node, String path) {
        return cluster.processes()
                .folder()
                .node(node)
                .volumes()
                .resolve(state().spec().storageName())
                .resolve(path);
    }
}
