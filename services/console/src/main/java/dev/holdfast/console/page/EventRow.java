package dev.holdfast.console.page;

import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * A decision or a command in a list.
 *
 * @param subject whom it is about, if its sentence begins with that name; else empty
 * @param text the rest of its sentence
 * @param decision its number; null for a command
 */
public record EventRow(String id, Instant at, String subject, String text, Long decision) {

    static EventRow of(Occurrence event, Situation situation) {
        String summary = situation.masked(event.summary());
        boolean isNamed = Stream.of(" ", ":", "/").anyMatch(next -> summary.startsWith(event.entity() + next));
        String subject = isNamed ? event.entity() : "";
        Long decision =
                event instanceof Occurrence.Decided decided ? decided.decision().sequence() : null;
        return new EventRow(
                decision == null ? "command-" + event.offset() : "event-" + decision,
                event.at(),
                subject,
                summary.substring(subject.length()),
                decision);
    }
}
