package dev.holdfast.audit.why;

import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.event.AttentionEvent.TroubleOpened;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import java.util.ArrayList;
import java.util.List;

/** Why an alert was sent: the troubles that it tells of, and every attempt to send it. */
final class AlertChain {

    private AlertChain() {}

    /** The decision alone if it is about no message. */
    static List<Decision> around(Decision decision, List<Decision> all) {
        String id = messageOf(decision.event());
        if (id == null) {
            return List.of(decision);
        }
        List<Decision> attempts =
                all.stream().filter(each -> id.equals(messageOf(each.event()))).toList();
        List<Decision> chain = new ArrayList<>();
        Decision first = attempts.getFirst();
        if (first.event() instanceof AlertOrdered order) {
            order.message()
                    .troubles()
                    .forEach(trouble -> all.stream()
                            .filter(each -> each.sequence() < first.sequence())
                            .filter(each -> each.event() instanceof TroubleOpened opened
                                    && opened.trouble().equals(trouble))
                            .reduce((_, later) -> later)
                            .ifPresent(chain::add));
        }
        chain.addAll(attempts);
        return chain;
    }

    private static String messageOf(Event event) {
        return switch (event) {
            case AlertOrdered order -> order.message().id();
            case AlertAnswered answered -> answered.result().messageId();
            default -> null;
        };
    }
}
