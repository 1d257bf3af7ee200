package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.util.List;

/**
 * Destroys all datasets of a removed guest. They first get a name that no guest can have, so that no start of the node
 * meets half of them. Somebody else's hold, or clone elsewhere in the pool, makes it fail.
 */
final class ZfsDeletion {

    private final GuestDatasets datasets;
    private final Zfs zfs;
    private final String doomed;

    ZfsDeletion(GuestDatasets datasets, DatasetName root) {
        this.datasets = datasets;
        this.zfs = datasets.zfs();
        this.doomed = root.text() + "/deleting:" + datasets.guest;
    }

    /** Says whether anything was there. */
    boolean run(Readers readers) throws IOException {
        boolean wasBegun = destroy();
        for (MountedSnapshot backup : List.copyOf(datasets.beingRead)) {
            backup.takeAway();
            backup.close();
        }
        readers.sweep();
        GuestState state = datasets.state();
        if (!state.exists()) {
            return wasBegun;
        }
        for (GuestState.Snap snapshot : state.snapshots()) {
            release(state, snapshot);
        }
        for (GuestState.Dataset part : state.partsBeginning("")) {
            datasets.mounts.unmount(state, part);
        }
        zfs.runOnceFree(List.of("zfs", "rename", datasets.container(), doomed));
        return destroy();
    }

    private void release(GuestState state, GuestState.Snap snapshot) throws IOException {
        if (snapshot.holds() == 0) {
            return;
        }
        if (datasets.holds.isSending(snapshot)) {
            throw new IOException(snapshot.fullName() + " is still being sent");
        }
        datasets.holds.releaseSending(snapshot);
        for (String node : ZfsRetention.common(state).keySet()) {
            datasets.holds.release(Holds.commonWith(node), snapshot.fullName());
        }
    }

    private boolean destroy() throws IOException {
        return zfs.runOnceFree(List.of("zfs", "destroy", "-r", doomed), "does not exist");
    }
}
