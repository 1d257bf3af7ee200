package dev.holdfast.core.decide;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.FoundBranch;
import java.util.List;
import java.util.Optional;

/** No two guests ever have one storage name, and no new guest gets one whose data is being deleted. */
public final class StorageNames {

    private StorageNames() {}

    /** The storage name that a guest of that name has, or gets if it is added now. Empty if it gets one of its own. */
    public static Optional<String> of(ClusterState state, String guest) {
        GuestState known = state.guests().get(guest);
        if (known != null) {
            return Optional.of(known.spec().storageName());
        }
        return Optional.of(state.storage().names().storageName(guest))
                .filter(usual -> whyTaken(state, usual, guest).isEmpty());
    }

    /** Why a new guest of that name cannot have that storage name; empty if it can. */
    public static Optional<Reason> whyTaken(ClusterState state, String storageName, String guest) {
        String owner = state.storage().names().guestOf(storageName);
        boolean isKnown = !owner.equals(storageName) || storedAs(state, storageName) != null;
        if (isKnown && !owner.equals(guest)) {
            return Optional.of(
                    Reason.of("storage-name-taken", "the storage name %s belongs to guest %s", storageName, owner));
        }
        List<String> nodes = state.storage().deleting(storageName);
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(Reason.of(
                        "storage-not-deleted",
                        "the data in %s is not deleted yet on %s",
                        storageName,
                        String.join(", ", nodes)));
    }

    /** Why data that waits under that storage name would not be found by a new guest of that name; empty if it would. */
    public static Optional<String> whyNotFound(ClusterState state, String guest, String storageName) {
        return whyTaken(state, storageName, guest)
                .map(Reason::text)
                .or(() -> of(state, guest)
                        .filter(given -> storageName.equals(guest) && !given.equals(guest))
                        .map(given -> "the name " + guest + " stands for the data in " + given))
                .or(() -> Optional.of("the data of an earlier guest " + guest + " is being deleted")
                        .filter(_ ->
                                storageName.equals(guest) && of(state, guest).isEmpty()))
                .map(why -> why + ". Use another name for now, and change it afterwards with 'guest rename'");
    }

    /** The guest with that storage name; null for none. */
    public static GuestState storedAs(ClusterState state, String storageName) {
        GuestState guest = state.guests().get(state.storage().names().guestOf(storageName));
        return guest != null && guest.spec().storageName().equals(storageName) ? guest : null;
    }

    /** Why the guest cannot be declared so; null if it can. */
    public static Reason refusalOf(ClusterState state, GuestSpec spec) {
        if (state.storage().renames().containsValue(spec.name())) {
            return Reason.of("rename-target-taken", "another guest is being renamed to %s", spec.name());
        }
        if (spec.storedAs() == null) {
            return null;
        }
        GuestState known = state.guests().get(spec.name());
        Optional<Reason> refusal = known == null
                ? whyTaken(state, spec.storedAs(), spec.name())
                : Optional.of(Reason.of("stored-as-fixed", "storedAs cannot be changed"))
                        .filter(_ -> !spec.storedAs().equals(known.spec().storedAs()));
        return refusal.map(why -> Reason.of("stored-as-refused", "%s; leave out storedAs", why))
                .orElse(null);
    }

    /** The specification with its storage name. One of its own has a dot, which no guest's name has. */
    public static GuestSpec given(ClusterState state, GuestSpec spec) {
        return spec.storedAs() != null
                ? spec
                : spec.with(
                        GuestSpec::storedAs,
                        of(state, spec.name()).orElse(spec.name() + "." + (state.decisions() + 1)));
    }

    /** Whether the guest has just got a storage name of its own, under which nothing can be kept yet. */
    public static boolean isNew(ClusterState state, String guest) {
        return state.guests().get(guest).spec().storageName().equals(guest + "." + state.decisions());
    }

    /** A node that finds a branch by itself knows only the storage name. Null if there is no such guest. */
    public static GuestState guestOf(ClusterState state, ReplicaReport report) {
        return report instanceof ReplicaReport.SetAsideDone done && FoundBranch.isOne(done.aside())
                ? storedAs(state, report.guest())
                : state.guests().get(report.guest());
    }

    /** An order names its volume, so that no node has to look it up in a state that may lag. */
    static Event withVolume(ClusterState state, Event event) {
        GuestState guest =
                event instanceof GuestEvent.VolumeOrder order ? state.guests().get(order.guest()) : null;
        String volume = guest == null ? null : guest.spec().storedAs();
        if (volume == null) {
            return event;
        }
        return switch ((GuestEvent.VolumeOrder) event) {
            case GuestEvent.PromoteReplica e ->
                new GuestEvent.PromoteReplica(
                        e.guest(), e.epoch(), e.node(), e.incarnation(), e.minimum(), e.dataLoss(), volume, e.mirror());
            case GuestEvent.ReplicateFinal e ->
                new GuestEvent.ReplicateFinal(
                        e.guest(), e.epoch(), e.node(), e.incarnation(), e.target(), e.targetIncarnation(), volume);
            case GuestEvent.SetAside e ->
                new GuestEvent.SetAside(
                        e.guest(), e.epoch(), e.node(), e.incarnation(), e.promoted(), volume, e.surplus());
            case GuestEvent.DropAside e ->
                new GuestEvent.DropAside(e.guest(), e.epoch(), e.node(), e.incarnation(), e.aside(), e.why(), volume);
            // The guest that has its name by now is a later one.
            case GuestEvent.DeleteVolume e -> e;
        };
    }
}
