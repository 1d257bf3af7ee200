package dev.holdfast.replication.mirror;

import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PromiseStatus;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Whether this node's heartbeats wait for the log, as the guard knows. An older guard never says so: it would end the guests. */
public final class LogSilence implements BooleanSupplier {

    /** Shorter than a mirror may take, so a silence that began with the mirror's is known in time. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(2);

    /** Each machine's mirror asks several times a second. */
    private static final Duration ASK_EVERY = Duration.ofMillis(250);

    private final GuardClient guard;
    private volatile long askedAt = System.nanoTime() - ASK_EVERY.toNanos();
    private volatile boolean isSilent;

    public LogSilence(GuardClient guard) {
        this.guard = guard;
    }

    @Override
    public boolean getAsBoolean() {
        if (System.nanoTime() - askedAt >= ASK_EVERY.toNanos()) {
            isSilent = guard.promises() instanceof Answer.Given<PromiseStatus> given
                    && given.value().unacknowledged().compareTo(SILENT_AFTER) > 0;
            askedAt = System.nanoTime();
        }
        return isSilent;
    }
}
