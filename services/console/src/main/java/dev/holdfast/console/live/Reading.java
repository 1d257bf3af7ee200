package dev.holdfast.console.live;

import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.List;

/**
 * What is known of a cluster at one moment.
 *
 * @param at the console's wall clock
 * @param overview as last read, with its ages counted up to {@code at}; null until the log has been read to its end once
 * @param events the newest decisions and commands, newest first
 * @param problem why the log is not being read, as a sentence; empty while it is
 */
public record Reading(Instant at, Overview overview, List<Occurrence> events, String problem) {

    /** The problem until the log has been read for the first time, unless something fails. */
    public static final String STARTING = "The console is reading the log.";

    public Reading {
        events = List.copyOf(events);
    }
}
