package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.VolumeName;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What was set aside of one guest: datasets, mounted read-only where people can look inside. */
final class Asides {

    /** The snapshot in which an aside ends. */
    private static final String DIVERGENCE = "divergence";

    private final GuestDatasets datasets;

    Asides(GuestDatasets datasets) {
        this.datasets = datasets;
    }

    /** @param name a free one */
    Aside add(GuestState state, Dataset dataset, String name, Divergence divergence) throws IOException {
        VolumeName.require("aside name", name);
        Aside aside = new Aside(name, referenced(state, dataset), divergence.since(), divergence.bytes());
        datasets.mounts.unmount(state, dataset);
        // Before the rename: an aside that nobody can explain must not exist.
        datasets.set(dataset.name(), GuestState.ASIDE, encode(aside));
        if (!dataset.is("readonly", "on")) {
            datasets.set(dataset.name(), "readonly", "on");
        }
        // Its last snapshot is its own then: some ZFS renames nothing that a mounted clone has grown out of.
        if (state.snapshotsOf(dataset).stream().noneMatch(snapshot -> snapshot.name().equals(DIVERGENCE))) {
            datasets.zfs().run(List.of("zfs", "snapshot", "-r", dataset.name() + "@" + DIVERGENCE));
        }
        datasets.rename(state, dataset.name(), datasets.named(GuestDatasets.ASIDE + name));
        return aside;
    }

    /** A replica that somebody has written to, and shows it. */
    Aside addChanged(GuestState state, Dataset replica, long epoch, Optional<Duration> since) throws IOException {
        String name = GuestDatasets.freeAside(state, epoch + "-changed");
        Aside aside = add(state, replica, name, new Divergence(since, replica.bytes("usedbydataset"), false));
        datasets.replicaProperties.showDevices(datasets.named(GuestDatasets.ASIDE + name));
        show(name);
        return aside;
    }

    void show(String name) throws IOException {
        GuestState state = datasets.state();
        show(state, state.part(GuestDatasets.ASIDE + name).orElseThrow());
    }

    /** Mounts it where people find it. */
    void show(GuestState state, Dataset aside) throws IOException {
        datasets.mounts.mount(state, aside, datasets.asidePath(nameOf(aside)), true);
    }

    private static long referenced(GuestState state, Dataset dataset) {
        return state.tree(dataset).stream().mapToLong(each -> each.bytes("referenced")).sum();
    }

    List<Aside> list() throws IOException {
        List<Aside> asides = new ArrayList<>();
        GuestState state = datasets.state();
        for (Dataset dataset : state.partsBeginning(GuestDatasets.ASIDE)) {
            asides.add(read(dataset, referenced(state, dataset)));
        }
        return asides;
    }

    /** Only this one goes: snapshots that it still holds for everybody move to a replica first. */
    void delete(String name) throws IOException {
        VolumeName.require("aside name", name);
        GuestState state = datasets.state();
        Optional<Dataset> aside = state.part(GuestDatasets.ASIDE + name);
        if (aside.isEmpty()) {
            return;
        }
        Optional<Snap> head = state.completeHead(aside.get());
        if (head.isPresent()) {
            datasets.forkReplica(state, head.get());
        }
        datasets.mounts.unmount(state, aside.get());
        for (Dataset each : state.tree(aside.get())) {
            for (Snap snapshot : state.snapshotsOf(each)) {
                if (snapshot.name().equals(DIVERGENCE)) {
                    datasets.destroy(snapshot);
                }
            }
        }
        datasets.destroyTree(state, aside.get());
    }

    private String nameOf(Dataset dataset) {
        return dataset.name().substring(datasets.named(GuestDatasets.ASIDE).length());
    }

    private static String encode(Aside aside) {
        return aside.divergentBytes() + " "
                + aside.since().map(since -> Long.toString(since.toNanos())).orElse("-");
    }

    private Aside read(Dataset dataset, long bytes) {
        try {
            String[] about = dataset.property(GuestState.ASIDE).orElse("").split(" ");
            Optional<Duration> since = about[1].equals("-")
                    ? Optional.empty()
                    : Optional.of(Duration.ofNanos(Long.parseLong(about[1])));
            return new Aside(nameOf(dataset), bytes, since, Long.parseLong(about[0]));
        } catch (RuntimeException unexplained) {
            return new Aside(nameOf(dataset), bytes, Optional.empty(), bytes);
        }
    }
}
