package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Resumable;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finishes or removes what a process that ended in the middle has left. */
final class Tidying {

    private Tidying() {}

    /** Before anything else is done with a guest's datasets. */
    static void atOpen(GuestDatasets datasets) throws IOException {
        GuestState state = afterReceive(datasets, datasets.state());
        for (Snap snapshot : state.snapshots()) {
            if (snapshot.holds() > 0) {
                datasets.holds.releaseSending(snapshot);
            }
        }
        // Those of earlier releases have none.
        state.part(GuestDatasets.REPLICA).ifPresent(replica -> datasets.replicaProperties.set(replica.name()));
        Optional<Dataset> live = state.part(GuestDatasets.LIVE);
        if (live.isPresent()) {
            dropUnfinished(datasets, state, live.get());
            new LiveDataset(datasets, Steps.NONE).finish(state);
        }
        for (Dataset aside : state.partsBeginning(GuestDatasets.ASIDE)) {
            dropUnfinished(datasets, state, aside);
            new Asides(datasets).show(state, aside);
        }
    }

    /** Snapshots whose pause was not seen to its end, or that were only made to compare. */
    private static void dropUnfinished(GuestDatasets datasets, GuestState state, Dataset dataset) throws IOException {
        for (Dataset each : state.tree(dataset)) {
            for (Snap snapshot : state.snapshotsOf(each)) {
                if (state.isUnfinished(snapshot)) {
                    datasets.destroy(snapshot);
                }
            }
        }
    }

    /** What a receive left: a snapshot that arrived without its identity, or a full copy that is done, or half of one. */
    static GuestState afterReceive(GuestDatasets datasets, GuestState state) throws IOException {
        boolean changed = identify(datasets, state) || dropParts(datasets, state);
        GuestState identified = changed ? datasets.state() : state;
        Optional<Dataset> incoming = identified.part(GuestDatasets.INCOMING);
        if (incoming.isEmpty() || incoming.get().property(GuestState.TOKEN).isPresent()) {
            return identified;
        }
        if (identified.completeHead(incoming.get()).isPresent()) {
            datasets.becomeReplica(identified, GuestDatasets.INCOMING);
        } else {
            for (Dataset each : identified.tree(incoming.get())) {
                for (Snap unknown : identified.snapshotsOf(each)) {
                    datasets.destroy(unknown);
                }
            }
            datasets.destroyTree(identified, incoming.get());
        }
        return datasets.state();
    }

    private static boolean identify(GuestDatasets datasets, GuestState state) throws IOException {
        Optional<ReceiveIntent> intent = ReceiveIntent.of(state);
        Optional<Snap> arrived = intent.flatMap(expected -> state.byGuid(expected.guid()));
        boolean whole = intent.isPresent() && intent.get().isWhole(intent.get().arrived(state));
        if (!whole || arrived.get().identity().isPresent()) {
            return false;
        }
        datasets.identify(arrived.get().fullName(), intent.get().identity(), intent.get().children());
        return true;
    }

    /**
     * Of a volume with children some may have arrived before the cut; the replica has to end in the base again.
     *
     * @return whether anything was done
     */
    private static boolean dropParts(GuestDatasets datasets, GuestState state) throws IOException {
        Optional<ReceiveIntent> intent = ReceiveIntent.of(state);
        List<Snap> arrived = intent.map(expected -> expected.arrived(state)).orElse(List.of());
        if (arrived.isEmpty() || intent.get().isWhole(arrived)) {
            return false;
        }
        boolean any = false;
        for (Snap part : arrived.reversed()) {
            if (!state.isUnfinished(part)) {
                continue;
            }
            drop(datasets, state, part);
            any = true;
        }
        return any;
    }

    private static void drop(GuestDatasets datasets, GuestState state, Snap part) throws IOException {
        List<Snap> all = state.snapshotsOf(state.partOf(part));
        boolean isYoungest = all.getLast().equals(part);
        if (isYoungest && all.size() > 1) {
            // In one step: what is left of a snapshot that is destroyed alone counts as a change by somebody.
            datasets.takeBack(all.get(all.size() - 2));
            return;
        }
        datasets.destroy(part);
        if (isYoungest && state.isOfChild(part)) {
            // It came whole, for the first time.
            datasets.destroy(part.dataset());
        }
    }

    /** The dataset a cut receive can be resumed in. */
    static Optional<Dataset> partial(GuestState state) {
        return Stream.of(GuestDatasets.INCOMING, GuestDatasets.REPLICA)
                .flatMap(part -> state.part(part).stream())
                .filter(dataset -> dataset.property(GuestState.TOKEN).isPresent())
                .findFirst();
    }

    /**
     * Gives up what a cut receive has left to be resumed, or of a volume with children, in favour of another one.
     *
     * @return what is there then
     */
    static GuestState abortPartial(GuestDatasets datasets, GuestState state) throws IOException {
        Optional<Dataset> partial = partial(state);
        if (partial.isPresent()) {
            datasets.zfs().run(List.of("zfs", "receive", "-A", partial.get().name()));
        }
        boolean dropped = dropParts(datasets, state);
        return partial.isPresent() || dropped ? datasets.state() : state;
    }

    static Optional<Resumable> resumable(GuestState state) {
        Optional<ReceiveIntent> intent = ReceiveIntent.of(state);
        return partial(state)
                .flatMap(dataset -> dataset.property(GuestState.TOKEN))
                .filter(token -> intent.isPresent() && token.length() <= Resumable.MAX_TOKEN)
                .map(token -> new Resumable(intent.get().guid(), token));
    }
}
