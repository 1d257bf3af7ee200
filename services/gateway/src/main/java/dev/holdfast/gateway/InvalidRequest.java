package dev.holdfast.gateway;

import org.jspecify.annotations.Nullable;

/** A request is refused before the cluster hears of it. The message names the field, the value and the remedy. */
final class InvalidRequest extends Exception {
    private static final long serialVersionUID = 1L;

    private final @Nullable String requestId;
    private final @Nullable String field;

    /** @param field null if it is about the request as a whole */
    InvalidRequest(@Nullable String requestId, @Nullable String field, String message) {
        super(message, null, false, false);
        this.requestId = requestId;
        this.field = field;
    }

    RequestAnswer answer() {
        return RequestAnswer.refused(requestId, field, String.valueOf(getMessage()));
    }
}
