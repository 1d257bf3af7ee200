package dev.holdfast.core.fold;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Deletion;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.StorageState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a guest event, or a report of its disks, says about names and stored data. */
public final class StorageFold {

    private StorageFold() {}

    /** Only the present run's word counts. */
    public static ClusterState measured(ClusterState state, ReplicaReport.DiskSizes report) {
        GuestState guest = state.guests().get(report.guest());
        Runner runner = new Runner(report.node(), report.incarnation(), report.epoch());
        if (guest.spec().machine() == null || !guest.runners().contains(runner)) {
            return state;
        }
        GuestEdit edit = guest.edit();
        Map<String, Long> disks = new HashMap<>(report.unused());
        disks.keySet().removeIf(file -> !MachineDisk.isInVolume(file));
        disks.putAll(guest.spec().machine().disks().stream()
                .map(MachineDisk::file)
                .filter(report.sizes()::containsKey)
                .collect(Collectors.toMap(file -> file, report.sizes()::get)));
        edit.disks = disks;
        return state.withGuest(edit.done());
    }

    static ClusterState apply(ClusterState state, GuestEvent event) {
        StorageState before = state.storage();
        StorageState after = new StorageState(
                before.names().after(event, state.decisions()).all(),
                renames(before.renames(), event),
                deletions(before.deletions(), event));
        ClusterState next = after.equals(before) ? state : state.withStorage(after);
        return switch (event) {
            case StorageEvent.GuestRenamed renamed -> rename(next, renamed);
            case StorageEvent.ReplacementOrdered ordered ->
                next.withGuest(next.guests().get(ordered.guest()).edited(edit -> {
                    edit.replacement = ordered.replacement();
                    GenerationFold.renew(next, edit);
                }));
            case StorageEvent.SnapshotNamed _, StorageEvent.SnapshotReleased _, StorageEvent.RollbackOrdered _ ->
                next.withGuest(next.guests().get(event.guest()).edited(edit -> SnapshotFold.apply(next, edit, event)));
            case GuestEvent.DeleteVolume order -> next.withEpoch(order.epoch());
            default -> next;
        };
    }

    private static ClusterState rename(ClusterState state, StorageEvent.GuestRenamed event) {
        GuestEdit edit = state.guests().get(event.from()).edit();
        edit.name = event.guest();
        edit.spec = edit.spec.toBuilder()
                .set(GuestSpec::name, event.guest())
                .set(GuestSpec::storedAs, event.storedAs())
                .build();
        edit.waiting = null;
        if (edit.plan.lastCopy() != null) {
            // What its node reports under the old name is not heard.
            edit.plan = edit.plan.with(GuestPlan::lastCopy, edit.plan.lastCopy().with(null));
        }
        // As with a stop and a start by hand, it is no outage unless a node was lost.
        if (edit.outage != null && edit.outage.suspected() == null && edit.outage.fenced() == null) {
            edit.outage = null;
        }
        return state.withoutGuest(event.from()).withGuest(edit.done());
    }

    private static Map<String, String> renames(Map<String, String> renames, GuestEvent event) {
        return switch (event) {
            case StorageEvent.GuestRenaming renaming -> Sorted.with(renames, renaming.guest(), renaming.to());
            case StorageEvent.GuestRenamed renamed -> Sorted.without(renames, renamed.from());
            case GuestEvent.GuestRemoving removing -> Sorted.without(renames, removing.guest());
            default -> renames;
        };
    }

    private static List<Deletion> deletions(List<Deletion> deletions, GuestEvent event) {
        return switch (event) {
            case StorageEvent.DeletionBegun begun ->
                Stream.concat(
                                deletions.stream(),
                                begun.nodes().stream()
                                        .map(node -> new Deletion(begun.guest(), begun.storedAs(), node, null, 0)))
                        .toList();
            case GuestEvent.DeleteVolume order ->
                deletions.stream()
                        .map(each -> each.is(order.storedAs(), order.node())
                                ? new Deletion(
                                        each.guest(), each.storedAs(), each.node(), order.incarnation(), order.epoch())
                                : each)
                        .toList();
            case StorageEvent.DeletionAnswered answer
            when answer.failure() == null -> without(deletions, each -> each.is(answer.storedAs(), answer.node()));
            // Declared again before it was forgotten: it stays, and so does its data.
            case GuestEvent.GuestDeclared declared ->
                without(
                        deletions,
                        each -> each.storedAs().equals(declared.spec().storageName()));
            default -> deletions;
        };
    }

    private static List<Deletion> without(List<Deletion> deletions, Predicate<Deletion> over) {
        return deletions.stream().filter(over.negate()).toList();
    }
}
