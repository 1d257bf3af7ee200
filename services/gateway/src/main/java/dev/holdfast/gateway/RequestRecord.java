package dev.holdfast.gateway;

import dev.holdfast.messaging.security.Program;
import org.jspecify.annotations.Nullable;

/**
 * One record on a program's topic. Only that program may write there, so the topic proves the author.
 *
 * @param value null if the record has none
 */
record RequestRecord(String account, Program program, long offset, byte @Nullable [] value) {
    /** Differs from that of every other request, also of an earlier account of this name. */
    String place() {
        return program.principal(account) + "@" + offset;
    }
}
