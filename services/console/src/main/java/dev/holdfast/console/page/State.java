package dev.holdfast.console.page;

/**
 * How a guest, a node or a copy stands, in a word or two.
 *
 * @param tone of its icon: ok, warn, bad, off or old
 * @param was what an old page says in the place of {@code now}
 */
public record State(String tone, String now, String was) {

    static State of(String tone, String now) {
        return new State(tone, now, "was " + now);
    }

    /** Data that is old, or of the past, has no present tense. */
    State in(Situation situation) {
        if (situation.isOld()) {
            return new State(tone.equals("ok") ? "old" : tone, was, was);
        }
        return situation.isPast() ? new State(tone, was, was) : this;
    }
}
