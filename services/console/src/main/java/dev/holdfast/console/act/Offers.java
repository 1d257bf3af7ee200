package dev.holdfast.console.act;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.Overview;

/** Which acts make sense now. The decision maker has the last word on each. */
final class Offers {

    private Offers() {}

    /** Whether heartbeats arrive and are decided on, so that a person can rely on what the page shows. */
    static boolean isCurrent(Reading reading) {
        Overview overview = reading.overview();
        return overview != null
                && reading.problem().isEmpty()
                && overview.state().settings() != null
                && ClusterHealth.isCurrent(overview.state(), overview.age())
                && overview.undecided().compareTo(overview.state().settings().timing().lease()) < 0;
    }

    static boolean fits(Act act, ClusterState state, String target) {
        GuestState guest = state.guests().get(target);
        return switch (act) {
            case START, STOP, SWITCH_OVER, CLEAR, RESUME, ACCEPT_LOSS ->
                guest != null && !guest.removing() && fits(act, guest);
            case MAINTENANCE_ON, MAINTENANCE_OFF, CONFIRM_OFF -> state.isNode(target) && fits(act, state.node(target));
        };
    }

    private static boolean fits(Act act, GuestState guest) {
        boolean inError = guest.phase() instanceof GuestPhase.Errored;
        return switch (act) {
            case START -> !inError && guest.requested() != RequestedState.STARTED;
            case STOP -> guest.requested() == RequestedState.STARTED || guest.requested() == RequestedState.IGNORED;
            case SWITCH_OVER -> guest.isWanted() && guest.phase() instanceof GuestPhase.Running && guest.move() == null;
            case CLEAR -> inError;
            case RESUME -> guest.replication().isPaused();
            case ACCEPT_LOSS -> guest.waiting() != null && guest.waiting().reason().contains("accept the loss");
            default -> false;
        };
    }

    private static boolean fits(Act act, NodeState node) {
        return switch (act) {
            case MAINTENANCE_ON -> !node.maintenance() && node.incarnation() != null;
            case MAINTENANCE_OFF -> node.maintenance();
            case CONFIRM_OFF -> switch (node.liveness()) {
                case SUSPECT, LAPSED, STOPPED -> true;
                case ABSENT, LIVE, FENCED -> false;
            };
            default -> false;
        };
    }
}
