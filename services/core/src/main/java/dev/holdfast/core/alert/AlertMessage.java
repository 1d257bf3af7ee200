package dev.holdfast.core.alert;

import java.util.List;

/**
 * A message for people.
 *
 * @param id the same in each attempt, and in no other message; letters, digits, "-", "_" and "."
 * @param subject one line without free text: fixed words, numbers, and names of nodes and guests
 * @param body plain text in lines; may quote free text, so the sender masks passwords in it
 * @param troubles what it tells of
 * @param commandId id of the command that asked for a test; null for any other message
 */
public record AlertMessage(
        String id, Kind kind, String subject, String body, List<TroubleId> troubles, String commandId) {

    /** What it tells. */
    public enum Kind {
        TROUBLE,
        FAILOVER,
        OVER,
        TEST
    }

    public AlertMessage {
        troubles = List.copyOf(troubles);
    }
}
