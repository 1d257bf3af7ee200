package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where the datasets of one guest are mounted, and whether the guest could use them there. */
final class Mounts {

    private final Zfs zfs;
    private final Keys keys;
    private final DatasetName container;
    private final Path folder;

    /**
     * @param container the guest's own dataset
     * @param folder where live and asides are mounted
     */
    Mounts(Zfs zfs, Keys keys, DatasetName container, Path folder) {
        this.zfs = zfs;
        this.keys = keys;
        this.container = container;
        this.folder = folder;
    }

    private void set(Dataset dataset, String property, String value) throws IOException {
        zfs.run(List.of("zfs", "set", property + "=" + value, dataset.name()));
    }

    /** Mounts again what was mounted then, with its children. */
    void remount(GuestState before, Dataset dataset) throws IOException {
        for (Dataset each : before.tree(dataset)) {
            if (each.is("mounted", "yes")) {
                mountLoaded(each);
            }
        }
    }

    /**
     * Makes nobody mount a child but us: otherwise ZFS does it by itself whenever something is changed above it, before
     * what it lies in is mounted. One that is mounted stays so.
     */
    void claimChildren(GuestState state, Dataset dataset) throws IOException {
        for (Dataset child : state.children(dataset)) {
            if (child.is("canmount", "on")) {
                set(child, "canmount", "noauto");
            }
        }
    }

    /** With its children, which are in its way. */
    void unmount(GuestState state, Dataset dataset) throws IOException {
        claimChildren(state, dataset);
        for (Dataset each : state.tree(dataset).reversed()) {
            if (each.is("mounted", "yes")) {
                zfs.run(List.of("zfs", "unmount", each.name()));
            }
        }
    }

    /** Mounts it there with that access and its children inside, whatever an earlier attempt had come to. */
    void mount(GuestState state, Dataset dataset, Path path, boolean readonly) throws IOException {
        String access = readonly ? "on" : "off";
        boolean inPlace = dataset.is("mountpoint", path.toString()) && dataset.is("readonly", access)
                && dataset.is("mounted", "yes");
        if (!inPlace) {
            unmount(state, dataset);
            mountAnew(dataset, path, access);
        }
        for (Dataset child : state.children(dataset)) {
            if (!child.isBlockDevice() && !(inPlace && child.is("mounted", "yes"))) {
                mountLoaded(child);
            }
        }
    }

    private void mountAnew(Dataset dataset, Path path, String access) throws IOException {
        if (!dataset.is("readonly", access)) {
            set(dataset, "readonly", access);
        }
        if (!dataset.is("mountpoint", path.toString())) {
            set(dataset, "mountpoint", path.toString());
        }
        Files.createDirectories(path);
        mountLoaded(dataset);
    }

    private void mountLoaded(Dataset dataset) throws IOException {
        keys.load(dataset);
        mountOnce(dataset.name());
    }

    /** Nothing if it is mounted. */
    void mountOnce(String dataset) throws IOException {
        zfs.runOnceFree(List.of("zfs", "mount", dataset), "already mounted");
    }

    /** Makes live what a guest may run on. */
    void ready(GuestState state, Dataset live) throws IOException {
        mount(state, live, livePath(), false);
    }

    private Path livePath() {
        return folder.resolve(GuestDatasets.LIVE);
    }

    /** Where a child of live has to be mounted. */
    private Path livePath(Dataset child) {
        return livePath().resolve(child.name().substring(container.child(GuestDatasets.LIVE).text().length() + 1));
    }

    /** Why a guest could not use this child of live as it is; empty if it can. */
    Optional<String> whyUnusable(Dataset child) {
        if (child.isBlockDevice() ? child.is("readonly", "off") : isInPlace(child)) {
            return Optional.empty();
        }
        return Optional.of(child.name() + (child.isBlockDevice()
                ? " is read-only"
                : " is not mounted for writing at " + livePath(child)));
    }

    private boolean isInPlace(Dataset child) {
        return child.is("mounted", "yes") && child.is("readonly", "off")
                && child.is("mountpoint", livePath(child).toString());
    }

    /**
     * Brings to ZFS what was written through a memory map and never synced: it is in the guest's files, but no snapshot
     * would see it.
     */
    void syncLive(GuestState state, Dataset live) throws IOException {
        for (Dataset each : state.tree(live)) {
            if (each.is("mounted", "yes")) {
                zfs.run(List.of("sync", "-f", each.property("mountpoint").orElseThrow()));
            }
        }
    }
}
