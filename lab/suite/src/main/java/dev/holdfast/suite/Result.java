package dev.holdfast.suite;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The newest run of a unit.
 *
 * @param commit ends in {@link #UNCOMMITTED} if the paths that the unit covers differed from it
 * @param unexplained the commit of a failure whose cause nobody has named; later runs do not clear it
 * @param note why it failed or was skipped, or the cause that somebody named
 */
record Result(
        String unit,
        Outcome outcome,
        String commit,
        Instant at,
        Duration took,
        Optional<String> unexplained,
        String note) {

    static final String UNCOMMITTED = "+";

    private static final int LONGEST_NOTE = 200;

    Result {
        note = note.replaceAll("\\s+", " ").strip();
        note = note.length() <= LONGEST_NOTE ? note : note.substring(0, LONGEST_NOTE) + "...";
    }

    static Result after(Optional<Result> before, String unit, String commit, Instant at, CommandRun.Ending ending) {
        Optional<String> unexplained =
                ending.outcome() == Outcome.FAILED ? Optional.of(commit) : before.flatMap(Result::unexplained);
        return new Result(unit, ending.outcome(), commit, at, ending.took(), unexplained, ending.note());
    }

    Result explained(String cause) {
        return new Result(unit, outcome, commit, at, took, Optional.empty(), "cause of the failure: " + cause);
    }

    boolean isOfACommit() {
        return !commit.endsWith(UNCOMMITTED);
    }
}
