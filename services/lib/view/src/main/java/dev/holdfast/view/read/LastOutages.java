package dev.holdfast.view.read;

import dev.holdfast.audit.receipt.Reading;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.GuestEvent.GuestAnswering;
import dev.holdfast.core.event.GuestEvent.GuestDeclared;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.GuestEvent.GuestRemoved;
import dev.holdfast.core.event.GuestEvent.GuestRequested;
import dev.holdfast.core.event.GuestEvent.GuestUnanswering;
import dev.holdfast.core.event.GuestEvent.RunnerDischarged;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.event.StorageEvent.GuestRenamed;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The last outage of each guest, and how long people had no answer: from the last answer to the first one after, not by log
 * time, which passes only as nodes prove it.
 */
public final class LastOutages {

    /** A node's own clock and the records of its heartbeats may be apart by so much. */
    private static final Duration TOLERATED = Duration.ofSeconds(5);

    private final Map<String, Decision> begun = new HashMap<>();
    /** What the guest recovers from, if it does: after a stop that a person wanted it only answers. */
    private final Map<String, Decision> answered = new HashMap<>();
    private final Map<String, Ended> ended = new HashMap<>();
    /** Those of {@link #ended} that a live migration has followed. */
    private final Map<String, Ended> beforeMigration = new HashMap<>();
    private final Map<String, String> causes = new HashMap<>();
    private final Set<String> unwanted = new HashSet<>();

    /**
     * An outage that is over.
     *
     * @param silent from the last answer to the first one after; null if that is not known
     * @param cause why the cluster switched the guest over by itself; null if it did not
     * @param earlier if this was a live migration, the outage before it; null for none
     */
    public record Outage(GuestRecovered recovered, Duration silent, String cause, Outage earlier) {

        public Outage(GuestRecovered recovered, Duration silent) {
            this(recovered, silent, null, null);
        }

        /** The same as the successor of that one, which may be null. */
        public Outage after(Outage last) {
            return new Outage(recovered, silent, cause, recovered.live() ? real(last) : null);
        }

        /** The newest that was no live migration; null for none, and for null. */
        public static Outage real(Outage last) {
            return last != null && last.recovered.live() ? last.earlier : last;
        }
    }

    /** @param begun what ended or silenced the guest; null if that is too long ago */
    private record Ended(Decision begun, Decision over, String cause) {
        GuestRecovered recovered() {
            return (GuestRecovered) over.event();
        }
    }

    /** What other topics say of the moments at which an outage began and ended. */
    interface Moments {

        /** When the guest had answered last, as the report says that led to the decision; empty if that is not known. */
        Optional<Reading> reported(Decision decision);

        /** When the node of a lost runner wrote its last heartbeat before the decision; empty if that is not known. */
        Optional<Reading> lastBeat(Runner runner, Decision decision);
    }

    /** To be told of each decision, the oldest first. */
    public void see(Decision decision) {
        switch (decision.event()) {
            case StopGuest stop -> causes.put(stop.guest(), Move.cause(stop.reason()).orElse(null));
            case RunnerDischarged over -> begun.putIfAbsent(over.guest(), decision);
            case GuestUnanswering silent -> begun.putIfAbsent(silent.guest(), decision);
            case GuestAnswering answers -> answered.put(answers.guest(), begun.remove(answers.guest()));
            case GuestRecovered recovered ->
                end(recovered.guest(), new Ended(answered.remove(recovered.guest()), decision, causes.remove(recovered.guest())));
            case GuestRequested asked -> want(asked.guest(), asked.state());
            case GuestDeclared declared -> want(declared.guest(), declared.spec().requestedState());
            case GuestRenamed renamed -> {
                forget(renamed.from());
                Optional.ofNullable(ended.remove(renamed.from())).ifPresent(last -> ended.put(renamed.guest(), last));
                Optional.ofNullable(beforeMigration.remove(renamed.from())).ifPresent(last -> beforeMigration.put(renamed.guest(), last));
            }
            case GuestRemoved removed -> {
                forget(removed.guest());
                ended.remove(removed.guest());
                beforeMigration.remove(removed.guest());
            }
            default -> { }
        }
    }

    private void end(String guest, Ended newest) {
        Ended last = ended.put(guest, newest);
        if (!newest.recovered().live()) {
            beforeMigration.remove(guest);
        } else if (last != null && !last.recovered().live()) {
            beforeMigration.put(guest, last);
        }
    }

    /** While nobody wanted a guest it was not missed. */
    private void want(String guest, RequestedState state) {
        if (state != RequestedState.STARTED) {
            unwanted.add(guest);
        } else if (unwanted.remove(guest)) {
            forget(guest);
        }
    }

    private void forget(String guest) {
        begun.remove(guest);
        answered.remove(guest);
        causes.remove(guest);
    }

    /** The newest of each guest, with what the log says of its beginning and end. */
    public Map<String, Outage> read(ClusterAccess access) {
        try (OutageMoments moments = new OutageMoments(access)) {
            return all(moments);
        } catch (Failure unreadable) {
            // How long they were is not worth the rest of what is shown.
            return unmeasured();
        }
    }

    /** The newest of each guest, without how long it was silent. Reads nothing. */
    public Map<String, Outage> unmeasured() {
        return outages(_ -> null);
    }

    /** The newest of each guest. */
    Map<String, Outage> all(Moments moments) {
        return outages(outage -> silent(outage, moments).orElse(null));
    }

    private Map<String, Outage> outages(Function<Ended, Duration> silent) {
        Map<String, Outage> all = new HashMap<>();
        Function<Ended, Outage> measured = outage -> new Outage(outage.recovered(), silent.apply(outage), outage.cause(), null);
        beforeMigration.forEach((guest, outage) -> all.put(guest, measured.apply(outage)));
        ended.forEach((guest, outage) -> all.put(guest, measured.apply(outage).after(all.get(guest))));
        return all;
    }

    private static Optional<Duration> silent(Ended outage, Moments moments) {
        if (outage.begun() == null) {
            return Optional.empty();
        }
        Event event = outage.begun().event();
        boolean isLost = event instanceof RunnerDischarged over && over.ending() == Ending.LOST;
        boolean isAsked = event instanceof RunnerDischarged over && over.ending() == Ending.ASKED;
        // Log time since a stop was ordered says nothing of when it was carried out.
        Duration logTime = isAsked ? Duration.ZERO : ((GuestRecovered) outage.over().event()).outage();
        Duration least = isLost ? logTime : Duration.ZERO;
        Optional<Reading> from = isLost
                ? moments.lastBeat(((RunnerDischarged) event).runner(), outage.begun())
                : moments.reported(outage.begun());
        return from.flatMap(begin -> moments.reported(outage.over()).flatMap(end -> begin.until(end, least)))
                // Log time never runs ahead: the outage began before the events that were seen.
                .filter(silent -> silent.plus(TOLERATED).compareTo(logTime) >= 0);
    }
}
