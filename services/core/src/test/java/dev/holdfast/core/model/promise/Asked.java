package dev.holdfast.core.model.promise;

import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;

/** An ask of x, which was sent so long ago. */
record Asked(Duration age, Duration span, Duration duration) {
    static Asked of(Ask ask) {
        return new Asked(ask.sentAt().negated(), ask.span(), ask.duration());
    }

    Ask ask() {
        return new Ask(Reader.X_AT_FIRST, age.negated(), span, duration, Duration.ZERO, ServicesState.RUNNING, false);
    }

    /** Once it is worthless, it stays as it is: it may still be replayed. */
    Asked after(Duration tick) {
        return isWorthless() ? this : new Asked(age.plus(tick), span, duration);
    }

    boolean isWorthless() {
        return age.compareTo(span) >= 0;
    }
}
