package dev.holdfast.core.decide.storage;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Deletion;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;

/**
 * The data of a removed guest is deleted on every node, on each as soon as it is there. Until the last one has
 * answered, no guest gets that storage name. An incarnation is told once, so no order is left over when the name is
 * free again.
 */
public final class Deletions {

    /** For all guests and nodes together. */
    static final int MOST_PENDING = 1024;

    private Deletions() {}

    public static Answer answer(Turn turn, String name) {
        ClusterState state = turn.state();
        if (!name.matches("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")) {
            return Answer.no(Reason.of(
                    "invalid-guest-name", "that is no name of a guest: it has 1 to 40 characters a-z, 0-9 or '-'"));
        }
        GuestState guest = state.guests().get(name);
        String volume = guest == null
                ? state.storage().names().storageName(name)
                : guest.spec().storageName();
        String owner = state.storage().names().guestOf(volume);
        if (!owner.equals(name)) {
            return Answer.no(
                    Reason.of("data-renamed", "%s was renamed to %s, and its data belongs to that guest", name, owner));
        }
        if (state.storage().deletions().size() + state.settings().nodes().size() > MOST_PENDING) {
            return Answer.no(Reason.of(
                    "too-many-deletions", "too much data waits to be deleted; start or remove the nodes that are off"));
        }
        if (guest != null) {
            stopForGood(turn, guest);
        }
        if (state.storage().deleting(volume).isEmpty()) {
            turn.decide(
                    Rule.OPERATOR,
                    new StorageEvent.DeletionBegun(
                            name, volume, state.settings().nodes()));
        }
        return Answer.yes(
                guest == null
                        ? Reason.of("data-deleted", "the data of %s is deleted on every node; its backups stay", name)
                        : Reason.of(
                                "guest-and-data-deleted",
                                "%s is stopped and forgotten, and its data is deleted on every node; its backups stay",
                                name));
    }

    private static void stopForGood(Turn turn, GuestState guest) {
        if (!guest.removing()) {
            turn.decide(Rule.OPERATOR, new GuestEvent.GuestRemoving(guest.name(), false));
        }
        if (guest.requested() == RequestedState.IGNORED) {
            turn.decide(Rule.OPERATOR, new GuestEvent.GuestRequested(guest.name(), RequestedState.STOPPED));
        }
    }

    /** Orders what is due. Nothing is deleted while the log is in doubt. */
    public static void run(Turn turn) {
        for (Deletion deletion : turn.state().storage().deletions()) {
            ClusterState state = turn.state();
            NodeState node = state.node(deletion.node());
            boolean isNews = node.isLive() && !node.incarnation().equals(deletion.incarnation());
            if (!state.isNode(node.name())) {
                answered(turn, deletion, false, null);
            } else if (isNews && state.frozen() == null && StorageNames.storedAs(state, deletion.storedAs()) == null) {
                turn.decide(
                        Rule.OPERATOR,
                        new GuestEvent.DeleteVolume(
                                deletion.guest(),
                                state.epochs() + 1,
                                node.name(),
                                node.incarnation(),
                                deletion.storedAs()));
            }
        }
    }

    /** Only the answer to the newest order counts. */
    public static void take(Turn turn, ReplicaReport.DeletionReport report) {
        turn.state().storage().deletions().stream()
                .filter(deletion -> deletion.epoch() == report.epoch()
                        && deletion.node().equals(report.node())
                        && report.incarnation().equals(deletion.incarnation()))
                .forEach(deletion -> answered(turn, deletion, report.found(), report.failure()));
    }

    private static void answered(Turn turn, Deletion deletion, boolean found, String failure) {
        turn.decide(
                Rule.OWN_REPORT,
                new StorageEvent.DeletionAnswered(
                        deletion.guest(), deletion.storedAs(), deletion.node(), found, failure));
    }
}
