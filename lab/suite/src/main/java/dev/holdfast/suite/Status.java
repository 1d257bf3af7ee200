package dev.holdfast.suite;

import java.util.Locale;
import java.util.Optional;

/** What a unit's newest result says of the checkout as it is now. */
enum Status {
    /** It passed, and nothing that it covers has changed since. */
    PASSED,
    /** It passed after a failure whose cause nobody has named. Another run proves nothing more. */
    FLAKY,
    /** It passed on other code. */
    OUTDATED,
    FAILED,
    SKIPPED,
    UNTESTED,
    NEVER_RUN;

    /** @param since instead of asking what has changed, a pass counts if it is at or after this commit */
    static Status of(Unit unit, Optional<Result> newest, Repository repository, Optional<String> since) {
        if (newest.isEmpty()) {
            return NEVER_RUN;
        }
        Result result = newest.get();
        return switch (result.outcome()) {
            case FAILED -> FAILED;
            case SKIPPED -> SKIPPED;
            case UNTESTED -> UNTESTED;
            case PASSED -> {
                if (!holds(unit, result, repository, since)) {
                    yield OUTDATED;
                }
                yield result.unexplained().isPresent() ? FLAKY : PASSED;
            }
        };
    }

    private static boolean holds(Unit unit, Result pass, Repository repository, Optional<String> since) {
        if (!pass.isOfACommit()) {
            return false;
        }
        return since.isPresent()
                ? repository.isAtOrAfter(pass.commit(), since.get())
                : !repository.differs(pass.commit(), unit.covers());
    }

    boolean isDue() {
        return this != PASSED && this != FLAKY;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
