package dev.holdfast.backup.proof;

import dev.holdfast.core.backup.Proof.Verdict;
import java.time.Duration;

/**
 * How a proof ended.
 *
 * @param answerTook null if the copy gave no answer
 */
record Outcome(Verdict verdict, Duration answerTook, String detail) {

    static Outcome failed(String detail) {
        return new Outcome(Verdict.FAILED, null, detail);
    }

    static Outcome notProven(String reason) {
        return new Outcome(Verdict.NOT_PROVEN, null, "because " + reason);
    }
}
