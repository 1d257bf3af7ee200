package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Mark;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots that another tool takes of a replica by a schedule. They stand in the way of the next increment, and kept as a branch
 * there would be one more after each: so they go, if nothing is lost by it. Those that a person may have taken stay.
 */
final class ForeignSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignSnapshots.class);

    /**
     * As zfs-auto-snapshot, sanoid, zrepl, zsys and TrueNAS name them unless told otherwise. Those of syncoid are not among them:
     * somebody's next backup builds on the last one.
     */
    private static final Pattern SCHEDULED =
            Pattern.compile("(zfs-auto-snap_|autosnap_|zrepl_|autozsys_|auto-\\d{4}-\\d{2}-\\d{2}_).+");

    private final GuestDatasets datasets;
    private final GuestState state;

    ForeignSnapshots(GuestDatasets datasets, GuestState state) {
        this.datasets = datasets;
        this.state = state;
    }

    /**
     * Takes datasets back to these snapshots of theirs, if all younger ones were taken by a schedule and are neither
     * held nor cloned, and nothing was written since.
     *
     * @return whether each of them is the youngest now; if not, everything that was written is still there
     */
    boolean destroyAfter(List<Snap> bases) throws IOException {
        List<Snap> covered = bases.stream().filter(base -> !after(base).isEmpty()).toList();
        Set<String> origins = state.origins();
        boolean needed = covered.stream()
                .flatMap(base -> after(base).stream())
                .anyMatch(snapshot -> !isNobodys(snapshot.name())
                        || snapshot.holds() > 0
                        || origins.contains(snapshot.fullName()));
        if (needed) {
            return false;
        }
        for (Snap base : covered) {
            if (!new Comparison(datasets).isUntouched(state, base)) {
                return false;
            }
        }
        for (Snap base : covered) {
            if (!takeBack(base)) {
                return false;
            }
        }
        return true;
    }

    private List<Snap> after(Snap base) {
        List<Snap> all = state.snapshotsOf(state.partOf(base));
        return all.subList(all.indexOf(base) + 1, all.size());
    }

    /** Whether no person has taken it; also one that was only made to compare. */
    static boolean isNobodys(String snapshot) {
        return SCHEDULED.matcher(snapshot).matches() || snapshot.equals(Comparison.CHECK);
    }

    private boolean takeBack(Snap base) throws IOException {
        try {
            datasets.takeBack(base);
        } catch (ZfsFailed failed) {
            // Cloned to somewhere else in the pool, or held since.
            LOG.info("{} is kept as a branch: {}", base.dataset(), failed.getMessage());
            return false;
        }
        LOG.warn("destroyed another tool's snapshots of {} taken after {}; they held no changes: {}",
                base.dataset(), base.name(), String.join(", ", namesAfter(base)));
        return true;
    }

    /** A rollback destroys bookmarks as well. */
    private List<String> namesAfter(Snap base) {
        Stream<String> marks = state.marks().stream()
                .filter(mark -> mark.dataset().equals(base.dataset()) && mark.createdTxg() > base.createdTxg())
                .map(Mark::fullName);
        return Stream.concat(after(base).stream().map(Snap::fullName), marks).toList();
    }
}
