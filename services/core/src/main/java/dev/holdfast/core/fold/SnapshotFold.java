package dev.holdfast.core.fold;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.volume.NamedSnapshot;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What events and reports say about the snapshots that people took. */
public final class SnapshotFold {

    private SnapshotFold() {}

    /** Soft state: one more node holds it. */
    public static ClusterState replicated(ClusterState state, String guest, ReplicaReport.Replicated report) {
        return state.withGuest(state.guests()
                .get(guest)
                .edited(edit -> change(
                        edit,
                        each -> report.snapshot().equals(each.snapshot())
                                ? each.heldBy(
                                        each.snapshot(), Stream.concat(each.nodes().stream(), Stream.of(report.node())))
                                : each)));
    }

    static void withoutNode(GuestEdit edit, String node) {
        change(
                edit,
                each -> each.heldBy(each.snapshot(), each.nodes().stream().filter(holder -> !holder.equals(node))));
    }

    static void apply(ClusterState state, GuestEdit edit, GuestEvent event) {
        switch (event) {
            case StorageEvent.SnapshotNamed named -> {
                remove(edit, each -> each.name().equals(named.snapshot().name()));
                edit.snapshots = Stream.concat(edit.snapshots.stream(), Stream.of(named.snapshot()))
                        .toList();
            }
            case StorageEvent.SnapshotReleased released ->
                remove(edit, each -> each.name().equals(released.name()));
            case StorageEvent.RollbackOrdered ordered -> {
                edit.replacement = ordered.replacement();
                GenerationFold.renew(state, edit);
                change(edit, NamedSnapshot::afterUpdate);
            }
            // The run that was asked is over.
            case GuestEvent.StartGuest start when start.incoming() == null -> remove(edit, each -> !each.isTaken());
            case GuestEvent.GuestAnswering _
            when edit.supervision.maintenance() == null -> change(edit, NamedSnapshot::afterUpdate);
            case SupervisionEvent.GuestMaintenanceEnded _
            when edit.phase instanceof GuestPhase.Running running && running.answering() ->
                change(edit, NamedSnapshot::afterUpdate);
            default -> {}
        }
    }

    private static void change(GuestEdit edit, UnaryOperator<NamedSnapshot> change) {
        edit.snapshots = edit.snapshots.stream().map(change).toList();
    }

    private static void remove(GuestEdit edit, Predicate<NamedSnapshot> gone) {
        edit.snapshots = edit.snapshots.stream().filter(gone.negate()).toList();
    }
}
