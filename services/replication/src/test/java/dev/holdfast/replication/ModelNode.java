package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReceiveEvent;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.promotion.Rollback;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** One incarnation of a node in the storage model: the product's storage, transfers and volume orders, on a folder. */
@NullMarked
final class ModelNode implements AutoCloseable {

    static final String GUEST = "db";
    static final int NEVER = Integer.MAX_VALUE;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** What a node knows of the log and of the others. */
    interface Context {

        Optional<GuestState> guest(String name);

        Duration clock(String node);

        Optional<Incarnation> incarnation(String node);

        Route route(String node);
    }

    final Owner owner;
    final Context cluster;
    final VolumeLayout layout;
    final DirectoryDriver driver;
    final MirrorStore mirrors;
    final RoutedSender sender;
    final VolumeOrders orders;
    final LastIncrement lastIncrement;
    final FoundBranches branches;

    private final Retention retention;
    private final ReplicaServer server;
    private final Queue<ReplicaReport> reports = new ConcurrentLinkedQueue<>();
    private final Queue<ReceiveEvent.Stored> received = new ConcurrentLinkedQueue<>();
    private final Semaphore answered = new Semaphore(0);
    private final AtomicInteger stepsToLive = new AtomicInteger(NEVER);
    private volatile boolean isFull;

    ModelNode(Path folder, Owner owner, Context cluster) throws IOException {
        String name = owner.node();
        this.owner = owner;
        this.cluster = cluster;
        this.driver = DirectoryDriver.open(folder.resolve("volumes"), this::reached);
        this.layout = VolumeLayout.of(folder.resolve("volumes"), GUEST);
        this.mirrors = new MirrorStore(driver, GUEST);
        ReplicaFloors floors = ReplicaFloors.open(folder.resolve("floors"));
        InFlightReceives receives = new InFlightReceives();
        this.sender = new RoutedSender(
                name,
                owner.incarnation(),
                driver,
                new RunAncestors(driver, folder.resolve("ancestors"), cluster::guest),
                cluster::route,
                PATIENCE,
                PATIENCE,
                Bandwidth.UNLIMITED,
                cluster::incarnation);
        this.orders = new VolumeOrders(
                name,
                owner.incarnation(),
                () -> new Answer.Given<>(List.of()),
                driver,
                floors,
                _ -> receives::killAll,
                cluster::guest);
        this.lastIncrement = new LastIncrement(owner, driver, () -> cluster.clock(name), sender, this::report, folder);
        this.branches = new FoundBranches(owner, driver, this::report);
        this.retention = new Retention(
                driver,
                new GuestPolicies(cluster::guest),
                new KeptSnapshots(cluster::guest, () -> cluster.clock(name)));
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        this.server = ReplicaServer.start(
                new ReplicaServer.Config(anyPort, name, owner.incarnation(), PATIENCE),
                driver,
                floors,
                receives,
                this::hear);
        branches.tellAll();
    }

    String name() {
        return owner.node();
    }

    int port() {
        return server.port();
    }

    Path liveDisk() {
        return layout.live().resolve(ModelDisk.NAME);
    }

    Path storeFile() {
        return layout.images().resolve(ModelDisk.NAME).resolve("0/data");
    }

    Path secondDisk() {
        return layout.live().resolve(ModelDisk.SECOND);
    }

    Path standbyDisk() {
        return layout.standby().resolve(ModelDisk.NAME).resolve("raw");
    }

    /** Its process dies at that step of the storage, counted from now. Every later step fails, and it reports nothing more. */
    void dieAfter(int steps) {
        stepsToLive.set(steps);
    }

    boolean isDoomed() {
        return stepsToLive.get() < NEVER;
    }

    boolean hasDied() {
        return stepsToLive.get() < 0;
    }

    boolean isFull() {
        return isFull;
    }

    /** While it is, whatever writes a part of a snapshot or makes a volume fails. */
    void setFull(boolean full) {
        isFull = full;
    }

    private void reached(Steps.Step step) throws IOException {
        if (isFull
                && (step == Steps.Step.PART_WRITTEN
                        || step == Steps.Step.TREE_WRITTEN
                        || step == Steps.Step.CLONE_SYNCED)) {
            throw new IOException("No space left on device");
        }
        if (isDoomed() && stepsToLive.decrementAndGet() < 0) {
            throw new IOException("the process has died at " + step);
        }
    }

    void report(ReplicaReport report) {
        if (!hasDied()) {
            reports.add(report);
        }
    }

    List<ReplicaReport> takeReports() {
        List<ReplicaReport> taken = new ArrayList<>(reports);
        reports.clear();
        return taken;
    }

    /** Called by the thread that receives. */
    private void hear(ReceiveEvent event) {
        switch (event) {
            case ReceiveEvent.Stored stored -> received.add(stored);
            case ReceiveEvent.Kept kept -> branches.tell(GUEST, kept.aside());
            case ReceiveEvent.Answered _ -> answered.release();
            default -> {}
        }
    }

    /** Does in the caller's thread what {@link ReceivedReplicas} leaves to a queue, so that a seed always takes the same course. */
    void finishReceives() throws IOException {
        for (ReceiveEvent.Stored stored = received.poll(); stored != null && !hasDied(); stored = received.poll()) {
            answered.acquireUninterruptibly();
            report(new ReplicaReport.Replicated(
                    GUEST, name(), owner.incarnation(), stored.snapshot().snapshot(), stored.bytes(), Duration.ZERO));
            mirrors.trim(stored.snapshot().snapshot());
            try {
                driver.standBy(GUEST);
            } catch (IOException damagedStore) {
                // A promotion tries again.
            }
            retention.onTarget(GUEST, GUEST);
        }
    }

    /** As a node does before each start. */
    void checkVolume(MachineSpec machine, boolean isCopied) throws IOException {
        ExpectedContent expected = new ExpectedContent(driver, GUEST);
        expected.require(MachineFiles.of(machine).disks(), isCopied);
        if (isCopied) {
            expected.requireNoShorter(machine);
        }
    }

    void rollBack(StartGuest start) throws IOException {
        VolumeReplacement order = start.replacement();
        new Rollback(driver, GUEST, MachineFiles.of(start.spec().machine()).disks())
                .to(new LiveOrigin(start.epoch(), start.incarnation(), order.snapshot()), order.epoch());
    }

    /** A scrub covers only the blocks that the newest snapshot had when it began. */
    boolean hasGrownSinceSnapshot() throws IOException {
        Optional<StoredSnapshot> newest = driver.newest(GUEST);
        if (newest.isEmpty()) {
            return false;
        }
        try (ReadableSnapshot read = driver.read(GUEST, newest.get().id())) {
            return read.images().stream()
                    .anyMatch(image -> image.name().equals(ModelDisk.NAME)
                            && image.bytes() < liveDisk().toFile().length());
        }
    }

    void retainOwnSnapshots() {
        retention.onOwner(GUEST, GUEST);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
