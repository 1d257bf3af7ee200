package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.VolumeName;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Which snapshots a guest's nodes have in common, and which of the others may go. */
final class ZfsRetention {

    private final GuestDatasets datasets;

    ZfsRetention(GuestDatasets datasets) {
        this.datasets = datasets;
    }

    /** Holds the new one before it lets the old one go: there is always a base that nobody can destroy. */
    void noteCommon(String node, String guid) throws IOException {
        VolumeName.require("node", node);
        GuestState state = datasets.state();
        Map<String, String> common = common(state);
        String before = common.put(node, guid);
        if (guid.equals(before)) {
            return;
        }
        Optional<Snap> now = state.find(guid);
        if (now.isPresent()) {
            for (Snap each : state.tree(now.get())) {
                datasets.holds.hold(Holds.commonWith(node), each.fullName());
            }
        }
        datasets.set(datasets.container(), GuestState.COMMON, encode(common));
        Optional<Snap> old = Optional.ofNullable(before).flatMap(state::find);
        if (old.isPresent()) {
            for (Snap each : state.tree(old.get())) {
                datasets.holds.release(Holds.commonWith(node), each.fullName());
            }
        }
    }

    List<String> retain(int keep, Set<String> alsoKeep) throws IOException {
        if (keep < 1) {
            throw new IllegalArgumentException("keep " + keep + ": the last snapshot always stays, use 1 or more");
        }
        GuestState state = datasets.state();
        Map<String, String> common = common(state);
        Set<String> kept = new HashSet<>(alsoKeep);
        kept.addAll(common.values());
        Set<String> origins = state.origins();
        List<Snap> all = state.complete();
        List<String> deleted = new ArrayList<>();
        for (Snap old : all.subList(0, Math.max(0, all.size() - keep))) {
            boolean needed = kept.contains(old.guid())
                    || state.tree(old).stream().anyMatch(each -> origins.contains(each.fullName())
                            || datasets.holds.isSending(each));
            if (!needed && destroy(old, common.keySet())) {
                deleted.add(old.guid());
            }
        }
        GuestState left = state.without(deleted);
        if (dropOrphans(left, common.keySet())) {
            left = datasets.state();
        }
        dropEmptyBranches(left);
        new Bookmarks(datasets).retain(left, kept);
        return deleted;
    }

    /** The snapshot of a volume goes first: those of its children are worth nothing then. */
    private boolean dropOrphans(GuestState state, Set<String> nodes) throws IOException {
        Set<String> arriving = ReceiveIntent.of(state).stream()
                .flatMap(intent -> intent.children().stream())
                .map(Child::guid)
                .collect(Collectors.toSet());
        boolean any = false;
        for (Snap orphan : state.snapshots()) {
            boolean needed = !state.isOrphan(orphan) || arriving.contains(orphan.guid())
                    || state.origins().contains(orphan.fullName()) || datasets.holds.isSending(orphan);
            any |= !needed && destroy(orphan, nodes);
        }
        return any;
    }

    private boolean destroy(Snap old, Set<String> nodes) throws IOException {
        if (old.holds() > 0) {
            datasets.holds.releaseSending(old);
            for (String node : nodes) {
                datasets.holds.release(Holds.commonWith(node), old.fullName());
            }
        }
        try {
            datasets.destroy(old);
            return true;
        } catch (ZfsFailed failed) {
            // Held or cloned by somebody, or destroyed already: theirs to say.
            if (failed.saysAny("busy", "being held", "dependent clones", "does not exist")) {
                return false;
            }
            throw failed;
        }
    }

    private void dropEmptyBranches(GuestState state) throws IOException {
        for (Dataset branch : state.partsBeginning(GuestDatasets.BRANCH)) {
            if (state.tree(branch).stream().allMatch(each -> state.snapshotsOf(each).isEmpty())) {
                datasets.destroyTree(state, branch);
            }
        }
        dropEmptyChildren(state);
    }

    /** A child that the volume has no more stays in the replica for as long as a snapshot there has it. */
    private void dropEmptyChildren(GuestState state) throws IOException {
        Optional<Dataset> replica = state.part(GuestDatasets.REPLICA);
        if (replica.isEmpty() || state.completeHead(replica.get()).isEmpty()) {
            return;
        }
        Set<String> arriving = ReceiveIntent.of(state).stream()
                .flatMap(intent -> intent.children().stream())
                .map(child -> replica.get().name() + "/" + child.path())
                .collect(Collectors.toSet());
        for (Dataset child : state.children(replica.get()).reversed()) {
            boolean empty = state.tree(child).stream().allMatch(each -> state.snapshotsOf(each).isEmpty());
            if (empty && !arriving.contains(child.name())) {
                datasets.destroy(child.name());
            }
        }
    }

    static Map<String, String> common(GuestState state) {
        Map<String, String> common = new TreeMap<>();
        for (String entry : state.containerProperty(GuestState.COMMON).orElse("").split(" ")) {
            String[] pair = entry.split("=", 2);
            if (pair.length == 2) {
                common.put(pair[0], pair[1]);
            }
        }
        return common;
    }

    private static String encode(Map<String, String> common) {
        return common.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }
}
