package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.VolumeName;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** The datasets of one guest, and the few things that are done to them; see the package description. */
final class GuestDatasets {

    static final String LIVE = "live";
    static final String REPLICA = "replica";
    static final String PREPARED = "prepared";
    static final String INCOMING = "incoming";
    static final String BRANCH = "branch-";
    static final String ASIDE = "aside-";

    /** Whoever changes which datasets there are, or reads live. */
    final ReentrantLock lock = new ReentrantLock();

    final ReentrantLock receiveLock = new ReentrantLock();

    final String guest;
    final Holds holds;
    final Keys keys;
    final Mounts mounts;
    final ReplicaProperties replicaProperties;
    /** What backups read now. */
    final Set<MountedSnapshot> beingRead = ConcurrentHashMap.newKeySet();
    private final Zfs zfs;
    private final ZfsCapabilities can;
    private final DatasetName container;
    private final Path folder;

    /** @param mountsFolder where live and asides of all guests are mounted */
    GuestDatasets(Zfs zfs, ZfsCapabilities can, DatasetName root, Path mountsFolder, String guest) {
        VolumeName.require("guest", guest);
        this.guest = guest;
        this.zfs = zfs;
        this.can = can;
        this.container = root.child(guest);
        this.folder = mountsFolder.resolve(guest);
        this.holds = new Holds(zfs);
        this.keys = new Keys(zfs, container.text());
        this.mounts = new Mounts(zfs, keys, container, folder);
        this.replicaProperties = new ReplicaProperties(zfs, can);
    }

    Zfs zfs() {
        return zfs;
    }

    ZfsCapabilities can() {
        return can;
    }

    String container() {
        return container.text();
    }

    String named(String part) {
        return container.child(part).text();
    }

    Path livePath() {
        return folder.resolve(LIVE);
    }

    Path asidePath(String name) {
        return folder.resolve("aside").resolve(name);
    }

    GuestState state() throws IOException {
        List<String> command =
                List.of("zfs", "get", "-Hp", "-r", "-o", "name,property,value,source", GuestState.wanted(can), container.text());
        return GuestState.parse(container.text(), zfs.tryRun(command, "does not exist").orElse(List.of()));
    }

    /** Children are read-only and mounted nowhere unless they say otherwise. */
    void createContainer() throws IOException {
        zfs.run(List.of(
                "zfs", "create", "-o", "mountpoint=none", "-o", "readonly=on", "-o", "canmount=off", container.text()));
    }

    /** From then on the snapshot counts. */
    void identify(String snapshot, Identity identity, List<Child> children) throws IOException {
        if (!children.isEmpty()) {
            set(snapshot, GuestState.CHILDREN, Child.encode(children));
        }
        set(snapshot, GuestState.SNAPSHOT, identity.encode());
    }

    void set(String dataset, String property, String value) throws IOException {
        zfs.run(List.of("zfs", "set", property + "=" + value, dataset));
    }

    /**
     * Some ZFS unmounts what has grown out of a dataset when that is renamed, and cannot if it has children inside: then
     * that is done here, for what is aside. A backup loses what it reads. Nothing else of a guest is mounted when its history moves.
     */
    void rename(GuestState state, String from, String to) throws IOException {
        // Nothing has grown out of a prepared clone.
        if (!from.equals(named(PREPARED))) {
            beingRead.forEach(MountedSnapshot::takeAway);
        }
        List<Dataset> inTheWay = state.partsBeginning(ASIDE).stream()
                .filter(aside -> aside.is("mounted", "yes") && !aside.name().equals(from))
                .filter(aside -> !state.children(aside).isEmpty())
                .toList();
        try {
            for (Dataset aside : inTheWay) {
                mounts.unmount(state, aside);
            }
            zfs.runOnceFree(List.of("zfs", "rename", from, to));
        } finally {
            for (Dataset aside : inTheWay) {
                mounts.remount(state, aside);
            }
        }
    }

    /** Never recursive: what something else depends on stays. */
    void destroy(String dataset) throws IOException {
        zfs.runOnceFree(List.of("zfs", "destroy", dataset));
    }

