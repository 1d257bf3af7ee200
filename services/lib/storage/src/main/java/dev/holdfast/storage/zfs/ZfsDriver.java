package dev.holdfast.storage.zfs;

import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.promotion.Erasure;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.Resumable;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeName;
import dev.holdfast.storage.zfs.GuestState.Base;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Volumes as datasets of a ZFS pool. See the package description for how they are kept. */
public final class ZfsDriver implements VolumeDriver {

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);
    private static final String SURPLUS = "surplus";

    /**
     * @param dataset under which guests' datasets are made; made if needed, its pool must be there
     * @param mounts folder under which they are mounted
     * @param node name of this node: it tells snapshots that were taken here from those that were received
     */
    public record Config(String dataset, Path mounts, String node) {

        public Config {
            new DatasetName(dataset);
            VolumeName.require("node", node);
            if (!mounts.isAbsolute() || mounts.toString().chars().anyMatch(Character::isWhitespace)) {
                throw new IllegalArgumentException("mounts " + mounts + ": must be absolute and without white space");
            }
        }
    }

    private final Config config;
    private final DatasetName root;
    private final Zfs zfs;
    private final ZfsCapabilities can;
    private final Steps steps;
    private final boolean onlyReads;
    private final Readers readers;
    private final Map<String, GuestDatasets> guests = new ConcurrentHashMap<>();

    private ZfsDriver(Config config, Zfs zfs, Steps steps, boolean onlyReads) throws IOException {
        this.config = config;
        this.onlyReads = onlyReads;
        this.root = new DatasetName(config.dataset());
        this.zfs = zfs;
        this.steps = steps;
        this.can = ZfsCapabilities.detect(zfs);
        this.readers = new Readers(zfs, root, config.mounts());
    }

    /**
     * Opens the datasets, finishes what an earlier process left in the middle, and mounts every live volume. At most
     * one driver per dataset.
     *
     * @throws IOException if the commands are missing, the pool is not there, or a volume cannot be mounted
     */
    public static ZfsDriver open(Config config) throws IOException {
        return open(config, new ZfsCommand(COMMAND_LIMIT), Steps.NONE);
    }

    public static ZfsDriver open(Config config, Zfs zfs, Steps steps) throws IOException {
        ZfsDriver driver = new ZfsDriver(config, zfs, steps, false);
        driver.createWithParents(driver.root);
        driver.readers.sweep();
        if (Files.exists(driver.mirrors())) {
            new MirrorDataset(zfs, driver.root, driver.mirrors()).mountIfThere();
        }
        for (String guest : driver.guests()) {
            Tidying.atOpen(driver.datasets(guest));
        }
        return driver;
    }

    /** A driver that may only be asked what is there. It tidies and mounts nothing, so it may run beside the node's own. */
    public static ZfsDriver forReading(Config config) throws IOException {
        return new ZfsDriver(config, new ZfsCommand(COMMAND_LIMIT), Steps.NONE, true);
    }

    /** Not by 'create -p': that mounts the parents, and fails if another node makes one of them at the same moment. */
    private void createWithParents(DatasetName dataset) throws IOException {
        try {
            createUnlessThere(dataset);
        } catch (ZfsFailed failed) {
            Optional<DatasetName> belowPool = dataset.parent().filter(parent -> parent.parent().isPresent());
            if (belowPool.isEmpty() || !failed.says("parent does not exist")) {
                throw failed;
            }
            createWithParents(belowPool.get());
            createUnlessThere(dataset);
        }
    }

    private void createUnlessThere(DatasetName dataset) throws IOException {
        zfs.tryRun(List.of("zfs", "create", "-o", "mountpoint=none", dataset.text()), "already exists");
    }

    @Override
    public void create(String guest) throws IOException {
        withLive(guest, live -> {
            live.create();
            return null;
        });
    }

    @Override
    public List<String> guests() throws IOException {
        return zfs.run(List.of("zfs", "list", "-H", "-r", "-d", "1", "-t", "filesystem", "-o", "name", root.text()))
                .stream()
                .filter(name -> name.length() > root.text().length())
                .map(name -> name.substring(root.text().length() + 1))
                .filter(VolumeName::isValid)
                .sorted()
                .toList();
    }

    @Override
    public boolean hasLive(String guest) throws IOException {
        return datasets(guest).state().part(GuestDatasets.LIVE).isPresent();
    }

    /** Without the mount a guest would write into the folder below it, where nobody ever looks again. */
    @Override
    public Optional<String> whyUnusable(String guest) throws IOException {
        GuestDatasets datasets = datasets(guest);
        GuestState state = datasets.state();
        Optional<Dataset> live = state.part(GuestDatasets.LIVE);
        if (live.isEmpty()) {
            return Optional.empty();
        }
        if (!live.get().is("mounted", "yes") || !live.get().is("readonly", "off")
                || !live.get().is("mountpoint", livePath(guest).toString())) {
            return Optional.of(live.get().name() + " is not mounted for writing at " + livePath(guest));
        }
        return state.children(live.get()).stream()
                .flatMap(child -> datasets.mounts.whyUnusable(child).stream())
                .findFirst();
    }

    @Override
    public boolean isUntouched(String guest) throws IOException {
        GuestState state = datasets(guest).state();
        return state.part(GuestDatasets.LIVE).isEmpty()
                && state.snapshots().isEmpty()
                && state.partsBeginning(GuestDatasets.ASIDE).isEmpty();
    }

    @Override
    public Path livePath(String guest) {
        return datasets(guest).livePath();
    }

    /** As zfs-snapshot(8) says, with all child datasets. */
    @Override
    public boolean isAtomic() {
        return true;
    }

    @Override
    public SnapshotOutcome snapshot(SnapshotRequest request) {
        GuestDatasets datasets = datasets(request.guest());
        datasets.lock.lock();
        try {
            return new ZfsSnapshot(datasets, request, steps).take();
        } finally {
            datasets.lock.unlock();
        }
    }

    @Override
    public List<StoredSnapshot> snapshots(String guest) throws IOException {
        return complete(guest, identity -> identity.owner().equals(config.node()));
    }

    @Override
    public List<StoredSnapshot> replicas(String guest) throws IOException {
        return complete(guest, identity -> !identity.owner().equals(config.node()));
    }

    private List<StoredSnapshot> complete(String guest, Predicate<Identity> wanted) throws IOException {
        return datasets(guest).state().complete().stream()
                .filter(snapshot -> wanted.test(snapshot.identity().orElseThrow()))
                .map(Snap::stored)
                .toList();
    }

    @Override
    public Optional<StoredSnapshot> newest(String guest) throws IOException {
        return datasets(guest).state().complete().reversed().stream().findFirst().map(Snap::stored);
    }

    @Override
    public Optional<StoredSnapshot> find(String guest, String snapshot) throws IOException {
        return datasets(guest).state().find(snapshot).map(Snap::stored);
    }

    @Override
    public Optional<StoredSnapshot> newestCommon(String guest, Collection<String> theirs) throws IOException {
        return datasets(guest).state().complete().reversed().stream()
                .filter(ours -> theirs.contains(ours.guid()))
                .findFirst()
                .map(Snap::stored);
    }

    /** Earlier ones of the same dataset: ZFS sends no increment between others that could be received everywhere. */
    @Override
    public List<String> bases(String guest, String snapshot) throws IOException {
        GuestState state = datasets(guest).state();
        return state.find(snapshot).map(state::bases).orElse(List.of()).stream().map(Base::guid).toList();
    }

    @Override
    public Increment increment(String guest, Optional<String> base, String snapshot) throws IOException {
        GuestDatasets datasets = datasets(guest);
        GuestState state = datasets.state();
        Snap wanted = state.find(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot));
        Optional<Base> from = Optional.empty();
        if (base.isPresent()) {
            from = state.bases(wanted).stream().filter(known -> known.guid().equals(base.get())).findFirst();
            if (from.isEmpty()) {
                throw new IOException("no snapshot or bookmark of " + base.get() + " is here that an increment to "
                        + wanted.fullName() + " could build on");
            }
        }
        if (can.bookmarks() && wanted.children().isEmpty()) {
            new Bookmarks(datasets).keep(state, wanted);
        }
        return ZfsIncrement.whole(datasets, state, wanted, from);
    }

    @Override
    public ReadableSnapshot read(String guest, String snapshot) throws IOException {
        readers.sweep();
        MountedSnapshot mounted = withDatasets(guest, datasets -> {
            GuestState state = datasets.state();
            return readers.open(datasets, state, state.find(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot)));
        });
        return mounted.withDevices();
    }

    @Override
    public Optional<Resumable> resumable(String guest) throws IOException {
        return can.resumeTokens() ? Tidying.resumable(datasets(guest).state()) : Optional.empty();
    }

    @Override
    public Optional<Increment> resume(String guest, Resumable rest) throws IOException {
        GuestDatasets datasets = datasets(guest);
        Optional<Snap> snapshot = datasets.state().find(rest.snapshot());
        return can.resumeTokens() && snapshot.isPresent() && isSendable(rest.token())
                ? Optional.of(ZfsIncrement.rest(datasets, snapshot.get(), rest.token()))
                : Optional.empty();
    }

    /** A token outlives what it stands for: the base may be gone, or the dataset that both were in. */
    private boolean isSendable(String token) throws IOException {
        try {
            zfs.run(List.of("zfs", "send", "-n", "-t", token));
            return true;
        } catch (ZfsFailed failed) {
            if (failed.exitCode().isEmpty()) {
                throw failed;
            }
            return false;
        }
    }

    @Override
    public ReceiveOutcome receive(String guest, InputStream stream, long greatestEpoch) {
        GuestDatasets datasets = datasets(guest);
        if (!datasets.receiveLock.tryLock()) {
            return new ReceiveOutcome.Failed(
                    ReceiveOutcome.Reason.BUSY, "another receive of guest '" + guest + "' is under way");
        }
        try {
            return new ZfsReceive(datasets, stream, steps).receive(greatestEpoch);
        } finally {
            datasets.receiveLock.unlock();
        }
    }

    @Override
    public void noteCommon(String guest, String node, String snapshot) throws IOException {
        withDatasets(guest, datasets -> {
            new ZfsRetention(datasets).noteCommon(node, snapshot);
            return null;
        });
    }

    @Override
    public void prepare(String guest, String snapshot) throws IOException {
        withLive(guest, live -> {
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
        return new Replacement(config.mounts(), Optional.of(config.dataset()), guest).cameAfter(epoch);
    }

    @Override
    public Optional<LiveOrigin> origin(String guest) throws IOException {
        return withLive(guest, onlyReads ? LiveDataset::storedOrigin : LiveDataset::origin);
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
        return new Asides(datasets(guest)).list();
    }

    @Override
    public void deleteAside(String guest, String name) throws IOException {
        withDatasets(guest, datasets -> {
            new Asides(datasets).delete(name);
            return null;
        });
    }

    @Override
    public boolean dropLiveHeldBy(String guest, String snapshot) throws IOException {
        return withLive(guest, live -> live.dropHeldBy(snapshot));
    }

    /** Under one lock: a receive between the steps would take live's snapshots away, and then write while it is renamed. */
    @Override
    public Optional<Aside> supersede(String guest, String name, String snapshot) throws IOException {
        return withDatasets(guest, _ -> VolumeDriver.super.supersede(guest, name, snapshot));
    }

    @Override
    public void discardLive(String guest) throws IOException {
        deleteAside(guest, SURPLUS);
        if (hasLive(guest)) {
            setAside(guest, SURPLUS, new Divergence(Optional.empty(), 0, false));
            deleteAside(guest, SURPLUS);
        }
    }

    @Override
    public Path mirrors() {
        return config.mounts().resolve(MirrorStore.FOLDER);
    }

    @Override
    public synchronized void prepareMirrors() throws IOException {
        new MirrorDataset(zfs, root, mirrors()).create();
    }

    @Override
    public List<String> retain(String guest, int keep, Set<String> alsoKeep) throws IOException {
        return withDatasets(guest, datasets -> new ZfsRetention(datasets).retain(keep, alsoKeep));
    }

    @Override
    public boolean delete(String guest) throws IOException {
        return withDatasets(guest, datasets -> {
            boolean found = new ZfsDeletion(datasets, root).run(readers);
            Erasure.deleteFolder(datasets.livePath().getParent());
            boolean staged = new Replacement(config.mounts(), Optional.of(config.dataset()), guest).erase();
            return found || staged;
        });
    }

    private interface Work<P, T> {
        T run(P part) throws IOException;
    }

    private <T> T withLive(String guest, Work<LiveDataset, T> work) throws IOException {
        return withDatasets(guest, datasets -> work.run(new LiveDataset(datasets, steps)));
    }

    private <T> T withDatasets(String guest, Work<GuestDatasets, T> work) throws IOException {
        GuestDatasets datasets = datasets(guest);
        datasets.lock.lock();
        try {
            return work.run(datasets);
        } finally {
            datasets.lock.unlock();
        }
    }

    private GuestDatasets datasets(String guest) {
        return guests.computeIfAbsent(guest, name -> new GuestDatasets(zfs, can, root, config.mounts(), name));
    }
}
