package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Snap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where a replica ends: an increment is received only on the youngest snapshot. */
final class ReplicaEnd {

    private final GuestDatasets datasets;

    ReplicaEnd(GuestDatasets datasets) {
        this.datasets = datasets;
    }

    /**
     * Sees to it that there is a replica, that it ends in the base, and that no child is in the way of one sent whole.
     *
     * @return which child has no base here, if one has none
     */
    Optional<String> becomes(GuestState state, Snap base, List<StreamHead.Part> children) throws IOException {
        datasets.lock.lock();
        try {
            // The state was read before the lock was taken: live may have been set aside since.
            GuestState ending = isIn(state, base, children) ? state : datasets.state();
            if (!isIn(ending, base, children)) {
                if (!destroyForeignSnapshots(ending, base, children)) {
                    datasets.forkReplica(ending, base);
                }
                ending = datasets.state();
            }
            for (StreamHead.Part part : children.reversed()) {
                if (!isIn(ending, part)) {
                    return Optional.of("snapshot " + part.base().orElseThrow() + " of the child " + part.child().path()
                            + " is not part of snapshot " + base.guid() + " here");
                }
                if (part.base().isEmpty()) {
                    datasets.clearChild(ending, part.child().path());
                    ending = datasets.state();
                }
            }
            return Optional.empty();
        } finally {
            datasets.lock.unlock();
        }
    }

    private boolean isIn(GuestState state, Snap base, List<StreamHead.Part> children) {
        return isIn(state, GuestDatasets.REPLICA, base.guid()) && children.stream().allMatch(part -> isIn(state, part));
    }

    private boolean isIn(GuestState state, StreamHead.Part part) {
        return part.base().isEmpty() || isIn(state, name(part), part.base().get());
    }

    private static boolean isIn(GuestState state, String part, String guid) {
        return state.part(part).flatMap(state::head).filter(head -> head.guid().equals(guid)).isPresent();
    }

    private static String name(StreamHead.Part part) {
        return GuestDatasets.REPLICA + "/" + part.child().path();
    }

    /** @return whether that was all that stood in the way */
    private boolean destroyForeignSnapshots(GuestState state, Snap base, List<StreamHead.Part> children)
            throws IOException {
        List<Optional<Snap>> bases = new ArrayList<>();
        bases.add(snapshot(state, GuestDatasets.REPLICA, base.guid()));
        children.stream()
                .filter(part -> part.base().isPresent())
                .forEach(part -> bases.add(snapshot(state, name(part), part.base().get())));
        return bases.stream().allMatch(Optional::isPresent)
                && new ForeignSnapshots(datasets, state).destroyAfter(bases.stream().flatMap(Optional::stream).toList());
    }

    private Optional<Snap> snapshot(GuestState state, String part, String guid) {
        return state.byGuid(guid).filter(found -> found.dataset().equals(datasets.named(part)));
    }
}
