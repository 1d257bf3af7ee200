package dev.holdfast.console.page;

import dev.holdfast.view.overview.PlainEvents;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;

/**
 * A decision or a command in a list.
 *
 * @param decision its number; null for a command
 */
public record EventRow(String id, Instant at, Sentence sentence, Long decision) {

    static EventRow of(Occurrence event, Situation situation) {
        Long decision =
                event instanceof Occurrence.Decided decided ? decided.decision().sequence() : null;
        return new EventRow(
                decision == null ? "command-" + event.offset() : "event-" + decision,
                event.at(),
                Sentence.of(event.entity(), situation.masked(PlainEvents.summary(event))),
                decision);
    }
}
