package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clones that backups read. They lie beside the guests' datasets under names that no guest can have, so that nothing else lists
 * them, and are mounted beside the guests' folders.
 */
final class Readers {

    private static final Logger LOG = LoggerFactory.getLogger(Readers.class);
    private static final String PREFIX = "backup:";
    private static final Path DEVICES = Path.of("/dev/zvol");

    private final Zfs zfs;
    private final String root;
    private final Path folder;
    private final Set<String> inUse = ConcurrentHashMap.newKeySet();

    Readers(Zfs zfs, DatasetName root, Path mounts) {
        this.zfs = zfs;
        this.root = root.text();
        this.folder = mounts.resolveSibling(mounts.getFileName() + ".backup");
    }

    /** Holds, clones and mounts it with its children. Under the guest's lock. */
    MountedSnapshot open(GuestDatasets datasets, GuestState state, Snap snapshot) throws IOException {
        List<Snap> tree = state.tree(snapshot);
        for (Snap each : tree) {
            datasets.keys.load(state.partOf(each));
        }
        String name =
                PREFIX + datasets.guest + ":" + UUID.randomUUID().toString().substring(0, 8);
        Map<String, Path> devices = new TreeMap<>();
        for (Child child : snapshot.children()) {
            if (state.partOf(state.snapshot(child).orElseThrow()).isBlockDevice()) {
                devices.put(child.path(), DEVICES.resolve(root).resolve(name).resolve(child.path()));
            }
        }
        datasets.holds.beginSending(tree);
        inUse.add(name);
        MountedSnapshot mounted = new MountedSnapshot(this, datasets, name, tree, devices);
        datasets.beingRead.add(mounted);
        try {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.createDirectories(files(name));
            // Children inherit these.
            List<String> own = List.of("readonly=on", "com.sun:auto-snapshot=false", "mountpoint=" + files(name));
            cloneAs(datasets, state.partOf(snapshot), snapshot, root + "/" + name, own);
            for (Child child : snapshot.children()) {
                Snap of = state.snapshot(child).orElseThrow();
                cloneAs(datasets, state.partOf(of), of, root + "/" + name + "/" + child.path(), List.of());
            }
            return mounted;
        } catch (IOException failed) {
            throw mounted.closedAfter(failed);
        }
    }

    private void cloneAs(GuestDatasets datasets, Dataset from, Snap snapshot, String clone, List<String> own)
            throws IOException {
        List<String> properties = new ArrayList<>(own);
        if (!from.isBlockDevice()) {
            properties.add("canmount=noauto");
        } else if (datasets.can().deviceModes()) {
            // Without partitions, which the system would look into.
            properties.add("volmode=dev");
        }
        List<String> command = new ArrayList<>(List.of("zfs", "clone"));
        properties.forEach(property -> command.addAll(List.of("-o", property)));
        command.addAll(List.of(snapshot.fullName(), clone));
        zfs.run(command);
        if (!from.isBlockDevice()) {
            datasets.mounts.mountOnce(clone);
        }
    }

    /** Where that clone is mounted. */
    Path files(String name) {
        return folder.resolve(name).resolve("files");
    }

    /**
     * Unmounts it with its children, and kills the processes of this node that still read it. Its path goes first, in one step: a
     * reader must not take an empty mount point for a part of the volume.
     *
     * <p>A lazy unmount would not do: some ZFS stays busy after it, and hangs when the last file is closed.
     */
    void detach(String name) throws IOException {
        Path closing = folder.resolve(name + ".closing");
        if (Files.isDirectory(files(name).getParent())) {
            Files.move(files(name).getParent(), closing, StandardCopyOption.ATOMIC_MOVE);
        }
        if (!Files.isDirectory(closing)) {
            return;
        }
        Path mounted = closing.toRealPath().resolve(files(name).getFileName());
        ProcessHandle node = ProcessHandle.current();
        // Until a new child runs its own program it shares the node's open files. The node lets go of those by itself.
        node.descendants()
                .filter(process -> !process.info().command().equals(node.info().command()) && reads(process, mounted))
                .forEach(ProcessHandle::destroyForcibly);
        try {
            zfs.runOnceFree(List.of("umount", "-R", mounted.toString()));
        } catch (ZfsFailed failed) {
            if (failed.says("busy")) {
                throw failed;
            }
        }
        // Fails if it is mounted still.
        Files.deleteIfExists(mounted);
        Files.deleteIfExists(closing);
    }

    private static boolean reads(ProcessHandle process, Path mounted) {
        try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return open.anyMatch(descriptor -> isIn(descriptor, mounted));
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    private static boolean isIn(Path descriptor, Path mounted) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(mounted);
        } catch (IOException closed) {
            return false;
        }
    }

    /** Destroys a clone with its children, and with what other tools have taken of them. If that fails, {@link #sweep} tries again. */
    void destroy(String name) throws IOException {
        try {
            detach(name);
            List<String> all =
                    zfs.run(List.of("zfs", "list", "-H", "-r", "-t", "all", "-o", "name", root + "/" + name));
            for (String each : all.stream().sorted(Comparator.reverseOrder()).toList()) {
                zfs.runOnceFree(List.of("zfs", "destroy", each));
            }
        } catch (ZfsFailed failed) {
            if (!failed.says("does not exist")) {
                throw failed;
            }
        } finally {
            inUse.remove(name);
        }
    }

    /** Removes what nobody reads any more. What cannot go yet only takes room, and keeps no node from starting. */
    void sweep() throws IOException {
        for (String dataset :
                zfs.run(List.of("zfs", "list", "-H", "-r", "-d", "1", "-t", "filesystem", "-o", "name", root))) {
            String name = dataset.substring(Math.min(dataset.length(), root.length() + 1));
            if (name.startsWith(PREFIX) && inUse.add(name)) {
                try {
                    destroy(name);
                } catch (IOException busy) {
                    LOG.warn("cannot remove {}, which an earlier backup has left: {}", dataset, busy.getMessage());
                }
            }
        }
    }
}
