package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.capture.ImageScan;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.capture.Reflink;
import dev.holdfast.storage.image.Position;
import dev.holdfast.storage.image.Standby;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.promotion.Erasure;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.Resumable;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome.Dropped;
import dev.holdfast.storage.volume.SnapshotOutcome.Reason;
import dev.holdfast.storage.volume.SnapshotOutcome.Taken;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeLayout;
import dev.holdfast.storage.volume.VolumeName;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Volumes as plain directories, on any file system that has hard links. See the package description for the layout. */
public final class DirectoryDriver implements VolumeDriver {

    /** The most data in a volume that a node with the default heap copies: of its 256 MiB a program can use 248. */
    public static final long USUAL_MOST_DATA = LiveTree.mostData(248L << 20);

    /** For a machine whose firmware writes just at the moment of its snapshot. */
    private static final int MOST_ATTEMPTS = 3;

    /** The base, the image and its pages, as {@link CutReceive} offers them. */
    private static final Pattern RESUME_TOKEN = Pattern.compile("(\\S+) (\\d{1,9}) (\\d{1,9})");

    private final Path folder;
    private final boolean reflink;
    private final Steps steps;
    private final BooleanSupplier complete;
    private final BooleanSupplier images;
    private final long mostData;
    private final Map<String, GuestVolume> volumes = new ConcurrentHashMap<>();

    private DirectoryDriver(Path folder, boolean reflink, Steps steps, BooleanSupplier complete, BooleanSupplier images, long mostData) {
        this.images = images;
        this.complete = complete;
        this.mostData = mostData;
        this.folder = folder;
        this.reflink = reflink;
        this.steps = steps;
    }

    /**
     * Opens the folder, made if needed, and removes what an earlier process left incomplete. At most one driver per
     * folder.
     *
     * @param folder {@code D/<node>/volumes}
     * @throws IOException if the folder cannot be written
     */
    public static DirectoryDriver open(Path folder) throws IOException {
        return open(folder, Steps.NONE);
    }

    public static DirectoryDriver open(Path folder, Steps steps) throws IOException {
        return open(folder, steps, () -> true);
    }

    /**
     * @param complete whether every node that may receive can read owners, attributes, links and holes. Until then snapshots
     *     are written as the first release does; asked for each one
     */
    public static DirectoryDriver open(Path folder, Steps steps, BooleanSupplier complete) throws IOException {
        return open(folder, steps, complete, LiveTree.mostData(Runtime.getRuntime().maxMemory()));
    }

    /** @param mostData no snapshot is taken of a volume with more of it; all else works with it */
    static DirectoryDriver open(Path folder, Steps steps, BooleanSupplier complete, long mostData) throws IOException {
        Files.createDirectories(folder);
        DirectoryDriver driver =
                new DirectoryDriver(folder.toRealPath(), Reflink.isSupported(folder), steps, complete, complete, mostData);
        for (String guest : driver.guests()) {
            FileTree.delete(VolumeLayout.of(driver.folder, guest).partial());
            FileTree.delete(VolumeLayout.of(driver.folder, guest).disks());
        }
        return driver;
    }

    /** A driver that may only be asked what is there. It tidies nothing, so it may run beside the node's own. */
    public static DirectoryDriver forReading(Path folder) throws IOException {
        return new DirectoryDriver(folder.toRealPath(), false, Steps.NONE, () -> true, () -> true, 0);
    }

