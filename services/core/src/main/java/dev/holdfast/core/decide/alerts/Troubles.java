package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.alerts.AlertConditions.Symptom;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Opens a trouble when it has lasted, and closes it when it has been gone for the settling time. */
final class Troubles {

    private Troubles() {}

    /** Guests that this turn has lost with their node make that node's trouble urgent, and are asked after later. */
    static void noteLostGuests(Turn turn) {
        if (!turn.state().attention().alertsOn()) {
            return;
        }
        for (Decision decision : turn.decisions()) {
            if (decision.event() instanceof GuestEvent.RunnerDischarged lost
                    && lost.ending() == GuestEvent.Ending.LOST) {
                turn.observe(state ->
                        withLost(state, lost.runner().node(), state.guests().get(lost.guest())));
            }
        }
    }

    private static ClusterState withLost(ClusterState state, String node, GuestState guest) {
        if (guest == null || !guest.isWanted() || state.node(node).maintenance()) {
            return state;
        }
        Duration now = state.clock().now();
        Map<TroubleId, Trouble> troubles = byId(state);
        TroubleId id = new TroubleId(TroubleId.Kind.NODE, node);
        Trouble trouble = troubles.getOrDefault(id, Trouble.watched(id, now));
        Set<String> guests = new TreeSet<>(trouble.lostGuests());
        guests.add(guest.name());
        troubles.put(id, wrong(trouble, now).withLost(List.copyOf(guests), now));
        return Observation.troubles(state, List.copyOf(troubles.values()));
    }

    static void review(Turn turn, AlertConditions symptoms) {
        Duration now = turn.state().clock().now();
        Duration settle = turn.state().attention().settle();
        turn.observe(state -> Observation.troubles(state, watched(state, symptoms)));
        for (Trouble trouble : turn.state().attention().troubles()) {
            List<Symptom> present = symptoms.of(trouble.id());
            if (opens(trouble, present, now)) {
                turn.decide(
                        Rule.TROUBLE,
                        new AttentionEvent.TroubleOpened(
                                trouble.id(), AlertWords.headline(turn.state(), trouble, present)));
            } else if (trouble.isOpen() && hasPassed(settle, trouble.wellSince(), now)) {
                turn.decide(
                        Rule.TROUBLE,
                        new AttentionEvent.TroubleClosed(
                                trouble.id(), trouble.wellSince().minus(trouble.since())));
            }
        }
    }

    /** An open one is opened once more when a warning has become a failure. */
    private static boolean opens(Trouble trouble, List<Symptom> present, Duration now) {
        return switch (trouble.stage()) {
            case WATCHED ->
                !trouble.lostGuests().isEmpty()
                        || present.stream().anyMatch(symptom -> hasPassed(symptom.grace(), trouble.since(), now));
            case OPEN, TOLD ->
                AlertWords.isWarning(trouble.says())
                        && !present.isEmpty()
                        && !AlertWords.isWarning(present.getFirst().says());
            case OVER -> !trouble.lostGuests().isEmpty() || !present.isEmpty();
        };
    }

    private static List<Trouble> watched(ClusterState state, AlertConditions symptoms) {
        Duration now = state.clock().now();
        Map<TroubleId, Trouble> troubles = byId(state);
        symptoms.causes().forEach(id -> troubles.putIfAbsent(id, Trouble.watched(id, now)));
        List<Trouble> kept = new ArrayList<>();
        for (Trouble trouble : troubles.values()) {
            boolean isNotJudged = trouble.isOpen()
                    && trouble.wellSince() == null
                    && !symptoms.judges(trouble.id().subject());
            if (isNotJudged || !symptoms.of(trouble.id()).isEmpty()) {
                kept.add(wrong(trouble, now));
            } else if (trouble.stage() != Trouble.Stage.WATCHED
                    || !hasPassed(state.attention().settle(), trouble.wellSince(), now)) {
                kept.add(trouble.withTimes(trouble.since(), firstOf(trouble.wellSince(), now)));
            }
        }
        return kept;
    }

    /** The short spells of something that flaps add up, so that it is opened too. */
    private static Trouble wrong(Trouble trouble, Duration now) {
        boolean paused = trouble.stage() == Trouble.Stage.WATCHED && trouble.wellSince() != null;
        return trouble.withTimes(paused ? trouble.since().plus(now.minus(trouble.wellSince())) : trouble.since(), null);
    }

    private static Map<TroubleId, Trouble> byId(ClusterState state) {
        Map<TroubleId, Trouble> troubles = new LinkedHashMap<>();
        state.attention().troubles().forEach(trouble -> troubles.put(trouble.id(), trouble));
        return troubles;
    }

    /** @param since null if the time has not begun */
    static boolean hasPassed(Duration time, Duration since, Duration now) {
        return since != null && now.minus(since).compareTo(time) >= 0;
    }

    static Duration firstOf(Duration earlier, Duration now) {
        return earlier == null ? now : earlier;
    }
}
