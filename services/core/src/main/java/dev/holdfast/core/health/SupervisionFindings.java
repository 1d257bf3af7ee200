package dev.holdfast.core.health;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Supervision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is not well with a guest that is left running: it refuses its probe, keeps restarting, or is in maintenance.
 *
 * <p>Alerts are decided by these conditions, and a replay compares them: see {@link ClusterHealth}.
 */
public final class SupervisionFindings {

    private SupervisionFindings() {}

    static List<Finding> of(ClusterState state, GuestState guest) {
        List<Finding> findings = new ArrayList<>();
        String name = guest.name();
        if (guest.supervised().maintenance() != null) {
            findings.add(warning(
                    name,
                    "is " + maintenance(state, guest),
                    "to end it now, run 'guest maintenance off " + name + "'"));
        }
        if (refusesProbe(guest)) {
            findings.add(warning(
                    name,
                    alive(guest.supervised().alive()),
                    "it is not restarted for this; correct the probe's login or request with 'guest set " + name
                            + " probe.FIELD=...'"));
        }
        if (guest.supervised().disconnected() != null) {
            findings.add(warning(
                    name,
                    "runs, but " + guest.supervised().disconnected(),
                    "mend that on its node with 'ifup BRIDGE' or 'ip link', or run 'guest switchover " + name + "'"));
        }
        if (keepsRestarting(state, guest)) {
            findings.add(warning(
                    name,
                    "keeps restarting: it failed " + Supervision.MANY_ENDS + " times within an hour",
                    "see logs/guest-" + name + ".log on its node; after you have fixed the cause, run 'guest clear "
                            + name + "'"));
        }
        failedUpdate(guest)
                .ifPresent(advice -> findings.add(warning(name, "has not answered since its maintenance", advice)));
        return findings;
    }

    /** What to do about a guest that has not answered since a maintenance that began with a snapshot. Alerts store it. */
    public static Optional<String> failedUpdate(GuestState guest) {
        if (guest.snapshots().isEmpty()
                || guest.requested() != RequestedState.STARTED
                || guest.supervised().maintenance() != null
                || GuestFindings.answers(guest)) {
            return Optional.empty();
        }
        return guest.snapshots().reversed().stream()
                .filter(each -> each.beforeUpdate() && each.isTaken())
                .findFirst()
                .map(before -> "to undo the update, run 'guest rollback " + guest.name() + " " + before.name() + "'");
    }

    private static Finding warning(String guest, String says, String advice) {
        return Finding.warning(Finding.Area.GUEST, guest, "Guest " + guest + " " + says, advice);
    }

    public static boolean refusesProbe(GuestState guest) {
        Supervision.Alive alive = guest.supervised().alive();
        return alive != null && alive.sign() == LifeSign.REFUSES;
    }

    /** An error says more. */
    public static boolean keepsRestarting(ClusterState state, GuestState guest) {
        return guest.isWanted()
                && guest.supervised().keepsRestarting(state.clock().now());
    }

    /** Whether a person works on it while it runs on a live node: its silence is no news to anybody. */
    public static boolean isWorkedOn(ClusterState state, GuestState guest) {
        return guest.supervised().maintenance() != null
                && guest.phase() instanceof GuestPhase.Running running
                && state.node(running.runner().node()).isLive();
    }

    /** As the end of a sentence that begins with the guest. */
    public static String alive(Supervision.Alive alive) {
        return alive.sign().says() + ": " + alive.detail();
    }

    /** Who works on the guest, and for how long still. It must be in maintenance. */
    public static String maintenance(ClusterState state, GuestState guest) {
        Supervision.Maintenance maintenance = guest.supervised().maintenance();
        return "in maintenance for "
                + ClusterHealth.rounded(maintenance.until().minus(state.clock().now())) + " more, by "
                + maintenance.who() + (maintenance.why().isBlank() ? "" : ": " + maintenance.why());
    }

    /** When its error is tried again, as the end of a sentence; empty if it is not. */
    public static String retry(ClusterState state, GuestState guest) {
        Duration at = guest.supervised().retryAt();
        return at == null
                ? ""
                : "; next try in "
                        + ClusterHealth.rounded(at.minus(state.clock().now()));
    }
}