    /** Fills an empty folder with the files of a snapshot. It only reads the volume, so it needs no driver and may run beside one. */
    public static void copySnapshot(Path folder, String guest, String snapshot, Path target, LongConsumer done) throws IOException {
        GuestVolume volume = new GuestVolume(VolumeLayout.of(folder, guest));
        Stored stored = volume.store.find(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot));
        VolumeLayout work = new VolumeLayout(guest, target.resolveSibling(target.getFileName() + ".work"));
        long[] pages = {0};
        try {
            FileTree.delete(work.folder());
            Durable.createDirectory(work.folder());
            for (Entry.Image image : stored.manifest().images()) {
                new Standby(work, volume.images, image).update(_ -> done.accept(++pages[0] * Entry.Image.PAGE * Blocks.BLOCK));
            }
            Files.delete(target);
            String problems = Clone.make(image -> new Standby(work, volume.images, image), stored, target);
            if (problems != null) {
                throw new IOException("the copy would be without " + problems + ". Run this as the user that runs the node");
            }
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        } finally {
            FileTree.delete(work.folder());
        }
    }

    /** To be used instead of this one. It stores disks as images only once every node that may receive can read those. */
    public DirectoryDriver withImagesOnce(BooleanSupplier readable) {
        return new DirectoryDriver(folder, reflink, steps, complete, readable, mostData);
    }

    @Override
    public void machineStarted(String guest, RunningDisks disks) throws IOException {
        GuestVolume volume = volume(guest);
        if (images.getAsBoolean()) {
            withLive(guest, _ -> {
                try (Closeable _ = volume.images.lock()) {
                    new ImageWork(volume, volume.store.newest().flatMap(newest -> volume.store.find(newest.id())), disks, steps).track();
                }
                return null;
            });
        }
    }

    @Override
    public void machineStopped(String guest, String disk, Map<String, BitSet> written) throws IOException {
        ChangeNotes notes = new ChangeNotes(volume(guest).layout);
        if (Entry.Image.isName(disk)) {
            notes.write(notes.describe(disk), volume(guest).withTracking(disk, written));
            notes.close();
        }
    }

    @Override
    public void machineStarts(String guest) throws IOException {
        new ChangeNotes(volume(guest).layout).open();
    }

    @Override
    public void machineArrived(String guest, String disk, String mark, String snapshot, BitSet written) throws IOException {
        GuestVolume volume = volume(guest);
        try (Closeable _ = volume.images.lock()) {
            volume.imagesOf(snapshot).stream().filter(image -> image.path().equals(disk))
                    .forEach(image -> volume.track(disk, new ImageWork.Tracking(mark, new ImageScan(image, written))));
        }
    }

    @Override
    public Path mirrors() {
        return folder.resolve(MirrorStore.FOLDER);
    }

    @Override
    public void prepareMirrors() throws IOException {
        Durable.createDirectory(mirrors());
    }

    @Override
    public void discardLive(String guest) throws IOException {
        withLive(guest, live -> {
            live.discard();
            return null;
        });
    }

    @Override
    public void standBy(String guest) throws IOException {
        withLive(guest, live -> {
            Optional<StoredSnapshot> newest = newest(guest);
            if (newest.isPresent() && !hasLive(guest)) {
                live.standBy(newest.get().id());
            }
            return null;
        });
    }

    @Override
    public long roomToPromote(String guest) throws IOException {
        long toCopy = newest(guest).map(StoredSnapshot::bytes).orElse(0L) - Standby.held(volume(guest).layout);
        return Math.max(0, toCopy) + new MirrorStore(this, guest).roomToReplay();
    }

    @Override
    public Optional<Scrub> scrub(String guest) {
        try {
            volume(guest).cut.freeIfExpired();
        } catch (IOException failed) {
            // The next pass tries again.
        }
        return Optional.of(volume(guest).scrub(this));
    }

    @Override
    public boolean isBusy() {
        return volumes.values().stream().anyMatch(volume -> volume.liveLock.isLocked() || volume.receiveLock.isLocked());
    }

    @Override
    public void create(String guest) throws IOException {
        live(guest).create();
    }

    @Override
    public List<String> guests() throws IOException {
        return FileTree.children(folder).stream()
                .filter(Files::isDirectory)
                .map(guest -> guest.getFileName().toString())
                // A volume folder may be a mount of its own, with a lost+found in it.
                .filter(VolumeName::isValid)
                .toList();
    }

    @Override
    public boolean hasLive(String guest) {
        return Files.isDirectory(volume(guest).layout.live());
    }

    @Override
    public boolean isUntouched(String guest) throws IOException {
        Path all = volume(guest).layout.folder();
        if (!Files.exists(all)) {
            return true;
        }
        try (Stream<Path> found = Files.walk(all)) {
            return found.allMatch(Files::isDirectory);
        }
    }

    @Override
    public Path livePath(String guest) {
        return volume(guest).layout.live();
    }

    @Override
    public SnapshotOutcome snapshot(SnapshotRequest request) {
        GuestVolume volume = volume(request.guest());
        volume.liveLock.lock();
        try {
            for (int attempt = 1; ; attempt++) {
                SnapshotOutcome outcome = Spill.within(folder, () -> snapshot(volume, request));
                boolean missed = outcome instanceof Dropped dropped && dropped.reason() == Reason.PAUSE_BROKEN;
                if (!missed || request.disks() == null || attempt == MOST_ATTEMPTS) {
                    return outcome;
                }
            }
        } catch (IOException e) {
            return new Dropped(Failure.isNoSpace(e, folder) ? Reason.NO_SPACE : Reason.IO, Duration.ZERO, Failure.describe(e));
        } finally {
            volume.liveLock.unlock();
        }
    }

    private SnapshotOutcome snapshot(GuestVolume volume, SnapshotRequest request) throws IOException {
        if (!Files.isDirectory(volume.layout.live())) {
            return new Dropped(Reason.NO_VOLUME, Duration.ZERO, "there is no " + volume.layout.live());
        }
        Optional<StoredSnapshot> newest = volume.store.newest();
        if (newest.isPresent() && !request.isNewerThan(newest.get().snapshot())) {
            return new Dropped(Reason.NOT_NEWER, Duration.ZERO, "there is a snapshot of " + newest.get().snapshot());
        }
        volume.cut.discard();
        String base = newest.map(StoredSnapshot::id).orElse("");
        Optional<Stored> stored = volume.use(base);
        try (Closeable _ = volume.images.lock()) {
            Form form = complete.getAsBoolean() ? Form.COMPLETE : Form.PLAIN;
            ImageWork disks = new ImageWork(volume, stored, request.disks(), steps);
            if (images.getAsBoolean()) {
                try (Closeable _ = volume.images.rotten().keepOut()) {
                    disks.draft(request);
                }
            }
            SnapshotWork work = new SnapshotWork(volume, request, form, stored, disks, reflink, mostData, steps);
            SnapshotOutcome outcome = work.take();
            if (outcome instanceof Taken taken) {
                volume.remember(taken.snapshot().id(), work::known);
            }
            return outcome;
        } finally {
            stored.ifPresent(used -> volume.release(base));
            volume.images.tidy();
        }
    }

    @Override
    public List<StoredSnapshot> snapshots(String guest) throws IOException {
        GuestVolume volume = volume(guest);
        return volume.store.list(volume.layout.snapshots());
    }

    /** A snapshot that cannot be read keeps its number. An unchanged volume would otherwise get one of the same name. */
    @Override
    public long nextSequence(String guest, long epoch) throws IOException {
        return Math.max(VolumeDriver.super.nextSequence(guest, epoch), volume(guest).store.lastSequenceTaken(epoch) + 1);
    }

    @Override
    public boolean hasUnreadable(String guest, String snapshot) {
        return volume(guest).store.isTakenAndUnreadable(snapshot);
    }

    @Override
    public List<StoredSnapshot> replicas(String guest) throws IOException {
        GuestVolume volume = volume(guest);
        return volume.store.list(volume.layout.replicas());
    }

    @Override
    public Optional<StoredSnapshot> newest(String guest) throws IOException {
        return volume(guest).store.newest();
    }

    @Override
    public Optional<StoredSnapshot> find(String guest, String snapshot) {
        return volume(guest).store.findSummary(snapshot);
    }

    @Override
    public Optional<StoredSnapshot> newestCommon(String guest, Collection<String> theirs) throws IOException {
        Optional<StoredSnapshot> common = volume(guest).store.all().reversed().stream()
                .filter(ours -> theirs.contains(ours.id()))
                .findFirst();
        boolean isDamaged = common.isPresent() && (volume(guest).needsWholeCopy || volume(guest).isSuspect(common.get().id()));
        return isDamaged ? Optional.empty() : common;
    }

    /** Stored trees know nothing of each other: every older or newer one will do. */
    @Override
    public List<String> bases(String guest, String snapshot) throws IOException {
        List<String> all = volume(guest).store.all().stream().map(StoredSnapshot::id).toList();
        return all.contains(snapshot) ? all.reversed() : List.of();
    }

    @Override
    public Increment increment(String guest, Optional<String> common, String snapshot) throws IOException {
        GuestVolume volume = volume(guest);
        Optional<String> base = common.isPresent() && volume.hasSoundIndexes(volume.imagesOf(common.get())) ? common : Optional.empty();
        return increment(volume, base, snapshot, Position.START);
    }

    @Override
    public Optional<Resumable> resumable(String guest) throws IOException {
        return volume(guest).cut.offer();
    }

    @Override
    public Optional<Increment> resume(String guest, Resumable rest) throws IOException {
        GuestVolume volume = volume(guest);
        Matcher token = RESUME_TOKEN.matcher(rest.token());
        if (!token.matches()) {
            return Optional.empty();
        }
        Optional<String> base = Optional.of(token.group(1)).filter(id -> !id.equals(CutReceive.NO_BASE));
        for (String id : Stream.concat(base.stream(), Stream.of(rest.snapshot())).toList()) {
            // A damaged snapshot would fail at the same block each time.
            if (find(guest, id).isEmpty() || volume.isSuspect(id)) {
                return Optional.empty();
            }
        }
        Position from = new Position(Integer.parseInt(token.group(2)), Integer.parseInt(token.group(3)), 0);
        return Optional.of(increment(volume, base, rest.snapshot(), from));
    }

    @Override
    public void noteUnderWay(String guest, String node, Increment increment) throws IOException {
        if (increment.length().orElse(0) > (long) Entry.Image.PAGE * Blocks.BLOCK) {
            new Retention(volume(guest)).noteUnderWay(node, increment.snapshot().id());
        }
    }

    private Increment increment(GuestVolume volume, Optional<String> base, String snapshot, Position position) throws IOException {
        Optional<Stored> storedBase = Optional.empty();
        if (base.isPresent()) {
            storedBase = Optional.of(volume.use(base.get()).orElseThrow(() -> Failure.noSnapshot(base.get())));
        }
        Optional<Stored> stored = volume.use(snapshot);
        if (stored.isEmpty()) {
            base.ifPresent(volume::release);
            throw Failure.noSnapshot(snapshot);
        }
        Optional<Stored> from = storedBase;
        return Spill.within(folder, () -> new DirectoryIncrement(volume, stored.get(), from, position));
    }

    @Override
    public ReadableSnapshot read(String guest, String snapshot) throws IOException {
        return volume(guest).read(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot));
    }

    @Override
    public ReceiveOutcome receive(String guest, InputStream stream, long greatestEpoch) {
        GuestVolume volume = volume(guest);
        if (!volume.receiveLock.tryLock()) {
            return new ReceiveOutcome.Failed(
                    ReceiveOutcome.Reason.BUSY, "another receive of guest '" + guest + "' is under way");
        }
        try {
            return new ReceiveWork(volume, stream, steps).receive(greatestEpoch);
        } finally {
            volume.receiveLock.unlock();
        }
    }

    @Override
    public void noteCommon(String guest, String node, String snapshot) throws IOException {
        new Retention(volume(guest)).noteCommon(node, snapshot);
    }

    @Override
    public List<String> retain(String guest, int keep, Set<String> alsoKeep) throws IOException {
        return new Retention(volume(guest)).retain(keep, alsoKeep);
    }

    @Override
    public void prepare(String guest, String snapshot) throws IOException {
        withLive(guest, live -> {
            volume(guest).cut.free();
            live.prepare(snapshot);
            return null;
        });
    }

    @Override
    public void promote(String guest, LiveOrigin origin) throws IOException {
        withLive(guest, live -> {
            live.promote(origin);
            return null;
        });
    }

    @Override
    public void renewOrigin(String guest, LiveOrigin origin) throws IOException {
        withLive(guest, live -> {
            live.renewOrigin(origin);
            return null;
        });
    }

    @Override
    public boolean wasRestoredAfter(String guest, long epoch) throws IOException {
        return new Replacement(folder, Optional.empty(), guest).cameAfter(epoch);
    }

    @Override
    public Optional<LiveOrigin> origin(String guest) throws IOException {
        return live(guest).origin();
    }

    @Override
    public Divergence divergence(String guest, String snapshot) throws IOException {
        return withLive(guest, live -> live.divergence(snapshot));
    }

    @Override
    public Aside setAside(String guest, String name, Divergence divergence) throws IOException {
        return withLive(guest, live -> live.setAside(name, divergence));
    }

    @Override
    public List<Aside> asides(String guest) throws IOException {
        return new AsideShelf(volume(guest).layout).list();
    }

    @Override
    public void deleteAside(String guest, String name) throws IOException {
        new AsideShelf(volume(guest).layout).delete(name);
    }

    @Override
    public boolean dropLiveHeldBy(String guest, String snapshot) throws IOException {
        return withLive(guest, live -> live.dropHeldBy(snapshot));
    }

    @Override
    public boolean dropLiveMirrored(String guest, String snapshot, Set<String> mirrored) throws IOException {
        return withLive(guest, live -> live.dropMirrored(snapshot, mirrored));
    }

    @Override
    public boolean delete(String guest) throws IOException {
        return withLive(guest, _ -> {
            boolean found = Erasure.deleteFolder(volume(guest).layout.folder());
            volumes.remove(guest).forget();
            boolean staged = new Replacement(folder, Optional.empty(), guest).erase();
            return found || staged;
        });
    }

    private interface LiveWork<T> {
        T run(LivePlace live) throws IOException;
    }

    private <T> T withLive(String guest, LiveWork<T> work) throws IOException {
        Lock lock = volume(guest).liveLock;
        lock.lock();
        try {
            return Spill.within(folder, () -> work.run(live(guest)));
        } finally {
            lock.unlock();
        }
    }

    private LivePlace live(String guest) {
        return new LivePlace(volume(guest), steps);
    }

    private GuestVolume volume(String guest) {
        return volumes.computeIfAbsent(guest, name -> new GuestVolume(VolumeLayout.of(folder, name)));
    }
}
