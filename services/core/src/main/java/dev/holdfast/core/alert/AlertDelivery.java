package dev.holdfast.core.alert;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;

/**
 * A message that is not sent yet.
 *
 * @param node the node that was named last
 * @param incarnation whose report is awaited; null once the attempt has failed
 * @param attempt number of the last attempt, from 1
 * @param rounds in which every live node has failed
 * @param tried nodes that were named in this round
 * @param due when the report is overdue, or the next attempt is due, by the {@code AlertClock}
 */
public record AlertDelivery(
        AlertMessage message,
        String node,
        Incarnation incarnation,
        int attempt,
        int rounds,
        List<String> tried,
        Duration due) {

    /** Log time that a node has for its report. */
    public static final Duration REPORT_WITHIN = Duration.ofSeconds(60);

    public AlertDelivery {
        tried = List.copyOf(tried);
    }
}
