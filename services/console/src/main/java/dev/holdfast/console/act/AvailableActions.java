package dev.holdfast.console.act;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.LogAge;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.Overview;
import java.util.Optional;

/** Which acts make sense now. The decision maker has the last word on each. */
public final class AvailableActions {

    private AvailableActions() {}

    /** Whether heartbeats arrive and are decided on, so that a person can rely on what the page shows. */
    public static boolean isCurrent(Reading reading) {
        Overview overview = reading.overview();
        return overview != null
                && reading.problem().isEmpty()
                && overview.state().settings() != null
                && ClusterHealth.isCurrent(overview.state(), overview.age())
                && overview.undecided()
                                .compareTo(
                                        LogAge.limit(overview.state().settings().timing()))
                        < 0;
    }

    static boolean exists(Subject subject, ClusterState state) {
        return switch (subject.kind()) {
            case GUEST -> state.guests().containsKey(subject.name());
            case NODE -> state.isNode(subject.name());
            case CLUSTER -> true;
        };
    }

    /** @param person who looks; empty if no name is known yet */
    static boolean fits(Intent intent, ClusterState state, String person) {
        if (!exists(intent.subject(), state)) {
            return false;
        }
        Attention attention = state.attention();
        Optional<String> onIt = attention.claim(intent.subject()).map(claim -> Claim.personOf(claim.who()));
        return switch (intent.act()) {
            case START, STOP, SWITCH_OVER, CLEAR, RESUME, ACCEPT_LOSS, BACK_UP, PROVE -> {
                GuestState guest = state.guests().get(intent.name());
                yield !guest.removing() && fits(intent.act(), guest);
            }
            case MAINTENANCE_ON, MAINTENANCE_OFF -> fits(intent.act(), state.node(intent.name()));
            case CONFIRM_OFF ->
                fits(intent.act(), state.node(intent.name()))
                        && PromiseRules.hearing(state, intent.name()).isEmpty();
            case CLAIM -> onIt.isEmpty();
            case RELEASE -> onIt.filter(person::equals).isPresent();
            case TAKE_OVER -> onIt.filter(other -> !other.equals(person)).isPresent();
            case TEST_ALERT -> true;
            case SILENCE -> attention.alertsOn();
            case END_SILENCE -> attention.silence() != null;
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
            case BACK_UP ->
                guest.spec().backup() != null && guest.backupsOrNone().request() == null;
            case PROVE ->
                fits(Act.BACK_UP, guest) && guest.backupsOrNone().newest().isPresent();
            case ACCEPT_LOSS ->
                guest.isWanted() && guest.waiting() != null && guest.waiting().endsWithAcceptedLoss();
            default -> false;
        };
    }

    private static boolean fits(Act act, NodeState node) {
        return switch (act) {
            case MAINTENANCE_ON -> !node.maintenance() && node.incarnation() != null;
            case MAINTENANCE_OFF -> node.maintenance();
            case CONFIRM_OFF ->
                switch (node.liveness()) {
                    case SUSPECT, LAPSED, STOPPED -> true;
                    case ABSENT, LIVE, FENCED -> false;
                };
            default -> false;
        };
    }
}