    void destroy(Snap snapshot) throws IOException {
        zfs.run(List.of("zfs", "destroy", snapshot.fullName()));
    }

    /** Takes the dataset back to that snapshot, in one step with the younger ones, which the caller knows. */
    void takeBack(Snap snapshot) throws IOException {
        zfs.run(List.of("zfs", "rollback", "-r", snapshot.fullName()));
    }

    /** A dataset and its children, each by itself: what something else depends on stays, with all that it lies in. */
    void destroyTree(GuestState state, Dataset dataset) throws IOException {
        for (Dataset each : state.tree(dataset).reversed()) {
            destroy(each.name());
        }
    }

    /** Makes a clone that is mounted nowhere, with its children. */
    void cloneAs(GuestState state, Snap snapshot, String part) throws IOException {
        cloneAs(state.partOf(snapshot), snapshot, named(part));
        for (Child child : snapshot.children()) {
            Snap of = state.snapshot(child).orElseThrow();
            cloneAs(state.partOf(of), of, named(part) + "/" + child.path());
        }
    }

    private void cloneAs(Dataset from, Snap snapshot, String name) throws IOException {
        zfs.run(from.isBlockDevice()
                ? List.of("zfs", "clone", snapshot.fullName(), name)
                : List.of("zfs", "clone", "-o", "canmount=noauto", "-o", "atime=off", snapshot.fullName(), name));
    }

    /**
     * Makes a replica that ends in the snapshot, from whichever dataset has it, and takes over the history up to there.
     * What lies beyond it stays where it was, as a clone; a replica in the way becomes a branch. Cut off anywhere, it
     * can be done again.
     *
     * <p>Names are given before histories move: some ZFS renames nothing that a mounted clone has grown out of.
     */
    void forkReplica(GuestState state, Snap snapshot) throws IOException {
        GuestState cleared = state;
        if (state.part(REPLICA).isPresent()) {
            rename(state, named(REPLICA), named(freeBranch(state)));
            cleared = state();
        }
        Snap found = cleared.find(snapshot.guid())
                .orElseThrow(() -> new IOException(snapshot.fullName() + " is gone"));
        cloneAs(cleared, found, REPLICA);
        takeOverHistory(REPLICA, found);
        replicaProperties.set(named(REPLICA));
    }

    /** Makes a clone of that snapshot, and the clones below it, the owners of the snapshots that they have grown out of. */
    void takeOverHistory(String part, Snap snapshot) throws IOException {
        takeOver(named(part));
        for (Child child : snapshot.children()) {
            takeOver(named(part) + "/" + child.path());
        }
    }

    /** The rest of it, where a power cut came between. */
    void finishTakingOver(GuestState state, Dataset dataset, Snap snapshot) throws IOException {
        List<String> from = state.tree(snapshot).stream().map(Snap::fullName).toList();
        for (Dataset each : state.tree(dataset)) {
            if (each.origin().filter(from::contains).isPresent()) {
                takeOver(each.name());
            }
        }
    }

    private void takeOver(String clone) throws IOException {
        zfs.run(List.of("zfs", "promote", clone));
    }

    /** Gives a dataset the replica's name. */
    void becomeReplica(GuestState state, String part) throws IOException {
        if (state.part(REPLICA).isPresent()) {
            rename(state, named(REPLICA), named(freeBranch(state)));
        }
        rename(state, named(part), named(REPLICA));
        replicaProperties.set(named(REPLICA));
    }

    /** Gets a child of the replica out of the way of one that comes whole: it becomes a branch. */
    void clearChild(GuestState state, String path) throws IOException {
        String name = named(REPLICA) + "/" + path;
        if (state.dataset(name).isPresent()) {
            rename(state, name, named(freeBranch(state)));
        }
    }

    private String freeBranch(GuestState state) {
        int number = 1;
        while (state.part(BRANCH + number).isPresent()) {
            number++;
        }
        return BRANCH + number;
    }

    /** A free name for an aside: the wanted one, or with a number behind it. */
    static String freeAside(GuestState state, String name) {
        String free = name;
        for (int number = 2; state.part(ASIDE + free).isPresent(); number++) {
            free = name + "-" + number;
        }
        return free;
    }
}
