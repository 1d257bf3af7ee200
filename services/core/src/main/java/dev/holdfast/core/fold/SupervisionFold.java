package dev.holdfast.core.fold;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.Supervision;
import java.time.Duration;

/** What events do to a guest's {@link Supervision}. */
final class SupervisionFold {

    private SupervisionFold() {}

    /** Called for every event of a guest, before {@link GuestFold} changes anything else. */
    static void apply(ClusterState state, GuestEdit edit, GuestEvent event) {
        Supervision before = edit.supervision;
        edit.supervision = switch (event) {
            case SupervisionEvent own -> own(state, edit, own);
            case GuestEvent.GuestAnswering _ -> before.probed(null, false);
            case GuestEvent.GuestUnanswering _ -> counted(state, edit, before.probed(null, true));
            case GuestEvent.StartConfirmed _ -> before.started().withDisconnected(null);
            case GuestEvent.RunnerDischarged end -> discharged(state, edit, end);
            case GuestEvent.StopGuest _ -> afterRunning(state, edit, before);
            case GuestEvent.ErrorCleared _, GuestEvent.GuestRequested _ -> before.afresh();
            // Another restart.retryError counts at once: the retry is scheduled anew.
            case GuestEvent.GuestDeclared _ -> before.withRetry(0, null);
            default -> before;
        };
    }

    private static Supervision own(ClusterState state, GuestEdit edit, SupervisionEvent event) {
        Supervision before = edit.supervision;
        Duration now = state.clock().now();
        return switch (event) {
            case SupervisionEvent.ProbeExcused e -> {
                if (e.sign() != LifeSign.REFUSES && edit.phase instanceof GuestPhase.Running running) {
                    edit.phase = new GuestPhase.Running(running.runner(), false, running.since());
                }
                yield before.probed(new Supervision.Alive(e.sign(), e.detail()), false);
            }
            case SupervisionEvent.GuestMaintenanceBegun e -> {
                boolean silent =
                        before.maintenance() != null && before.maintenance().silent();
                yield before.withMaintenance(
                        new Supervision.Maintenance(e.who(), e.why(), now.plus(e.duration()), silent));
            }
            case SupervisionEvent.GuestMaintenanceEnded _ -> before.withMaintenance(null);
            case SupervisionEvent.GuestShutDown _ -> {
                // A guest that shuts down as soon as it starts must not be started without a pause.
                edit.attempts = edit.attempts.refused(state.logOffset());
                yield before;
            }
            case SupervisionEvent.RetryScheduled e -> before.withRetry(before.retries(), now.plus(e.after()));
            case SupervisionEvent.ErrorRetried _ -> {
                edit.phase = new GuestPhase.Idle();
                edit.attempts = Attempts.NONE;
                yield before.withRetry(before.retries() + 1, null);
            }
            case SupervisionEvent.RestartsForgotten _ -> before.afresh();
            case SupervisionEvent.ReadinessChanged e -> {
                if (e.lacks() == null) {
                    edit.attempts = edit.attempts.forgiving(e.node());
                }
                yield before.withLack(e.node(), e.lacks());
            }
            case SupervisionEvent.NodePassedOver e -> before.passingOver(e.node());
            case SupervisionEvent.CardsChanged e -> before.withDisconnected(e.connected() ? null : e.detail());
        };
    }

    private static Supervision discharged(ClusterState state, GuestEdit edit, GuestEvent.RunnerDischarged end) {
        Supervision next = edit.supervision.probed(null, false).withDisconnected(null);
        boolean byItself = end.ending() == GuestEvent.Ending.FAILED && edit.phase instanceof GuestPhase.Running;
        return afterRunning(state, edit, byItself ? counted(state, edit, next) : next);
    }

    /** Only the end that begins an outage counts: a guest that does not come back at all has an alert for that. */
    private static Supervision counted(ClusterState state, GuestEdit edit, Supervision before) {
        boolean counts = state.hasRules(RulesVersion.V3)
                && edit.requested == RequestedState.STARTED
                && edit.outage == null
                && before.maintenance() == null;
        return counts ? before.endedAt(state.clock().now()) : before;
    }

    /** Retries begin with the shortest wait again after a run that outlasted the policy's window. */
    private static Supervision afterRunning(ClusterState state, GuestEdit edit, Supervision before) {
        boolean ranWell = edit.phase instanceof GuestPhase.Running running
                && running.since().hasPassed(edit.spec.restart().window(), state);
        return ranWell ? before.withRetry(0, null) : before;
    }
}
