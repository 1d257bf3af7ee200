package dev.holdfast.gateway;

import dev.holdfast.operations.request.Operator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a program is told about one request.
 *
 * @param requestId the id that the program gave it
 * @param field the field that is wrong, if that is why it is refused
 * @param commandId under which the decision maker answered it; null if it did not get there
 * @param isRepeated whether this is the answer to an earlier request with the same id
 */
record RequestAnswer(
        @Nullable String requestId,
        Result result,
        String text,
        @Nullable String field,
        List<String> warnings,
        @Nullable String commandId,
        boolean isRepeated) {
    /** What became of a request. */
    enum Result {
        ACCEPTED,
        REFUSED,
        /** The cluster did not answer in time. It may still carry the request out. */
        UNKNOWN
    }

    static RequestAnswer refused(@Nullable String requestId, @Nullable String field, String text) {
        return new RequestAnswer(requestId, Result.REFUSED, text, field, List.of(), null, false);
    }

    static RequestAnswer of(@Nullable String requestId, Operator.Answer answer, List<String> warnings) {
        Result result = answer.accepted() ? Result.ACCEPTED : Result.REFUSED;
        return new RequestAnswer(requestId, result, answer.text(), null, warnings, answer.id(), false);
    }
}
