package dev.holdfast.console.live;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.event.Decision;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Instant;
import java.util.List;

/**
 * What is known of a cluster at one moment.
 *
 * @param at the console's wall clock
 * @param overview as last read, with its ages counted up to {@code at}; null until the log has been read to its end once
 * @param events the newest decisions and commands, newest first
 * @param problem why the log is not being read, as a sentence; empty while it is
 * @param secrets of all guests that are known, also of those removed or changed since
 * @param promised what the guards have just said; they are asked only while no heartbeat arrives
 */
public record Reading(
        Instant at,
        Overview overview,
        List<Occurrence> events,
        String problem,
        Secrets secrets,
        PromisedGuests promised) {

    /** The problem until the log has been read for the first time, unless something fails. */
    public static final String STARTING = "The console is reading the log.";

    public Reading {
        events = List.copyOf(events);
    }

    /** With the secrets of its own state and events only. */
    public Reading(Instant at, Overview overview, List<Occurrence> events, String problem) {
        this(
                at,
                overview,
                events,
                problem,
                overview == null ? Secrets.NONE : Secrets.NONE.with(decisions(events), overview.state()),
                PromisedGuests.NONE);
    }

    /** The decisions among the events, oldest first. */
    public static List<Decision> decisions(List<Occurrence> events) {
        return events.reversed().stream()
                .filter(Occurrence.Decided.class::isInstance)
                .map(event -> ((Occurrence.Decided) event).decision())
                .toList();
    }
}
