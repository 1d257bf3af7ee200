package dev.holdfast.console.history;

import java.time.Instant;

/** What pages show of a cluster's past. For any thread. */
public interface Past {

    /**
     * The cluster as of a moment. Waits until the journal is read.
     *
     * @throws dev.holdfast.view.Failure if the journal does not hold the moment, cannot be read, or too many wait
     */
    Moment at(Instant moment);

    /** For {@code history/timeline.jte} and {@code history/slider.jte}. Answers from memory, at once. */
    Timeline timeline(Scope scope);

    /** For {@code history/outages.jte}: the newest few, on a guest's page its own. Answers from memory, at once. */
    OutageList outages(Scope scope);
}
