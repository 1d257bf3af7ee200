package dev.holdfast.recovery;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.guard.client.Answer;
import java.io.IOException;

/**
 * The floor of one guest as the guard keeps it (rule R9). A node whose disk takes no floor still refuses a start, so that the guest
 * starts elsewhere. A process that resumes the incarnation reads that order again, and must not carry it out.
 */
record KeptFloor(ProcessTable guard, String guest) {
    long read() throws IOException {
        return raise(0);
    }

    /** Asks until the guard answers. Returns the floor that it keeps then. */
    long raise(long epoch) throws IOException {
        Answer<Long> answer = guard.keepFloor(guest, epoch);
        while (answer.refusal().filter(Refusal.NO_ANSWER::equals).isPresent()
                && !Thread.currentThread().isInterrupted()) {
            answer = guard.keepFloor(guest, epoch);
        }
        return switch (answer) {
            case Answer.Given<Long> given -> given.value();
            // An older guard does not know the request.
            case Answer.Refused<Long> refused when refused.reason() == Refusal.INVALID -> 0;
            case Answer.Refused<Long> refused -> throw new IOException("the guard is gone: " + refused.detail());
        };
    }
}
