package dev.holdfast.core.decide.promise;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.fencing.Fencing;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.Quorum;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.decide.start.Agenda;
import dev.holdfast.core.decide.start.NextStep;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What would become of the guests if a silent node were fenced. It runs the real rules on a copy of the state, and decides nothing. */
@NullMarked
final class FailoverTrial {

    /** A promotion or a start is the first or second step of a guest. */
    private static final int STEPS = 3;

    private final String node;
    private final ClusterState after;
    private final Map<String, Optional<Duration>> losses = new HashMap<>();

    /** @param runsFor how much longer the node's guests would run */
    FailoverTrial(Turn turn, NodeState silent, Duration runsFor) {
        ClusterState state = turn.state();
        Duration now = Collections.max(List.of(
                PromiseRules.lastHeardAt(state, silent), silent.sentAt().plus(OnPromises.silence(state, silent))));
        Turn trial = new Turn(Fencing.supposed(turn, silent, now.plus(runsFor)), turn.input());
        if (state.frozen() != null && Quorum.knowsAllSinceFreeze(trial.state())) {
            // Only this node was missing, so its fence ends the freeze.
            trial.observe(fenced -> fenced.withFrozen(null));
        }
        for (String name : Agenda.of(trial.state())) {
            int steps = 0;
            while (steps < STEPS
                    && trial.state().guests().get(name) instanceof GuestState guest
                    && NextStep.take(trial, guest)) {
                steps++;
            }
        }
        trial.decisions().forEach(decision -> noteLoss(decision.event()));
        this.node = silent.name();
        this.after = trial.state();
    }

    private void noteLoss(Event event) {
        if (event instanceof GuestEvent.PromoteReplica promote) {
            losses.put(promote.guest(), Optional.ofNullable(promote.dataLoss()));
        } else if (event instanceof VolumeEvent.VolumeReinstated reinstated) {
            losses.put(reinstated.guest(), Optional.ofNullable(reinstated.dataLoss()));
        }
    }

    /** The node on which the guest would start without a person; empty if there is none. */
    Optional<String> target(String guest) {
        return target(guest, new HashSet<>());
    }

    private Optional<String> target(String name, Set<String> seen) {
        GuestState guest = after.guests().get(name);
        if (guest == null) {
            return Optional.empty();
        }
        boolean hasRequired = !seen.add(name)
                || guest.spec().requires().stream()
                        .allMatch(required -> target(required, seen).isPresent());
        String target = switch (guest.phase()) {
            case GuestPhase.Running running -> running.runner().node();
            case GuestPhase.Starting starting -> starting.runner().node();
            default -> guest.destination();
        };
        return Optional.ofNullable(target)
                .filter(other ->
                        hasRequired && !other.equals(node) && after.node(other).isLive())
                .filter(other -> guest.mayRunOn(other) || ReadinessRules.lack(after, guest, other) == null);
    }

    /** What the guest would lose; empty if that is unknown. */
    Optional<Duration> loss(String guest) {
        return losses.getOrDefault(guest, Optional.of(Duration.ZERO));
    }

    /** What becomes of the guest, for a person. */
    Reason outcome(String name) {
        String target = target(name).orElse(null);
        if (target == null) {
            GuestState guest = after.guests().get(name);
            return guest == null || guest.waiting() == null
                    ? Reason.of("would-not-start", "%s would not start by itself", name)
                    : Reason.of(
                            "would-wait",
                            "%s would wait (%s)",
                            name,
                            guest.waiting().reason());
        }
        return loss(name)
                .map(loss -> loss.isZero()
                        ? Reason.of("restarts-whole", "%s restarts on %s and loses nothing", name, target)
                        : Reason.of(
                                "restarts-with-loss",
                                "%s restarts on %s and loses up to %s s",
                                name,
                                target,
                                loss.toSeconds() + 1))
                .orElseGet(() ->
                        Reason.of("restarts-unknown", "%s restarts on %s and loses an unknown time", name, target));
    }
}
